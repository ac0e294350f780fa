"drop -y in `apt-get install -y kubeadm='1.36.2-*' kubelet='...`": The flag only skips a confirmation.
