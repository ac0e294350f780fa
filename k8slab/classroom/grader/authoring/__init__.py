"""Tools for the authors of exercises."""
