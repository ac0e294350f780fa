"""Caches that make new clusters start quickly."""
