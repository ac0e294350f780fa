"""`kubeadm`: init, join, reset, tokens, certificates and upgrades."""
