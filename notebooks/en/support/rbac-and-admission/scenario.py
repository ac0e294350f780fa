"""An application that calls the API with its namespace's default ServiceAccount."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.kubectl("create namespace tools", echo=False)
    lab.kubectl("create deployment inventory -n tools --image=alpine/k8s:1.34.1 -- sleep infinity", echo=False)
    lab.run("40s")
    return lab
