"""A simulated memcached server."""
