"""Ingress controllers: reverse proxies that take their rules from the API."""
