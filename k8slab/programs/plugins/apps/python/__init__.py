"""An interpreter for containers' Python scripts.

It walks the syntax tree and never passes code to the host's Python.
"""
