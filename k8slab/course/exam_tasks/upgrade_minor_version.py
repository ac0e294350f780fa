"""Upgrade the control plane node to the next minor version with kubeadm."""

from random import Random

from k8slab.course.exam_tasks import upgrade_control_plane
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.notebook.lab import Lab

TITLE = "Upgrade to the next minor version"
DOMAINS = {"cka": "architecture"}
LESSONS = ("kubeadm",)
REPLACES, EDITION = "upgrade_control_plane", 2
TASK = """
The cluster runs Kubernetes {old}. Upgrade the node `control-plane-1` to {version} with kubeadm. You need not upgrade
the worker.

- The control plane components must run {version}.
- The node's kubelet must run {version}, and the node must be schedulable when you finish.
- The package `kubectl` must have the same version.

The node's package repository is set in `/etc/apt/sources.list.d/kubernetes.list`. It is good practice to drain the node
before you upgrade its kubelet, but that step is not graded.
"""
SOLUTION = """
sed -i 's/v{old}/v{new}/' /etc/apt/sources.list.d/kubernetes.list
apt-get update
apt-mark unhold kubeadm kubelet kubectl
apt-get install -y kubeadm='{version}-*'
kubeadm upgrade apply -y v{version}
kubectl drain control-plane-1 --ignore-daemonsets
apt-get install -y kubelet='{version}-*' kubectl='{version}-*'
apt-mark hold kubeadm kubelet kubectl
systemctl daemon-reload
systemctl restart kubelet
kubectl uncordon control-plane-1
"""
EXPLANATION = """
Each minor version has its own package repository, so apt finds {version} only after you change the source list and run
`apt-get update`. Upgrade `kubeadm` first, because it cannot install a version newer than itself. `kubeadm upgrade
apply` replaces the static Pods, but not the kubelet. The kubelet comes last, because it must not be newer than the API
server.
"""


def own(random: Random) -> Own:
    return values(random, old="1.36", new="1.37", version=f"1.37.{random.randint(1, 3)}")


def scenario(seed: int, own: Own) -> Lab:
    return Setup(seed, own, kubernetes=own["old"]).done("1s")


components = upgrade_control_plane.components
kubelet = upgrade_control_plane.kubelet
kubectl = upgrade_control_plane.kubectl
