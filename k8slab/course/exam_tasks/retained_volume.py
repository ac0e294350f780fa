"""Bind a released PersistentVolume to a new claim."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Get the data back"
DOMAINS = {"cka": "storage"}
LESSONS = ("storage",)
TASK = """
The PersistentVolumeClaim `{app}-data` in the namespace `{ns}` was deleted by mistake, but its PersistentVolume was
retained. The Pod of the Deployment `{app}` is Pending.

- Create the claim again, bound to that volume.
- The Deployment must become available, and find its old file `/data/records`.
"""
SOLUTION = """
kubectl get persistentvolumes
kubectl patch persistentvolume {volume} -p '{"spec":{"claimRef":null}}'
kubectl -n {ns} apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {app}-data
spec:
  volumeName: {volume}
  storageClassName: archive
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: {size}Gi
EOF
"""
EXPLANATION = """
A `Released` volume still has the UID of its old claim in `claimRef`, and binds to no other claim until you remove that.
The new claim needs the volume's class and access mode. `volumeName` keeps it from binding to the empty volume.
"""
VOLUME = """
apiVersion: v1
kind: PersistentVolume
metadata: {name: NAME}
spec:
  storageClassName: archive
  accessModes: [ReadWriteOnce]
  capacity: {storage: {size}Gi}
  hostPath: {path: /srv/NAME}
"""
CLAIM = """
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {app}-data}
spec: {storageClassName: archive, accessModes: [ReadWriteOnce], resources: {requests: {storage: {size}Gi}}}
"""


def own(random: Random) -> Own:
    volume, spare = (f"disk-{number}" for number in random.sample(range(10, 100), 2))
    return values(random, volume=volume, spare=spare, size=random.randint(2, 9))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.apply(VOLUME.replace("NAME", "{volume}") + "---" + CLAIM)
    setup.write("/srv/{volume}/records", "{token}", "worker-1")
    setup.lab.run("5s")
    setup.kubectl("delete pvc {app}-data")
    setup.apply(VOLUME.replace("NAME", "{spare}"))
    volumes = "volumes: [{name: data, persistentVolumeClaim: {claimName: {app}-data}}]"
    setup.deployment(container="volumeMounts: [{name: data, mountPath: /data}]", pod=volumes)
    return setup.done("5s")


@check("The claim is bound to the retained volume", points=2, answers=("journal",))
def bound(case: Case) -> None:
    state = State(case)
    state.equal("volumeName", state.bound("{app}-data").spec.volumeName, "{volume}")


@check("The application has its data", points=2, answers=("journal",))
def data(case: Case) -> None:
    state = State(case)
    pod = state.available()[0]
    state.mounts(pod, "/data", "{app}-data")
    found = state.exec(pod, "cat /data/records")
    state.expect(found == case.own["token"], "the Pod does not find its old `/data/records`")
