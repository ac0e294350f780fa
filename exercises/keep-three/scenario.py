"""Three web servers that run as standalone Pods."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    for number in (1, 2, 3):
        lab.kubectl(f"run shop-{number} --image=nginx:1.29", echo=False)
    lab.run("20s")
    return lab
