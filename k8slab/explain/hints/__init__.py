"""Hints for mistakes in commands and manifests, shared by cells, terminals and checks."""
