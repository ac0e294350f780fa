"""A program that asks for a short name, and a Service of that name in another namespace."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    for command in (
        "create namespace warehouse",
        "-n warehouse create deployment stock --image=nginx:1.29",
        "-n warehouse expose deployment stock --port=80",
        "create deployment page --image=nginx:1.29",
    ):
        lab.kubectl(command, echo=False)
    lab.run("20s")
    return lab
