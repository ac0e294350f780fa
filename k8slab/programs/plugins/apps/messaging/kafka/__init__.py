"""Kafka and its scripts."""
