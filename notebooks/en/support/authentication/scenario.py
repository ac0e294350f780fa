"""A web server that has the token of its namespace's default ServiceAccount."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.kubectl("create deployment site --image=nginx:1.29", echo=False)
    lab.run("30s")
    return lab
