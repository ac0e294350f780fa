"""Expand a claim, and change its volume's reclaim policy."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Expand a volume and keep its data"
DOMAINS = {"cka": "storage"}
LESSONS = ("storage",)
TASK = """
The Deployment `{app}` in the namespace `{ns}` uses the PersistentVolumeClaim `{app}-data`. Do not replace the claim.

- Expand the claim to {size}Gi. You may change its StorageClass's settings.
- Make sure that its PersistentVolume is kept if the claim is ever deleted.
"""
SOLUTION = """
kubectl patch storageclass disks -p '{"allowVolumeExpansion":true}'
kubectl -n {ns} patch pvc {app}-data -p '{"spec":{"resources":{"requests":{"storage":"{size}Gi"}}}}'
VOLUME=$(kubectl -n {ns} get pvc {app}-data -o jsonpath='{.spec.volumeName}')
kubectl patch pv $VOLUME -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
"""
EXPLANATION = """
The API server accepts a larger request only if the claim's class has `allowVolumeExpansion: true`. The claim shows the
new capacity only after the kubelet has resized the file system, which takes up to two minutes. You need not wait for
that. A volume gets its reclaim policy from the class when it is created, so change the policy on the PersistentVolume
itself.
"""
MANIFEST = """
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disks}
provisioner: hostpath.csi.k8s.io
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {app}-data}
spec: {storageClassName: disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""


def own(random: Random) -> Own:
    return values(random, size=random.randint(3, 9))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.apply(MANIFEST)
    volumes = "volumes: [{name: data, persistentVolumeClaim: {claimName: {app}-data}}]"
    setup.deployment(container="volumeMounts: [{name: data, mountPath: /data}]", pod=volumes)
    return setup.done()


@check("The claim is expanded", points=2, answers=("journal",))
def expanded(case: Case) -> None:
    state = State(case)
    claim = state.bound("{app}-data")
    state.quantity("requests", claim.spec.resources.requests, "storage", "{size}Gi")
    state.not_replaced("PersistentVolumeClaim", "{app}-data")


@check("Its volume will be kept", points=2, answers=("journal",))
def retained(case: Case) -> None:
    state = State(case)
    volume = state.get("PersistentVolume", state.bound("{app}-data").spec.volumeName, None)
    state.equal("persistentVolumeReclaimPolicy", volume.spec.persistentVolumeReclaimPolicy, "Retain")
    state.not_replaced("PersistentVolumeClaim", "{app}-data")
