"""For the Services notebook of release 0.2.0, whose challenge gives the application another name."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    lab.images["till:1.0"] = Program(ports=(8080,))
    lab.kubectl("create deployment till --image=till:1.0 --replicas=2", echo=False)
    lab.run("20s")
    return lab
