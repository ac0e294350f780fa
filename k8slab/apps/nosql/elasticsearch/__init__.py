"""Elasticsearch and its tools."""
