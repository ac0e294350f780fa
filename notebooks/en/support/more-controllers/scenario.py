"""A Job without Pods: its namespace was created while the ServiceAccount controller was paused."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.faults.pause("serviceaccount-controller")
    lab.kubectl("create namespace reports", echo=False)
    lab.run("30s")
    lab.kubectl("create job monthly -n reports --image=busybox:1.37 -- echo done", echo=False)
    lab.run("20s")
    return lab
