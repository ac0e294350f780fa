"""The packages from PyPI that scripts can install."""
