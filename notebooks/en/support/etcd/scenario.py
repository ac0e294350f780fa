"""A price list that was changed a few times and then deleted, without any backup."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

CHANGES = ('"apple": "3", "pear": "2"', '"apple": "4"', '"pear": "5", "plum": "7"')


def scenario(seed):
    lab = Lab(workers=1, seed=seed)
    lab.kubectl("create configmap prices", echo=False)
    for change in CHANGES:
        lab.kubectl(["patch", "configmap", "prices", "-p", f'{{"data": {{{change}}}}}'], echo=False)
        lab.run("20s")
    lab.kubectl("delete configmap prices", echo=False)
    lab.run("1m")
    return lab
