"""The observed behaviour of a cluster: what a user could test, without changing the lab.

``table`` collects it for the diagnosis. Views and exercise checks use the other modules directly.
"""
