"""The runtime: everything that a simulated program may use, and the registry of plug-ins."""
