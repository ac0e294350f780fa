"""Two workers that were taken out of service: one is cordoned, and the other is tainted."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.kubectl("cordon worker-1", echo=False)
    lab.kubectl("taint node worker-2 inspection=today:NoSchedule", echo=False)
    lab.kubectl("create deployment shop --image=nginx:1.29 --replicas=4", echo=False)
    lab.run("20s")
    return lab
