"""Monitoring servers: Prometheus and Grafana."""
