"""Two applications in `shop`, and two databases in `data`. No NetworkPolicy exists yet."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    for namespace in ("shop", "data"):
        lab.kubectl(f"create namespace {namespace}", echo=False)
    for name in ("checkout", "catalog"):
        lab.kubectl(f"-n shop create deployment {name} --image=busybox:1.37 -- sleep infinity", echo=False)
    for name in ("db", "sessions"):
        lab.kubectl(f"-n data create deployment {name} --image=redis:8", echo=False)
        lab.kubectl(f"-n data expose deployment {name} --port=6379", echo=False)
    lab.run("30s")
    return lab
