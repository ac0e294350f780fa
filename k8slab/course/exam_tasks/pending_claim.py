"""Make a claim match an existing PersistentVolume."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "A claim that does not bind"
DOMAINS = {"cka": "storage"}
LESSONS = ("storage",)
TASK = """
The Deployment `{app}` in the namespace `{ns}` waits for its PersistentVolumeClaim `{app}-data`. The claim's manifest is
`/root/claim.yaml`. Do not create or change PersistentVolumes.

- Make the claim bind to the smallest existing volume that has at least {size}Gi and that several nodes can write to.
- The Deployment must become available, without changes to it.
"""
SOLUTION = """
kubectl get persistentvolumes
sed -i 's/ReadWriteOnce/ReadWriteMany/; s/storageClassName: .*/storageClassName: shared/' /root/claim.yaml
kubectl replace --force -f /root/claim.yaml
"""
EXPLANATION = """
Only `ReadWriteMany` lets several nodes write, and the volumes that offer it have the class `shared`. Among the matching
volumes, the control plane picks the smallest that is large enough. A claim's class and access modes are immutable, so
delete it and create it again.
"""
VOLUME = """
apiVersion: v1
kind: PersistentVolume
metadata: {name: %s}
spec: {storageClassName: %s, accessModes: [%s], capacity: {storage: %dGi}, hostPath: {path: /srv/%s}}
"""
CLAIM = """
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {app}-data
  namespace: {ns}
spec:
  storageClassName: nfs
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: {size}Gi
"""
#: The class and access mode of each volume, and how many Gi larger it is than the claim. The first volume fits.
VOLUMES = (("shared", "Many", 2), ("shared", "Many", -1), ("shared", "Many", 9), ("local", "Once", 0))


def own(random: Random) -> Own:
    return values(
        random, size=random.randint(3, 8), volumes=[f"disk-{number}" for number in random.sample(range(10, 100), 4)]
    )


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    for name, (kind, mode, more) in zip(own["volumes"], VOLUMES, strict=True):
        setup.apply(VOLUME % (name, kind, f"ReadWrite{mode}", own["size"] + more, name))
    setup.write("/root/claim.yaml", CLAIM)
    setup.apply(CLAIM)
    volumes = "volumes: [{name: data, persistentVolumeClaim: {claimName: {app}-data}}]"
    setup.deployment(container="volumeMounts: [{name: data, mountPath: /data}]", pod=volumes)
    return setup.done("5s")


@check("The claim is bound to the right volume", points=3, answers=("journal",))
def bound(case: Case) -> None:
    state = State(case)
    state.equal("volumeName", state.bound("{app}-data").spec.volumeName, case.own["volumes"][0])
    state.unchanged("PersistentVolume")


@check("The Deployment is available", points=1, answers=("journal",))
def available(case: Case) -> None:
    state = State(case)
    state.available()
    state.unchanged("Deployment", "{app}")
