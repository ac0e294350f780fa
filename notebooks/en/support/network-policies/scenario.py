"""A database and two applications, without any NetworkPolicy."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.kubectl("create deployment db --image=redis:8", echo=False)
    lab.kubectl("expose deployment db --port=6379", echo=False)
    for name in ("orders", "blog"):
        lab.kubectl(f"create deployment {name} --image=busybox:1.37 -- sleep infinity", echo=False)
    lab.run("30s")
    return lab
