"""Redis: its key space, its configuration, the server and `redis-cli`."""
