"""A shop whose orders application ran as a standalone Pod, on a node that has lost power."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    for name, image in (("till", "nginx:1.29"), ("stock", "nginx:1.29"), ("orders", "redis:8.2")):
        lab.kubectl(f"run {name} --image={image}", echo=False)
    lab.run("20s")
    lab.fail_node(lab.get("pod/orders").spec.nodeName)
    lab.run("7m")
    return lab
