"""System commands of a node: hardware, resources, packages, kernel modules and SSH."""
