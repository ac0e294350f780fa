"""Five workers: three with fast disks, one with a hard disk, and one without the label."""

from k8slab import Lab

KUBERNETES = "v1.37.2"


def scenario(seed):
    lab = Lab(workers=5, seed=seed)
    for number, disk in enumerate(("ssd", "hdd", "nvme", "ssd"), 1):
        lab.kubectl(f"label node worker-{number} disk={disk}", echo=False)
    return lab
