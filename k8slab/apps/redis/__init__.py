"""redis: its keys, its configuration, the server and `redis-cli`."""
