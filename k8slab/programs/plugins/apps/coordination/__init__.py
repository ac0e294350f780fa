"""Coordination services: ZooKeeper, Consul and Vault."""
