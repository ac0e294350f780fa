"""The processes of containers: how they start, and how they reach the node and each other."""
