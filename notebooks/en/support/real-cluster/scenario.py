"""A cluster whose PodDisruptionBudget allows no eviction."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.kubectl("create deployment shop --image=nginx:1.29 --replicas=3", echo=False)
    lab.kubectl("create poddisruptionbudget shop --selector=app=shop --min-available=3", echo=False)
    lab.run("20s")
    return lab
