"""PostgreSQL and its clients."""
