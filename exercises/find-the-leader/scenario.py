"""Five control plane nodes. The first etcd leader failed eight hours ago, and other nodes have taken over."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=1, control_planes=5, seed=seed)
    lab.run("1m")
    lab.fail_node(lab.etcd.leader)
    lab.run("8h")
    return lab
