"""Commands of a node: `systemctl`, `journalctl`, `crictl`, `kubeadm`, `etcdctl` and others."""
