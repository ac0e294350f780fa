"""A cluster with the default StorageClass `standard`."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    return Lab(workers=2, seed=seed)
