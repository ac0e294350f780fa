"""The API server's strategies: what it does for each kind of resource when an object is created, updated or deleted."""
