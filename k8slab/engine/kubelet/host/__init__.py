"""The node's operating system: files, services, journal and container runtime."""
