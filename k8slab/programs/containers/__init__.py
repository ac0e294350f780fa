"""A container runtime: images and their catalogue, processes, the shell and the commands of containers."""
