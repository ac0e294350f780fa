"""A production namespace and a development namespace, without any admission policy."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    for namespace, environment in (("shop", "production"), ("sandbox", "development")):
        lab.kubectl(f"create namespace {namespace}", echo=False)
        lab.kubectl(f"label namespace {namespace} environment={environment}", echo=False)
    lab.run("5s")
    return lab
