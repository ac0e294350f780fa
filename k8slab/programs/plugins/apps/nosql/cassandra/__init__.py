"""Cassandra, `cqlsh` and `nodetool`."""
