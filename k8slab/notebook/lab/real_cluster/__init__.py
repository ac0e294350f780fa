"""Access to real clusters: a simulated copy (`Lab.from_cluster`) or a live view (`Lab.watch`).

The copy is called a twin, and the read-only live view a mirror.
"""
