"""Create a StorageClass, and make it the only default."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.kube.api.storageclasses import DEFAULT, is_default
from k8slab.notebook.lab import Lab

TITLE = "A new default for storage"
DOMAINS = {"cka": "storage"}
LESSONS = ("storage",)
TASK = """
- Create the StorageClass `{ns}-local` with the provisioner `rancher.io/local-path`. Its volumes are created only when a
  Pod uses the claim, and are kept when the claim is deleted.
- Make it the cluster's only default class. Do not delete the existing class.
- Create the PersistentVolumeClaim `{app}` in the namespace `{ns}`, for {size}Gi of that class with `ReadWriteOnce`.
"""
SOLUTION = """
kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class-
kubectl -n {ns} apply -f - <<'EOF'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: {ns}-local
  annotations:
    storageclass.kubernetes.io/is-default-class: "true"
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Retain
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {app}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: {size}Gi
EOF
"""
EXPLANATION = """
The annotation `storageclass.kubernetes.io/is-default-class` marks the default, so remove it from the old class. A claim
gets the default class when it is created. With `WaitForFirstConsumer`, it is correct for the claim to stay Pending.
"""


def own(random: Random) -> Own:
    return values(random, size=random.randint(2, 9))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    return setup.done("1s")


@check("The StorageClass has the right settings", points=2, answers=("journal",))
def created(case: Case) -> None:
    state = State(case)
    found = state.get("StorageClass", "{ns}-local", None)
    state.equal("provisioner", found.provisioner, "rancher.io/local-path")
    state.equal("volumeBindingMode", found.volumeBindingMode, "WaitForFirstConsumer")
    state.equal("reclaimPolicy", found.reclaimPolicy, "Retain")


@check("It is the only default", points=1, answers=("journal",))
def default(case: Case) -> None:
    state = State(case)
    created = state.get("StorageClass", "{ns}-local", None)
    if not is_default(created):
        state.equal(DEFAULT, (created.metadata.annotations or {}).get(DEFAULT), "true")
    state.get("StorageClass", "standard", None)
    for one in state.lab.list("storageclasses"):
        name = one.metadata.name
        state.expect(not is_default(one) or name == state.fill("{ns}-local"), f"the class `{name}` is also a default")


@check("The claim uses it", points=1, answers=("journal",))
def claim(case: Case) -> None:
    state = State(case)
    spec = state.get("PersistentVolumeClaim").spec
    state.equal("storageClassName", spec.storageClassName, "{ns}-local")
    state.equal("accessModes", spec.accessModes, "[ReadWriteOnce]")
    state.quantity("requests", spec.resources.requests, "storage", "{size}Gi")
