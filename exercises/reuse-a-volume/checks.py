"""Public checks of the exercise "Give two applications their data"."""

from k8slab.course import check, observe

AGAIN = "Run the set-up cell to start again."


def volume_on(lab, disk):
    """Return the volume for a disk, which the learner may have re-created under another name, or None."""
    volumes = lab.list("persistentvolumes")
    return next((one for one in volumes if one.spec.local and one.spec.local.path == f"/mnt/{disk}"), None)


def bound(case, name, disk, file):
    """Return the learner's lab, in which an application must read its file through a claim on this disk."""
    lab = case.replay()
    claim = observe.find(lab, "persistentvolumeclaims", name)
    case.expect(claim, f"there is no claim named {name}")
    case.expect(
        claim.status.phase == "Bound",
        f"the claim {name} is not bound",
        hint="The volume must be `Available`, and must match the claim's class, size and access mode. "
        "To change a claim, delete it first.",
    )
    volume = volume_on(lab, disk)
    case.expect(
        volume and claim.spec.volumeName == volume.metadata.name,
        f"the claim {name} is bound to {claim.spec.volumeName}, which does not hold its data",
        hint=f"Set the volume's `storageClassName`, and name the volume in `volumeName`. {AGAIN}",
    )
    case.expect(observe.has_original_pod_spec(lab, name), f"the Deployment {name} was changed", hint=AGAIN)
    observe.eventually(lab, lambda: observe.deployed(lab, name))
    case.expect(
        "teapot" in lab.kubectl(f"exec deployment/{name} -- cat /data/{file}", echo=False).stdout,
        f"the Deployment {name} cannot read its data in /data/{file}",
        hint="Check that its Pod is running. If the file is gone, run the set-up cell to start again.",
    )
    return lab


def expect_phase(case, lab, disk, phase):
    volume = volume_on(lab, disk)
    case.expect(volume, f"the volume {disk} was deleted", hint=AGAIN)
    case.expect(volume.status.phase == phase, f"{disk} is {volume.status.phase}, but must stay {phase}", hint=AGAIN)


@check(
    "catalog reads its file from disk-a, and disk-b is still Available",
    points=2,
    task=1,
    answers=("journal",),
    hint="A claim gets the smallest volume that fits, unless it names one.\n"
    "Write a claim with `storageClassName: manual` and `volumeName: disk-a`.",
)
def catalog(case):
    expect_phase(case, bound(case, "catalog", "disk-a", "products.csv"), "disk-b", "Available")


@check(
    "orders reads its old file",
    points=2,
    task=2,
    answers=("journal",),
    hint="The `CLAIM` column of `kubectl get pv` shows which claim a Released volume belonged to.\n"
    "Remove that volume's `claimRef` with `kubectl patch`. Then write a claim that names it in `volumeName`.",
)
def orders(case):
    case.begin(bound, "orders", "disk-d", "orders.csv")


@check("The orders are still retained, and the other Released volume is untouched", task=2, answers=("journal",))
def protected(case):
    lab = case.begin(bound, "orders", "disk-d", "orders.csv")
    case.expect(
        volume_on(lab, "disk-d").spec.persistentVolumeReclaimPolicy == "Retain",
        "deleting the claim orders would delete its data",
        hint="Set the volume's `persistentVolumeReclaimPolicy` to `Retain`.",
    )
    expect_phase(case, lab, "disk-c", "Released")
