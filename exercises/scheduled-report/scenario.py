"""A cluster with the images of the report and of the import."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.images["report:1.0"] = Program(runs_for="90s")
    lab.images["importer:1.0"] = Program(runs_for="30s")
    return lab
