"""An empty cluster."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    return Lab(workers=1, seed=seed)
