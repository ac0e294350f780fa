"""Public checks of the exercise "Change the default StorageClass"."""

from k8slab.course import check, observe
from k8slab.objects import is_default

DEFAULT = "storageclass.kubernetes.io/is-default-class"
RECREATE = "Delete the class before you apply it again."
POD = """
apiVersion: v1
kind: Pod
metadata: {name: trial}
spec:
  containers: [{name: trial, image: "nginx:1.29", volumeMounts: [{name: data, mountPath: /data}]}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: trial}}]
"""


def with_claim(case, **spec):
    """Return the learner's lab with a new claim named trial."""
    lab = case.replay()
    case.expect(observe.find(lab, "storageclasses", "durable", None), "there is no StorageClass named durable")
    spec |= {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "trial"}, "spec": spec}
    lab.kubectl("delete pod/trial pvc/trial --ignore-not-found", echo=False)
    lab.apply(claim, echo=False)
    lab.run("20s")
    return lab


def in_use(case):
    """Return a lab in which a Pod uses a claim of the new class, and the claim's phase before that."""
    lab = with_claim(case, storageClassName="durable")
    phase = lab.get("pvc/trial").status.phase
    lab.apply(POD, echo=False)
    case.expect(
        observe.eventually(lab, lambda: observe.is_ready(lab.get("pod/trial")), 60),
        "a Pod with a claim of the class durable does not start",
        hint=f"Check the spelling of the `provisioner`. {RECREATE}",
    )
    return lab, phase


@check(
    "durable is the only default class, and standard still exists",
    points=2,
    answers=("journal",),
    hint=f'The annotation `{DEFAULT}` must be `"true"` on `durable`, and on no other class.',
)
def default(case):
    lab = with_claim(case)
    case.expect(lab.get("pvc/trial").spec.storageClassName == "durable", "a claim without a class does not get durable")
    standard = observe.find(lab, "storageclasses", "standard", None)
    case.expect(standard, "the class standard was deleted", hint="Run the set-up cell to start again.")
    for one in lab.list("storageclasses"):
        name = one.metadata.name
        case.expect(name == "durable" or not is_default(one), f"{name} is also marked as the default")


@check("A claim gets a disk from the CSI driver only when a Pod uses it", points=2, answers=("journal",))
def waits(case):
    lab, phase = case.begin(in_use)
    source = lab.get("pv", lab.get("pvc/trial").spec.volumeName).spec.csi
    case.expect(
        source and source.driver == "ebs.csi.aws.com",
        "the volume does not come from the driver ebs.csi.aws.com",
        hint=f"Name the driver in `provisioner`. {RECREATE}",
    )
    case.expect(
        phase == "Pending",
        "the claim was bound before any Pod used it",
        hint=f"Set `volumeBindingMode: WaitForFirstConsumer`. {RECREATE}",
    )


@check("A claim can grow", answers=("journal",))
def grows(case):
    lab, _ = case.begin(in_use)
    patch = '{"spec": {"resources": {"requests": {"storage": "2Gi"}}}}'
    case.expect(
        lab.kubectl(["patch", "pvc", "trial", "-p", patch], echo=False).exit_code == 0,
        "the API server refuses a larger size for the claim",
        hint="Set `allowVolumeExpansion: true`.",
    )


@check("The disk stays when its claim is deleted", answers=("journal",))
def retained(case):
    lab, _ = case.begin(in_use)
    name = lab.get("pvc/trial").spec.volumeName
    lab.kubectl("delete pod/trial pvc/trial", echo=False)
    lab.run("30s")
    case.expect(
        observe.find(lab, "persistentvolumes", name, None),
        "the volume was deleted with its claim",
        hint=f"Set `reclaimPolicy: Retain`. {RECREATE}",
    )
