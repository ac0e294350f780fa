"""SVG diagrams, tables and text views of a cluster.

They are pure functions of plain data, and need no widgets or notebook.
"""
