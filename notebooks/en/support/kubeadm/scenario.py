"""A cluster with three control plane machines, of which the third has been reset."""

from k8slab import Lab

#: The lesson upgrades from this version. It also applies to `Lab()` in its released copies.
KUBERNETES = "v1.36.2"


def scenario(seed):
    lab = Lab(workers=1, control_planes=3, seed=seed)
    lab.node("control-plane-3").sh("kubeadm reset -f", echo=False)
    lab.kubectl("delete node control-plane-3", echo=False)
    lab.run("10s")
    return lab
