"""A cluster with one worker, and a second machine that has not been prepared for Kubernetes."""

from k8slab import Lab

#: Submissions name the packages of this version.
KUBERNETES = "v1.36.2"

FRESH_INSTALLATION = """
kubeadm reset -f
apt-mark unhold kubeadm kubelet
apt-get remove -y kubeadm kubelet
rm -rf /etc/cni/net.d/* /etc/sysctl.d/k8s.conf
sysctl -w net.ipv4.ip_forward=0
echo 'disabled_plugins = ["cri"]' > /etc/containerd/config.toml
systemctl restart containerd
fallocate -l 1G /swapfile; chmod 600 /swapfile; mkswap /swapfile; swapon /swapfile
echo '/swapfile none swap sw 0 0' >> /etc/fstab
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.node("worker-2").sh(FRESH_INSTALLATION, echo=False)
    lab.kubectl("delete node worker-2", echo=False)
    lab.kubectl("run web --image=nginx:1.29", echo=False)
    lab.run("90s")
    return lab
