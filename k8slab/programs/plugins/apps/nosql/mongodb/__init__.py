"""MongoDB, `mongosh` and the database tools."""
