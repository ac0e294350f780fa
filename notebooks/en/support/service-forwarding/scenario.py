"""An application with one replica behind a node port, on three workers."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    lab.kubectl("create deployment login --image=traefik/whoami:v1.11", echo=False)
    lab.kubectl("create service nodeport login --tcp=80:80 --node-port=30090", echo=False)
    lab.run("20s")
    return lab
