"""The modules of Python's standard library that scripts can import."""
