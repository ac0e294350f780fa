"""Three workers, one of which is reserved with a taint."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    lab.kubectl("taint node worker-3 gpu=true:NoSchedule", echo=False)
    return lab
