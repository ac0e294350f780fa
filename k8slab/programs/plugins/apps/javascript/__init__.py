"""A JavaScript interpreter with resource limits. Scripts are never passed to a real engine."""
