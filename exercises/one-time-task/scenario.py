"""A task that exits, in a Pod that always restarts it."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.images["report:1.0"] = Program(runs_for="20s", ports=(), logs=((1, "counting hats"), (19, "42 hats")))
    lab.kubectl("run colleague --image=report:1.0", echo=False)
    lab.run("10m")
    return lab
