"""Facts about a node's operating system that the kubelet and the node tools share."""
