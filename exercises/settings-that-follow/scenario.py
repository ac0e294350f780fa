"""A cluster with the ConfigMap that the page should come from."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=1, seed=seed)
    lab.kubectl("create configmap menu --from-literal=index.html='Soup, 4 euros'", echo=False)
    return lab
