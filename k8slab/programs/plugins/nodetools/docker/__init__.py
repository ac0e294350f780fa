"""`docker` and `podman` on a node: building images, and getting them to the cluster."""
