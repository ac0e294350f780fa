"""A cluster with an empty namespace for a new team."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.kubectl("create namespace research", echo=False)
    lab.run("5s")
    return lab
