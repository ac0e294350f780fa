"""A rollout that stands still, since a controller rests."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    lab.kubectl("create deployment shop --image=nginx:1.28 --replicas=4", echo=False)
    lab.run("15s")
    lab.faults.pause("deployment-controller")
    lab.kubectl("set image deployment shop nginx=nginx:1.29", echo=False)
    lab.run("1m")
    return lab
