"""The Prometheus Operator."""
