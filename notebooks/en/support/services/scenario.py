"""An application that listens on port 8080 and has no Service yet."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    lab.images["checkout:1.0"] = Program(ports=(8080,))
    lab.kubectl("create deployment checkout --image=checkout:1.0 --replicas=2", echo=False)
    lab.run("20s")
    return lab
