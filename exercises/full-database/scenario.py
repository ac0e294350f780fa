"""A cluster whose etcd has reached its quota, and rejects all writes."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.kubectl("create deployment shop --image=nginx:1.29 --replicas=2", echo=False)
    lab.run("30s")
    lab.faults.fill_disk("control-plane-1")
    lab.run("5m")
    return lab
