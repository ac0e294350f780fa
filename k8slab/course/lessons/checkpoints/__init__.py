"""Lessons that are safe to break: each cell starts from the cluster that the step above it left."""
