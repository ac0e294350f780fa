"""Create a PersistentVolume, bind a claim to it, and mount the claim."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Storage without a provisioner"
DOMAINS = {"cka": "storage", "ckad": "design"}
LESSONS = ("storage",)
TASK = """
- Create the PersistentVolume `{app}-pv`: {size}Gi, `ReadWriteOnce`, the storage class name `manual`, and the host path
  `/srv/{app}`.
- In the namespace `{ns}`, create the PersistentVolumeClaim `{app}`, which binds to it.
- Mount the claim at `/data` in the Deployment `{app}` there.
"""
SOLUTION = """
kubectl -n {ns} apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolume
metadata:
  name: {app}-pv
spec:
  storageClassName: manual
  accessModes: [ReadWriteOnce]
  capacity: {storage: {size}Gi}
  hostPath: {path: /srv/{app}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {app}
spec:
  storageClassName: manual
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: {size}Gi}
EOF
kubectl -n {ns} patch deployment {app} -p '{"spec":{"template":{"spec":{
  "containers":[{"name":"main","volumeMounts":[{"name":"data","mountPath":"/data"}]}],
  "volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"{app}"}}]}}}}'
"""
EXPLANATION = """
A claim binds to a volume that has the same class name, offers its access mode, and is large enough. No StorageClass
object is needed for that. Without `storageClassName`, the claim would get a new volume from the default class.
"""


def own(random: Random) -> Own:
    return values(random, size=random.randint(2, 9))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment()
    return setup.done()


@check("The PersistentVolume has the right settings", points=2, answers=("journal",))
def volume(case: Case) -> None:
    state = State(case)
    spec = state.get("PersistentVolume", "{app}-pv", None).spec
    state.quantity("capacity", spec.capacity, "storage", "{size}Gi")
    state.equal("accessModes", spec.accessModes, "[ReadWriteOnce]")
    state.equal("storageClassName", spec.storageClassName, "manual")
    state.path("hostPath.path", spec.hostPath and spec.hostPath.path, "/srv/{app}")


@check("The claim is bound to it", points=1, answers=("journal",))
def bound(case: Case) -> None:
    state = State(case)
    state.equal("volumeName", state.bound("{app}").spec.volumeName, "{app}-pv")


@check("The Deployment mounts the claim", points=2, answers=("journal",))
def mounted(case: Case) -> None:
    state = State(case)
    state.mounts(state.available()[0], "/data", "{app}")
