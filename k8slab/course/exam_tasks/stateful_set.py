"""Create a StatefulSet with a volume for each Pod."""

from random import Random
from typing import Any

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import NGINX, Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "Replicas with an identity"
DOMAINS = {"cka": "storage", "ckad": "design"}
LESSONS = ("workload-resources", "dns")
TASK = """
In the namespace `{ns}`, run {replicas} Pods of `nginx:1.29` with the stable names `{app}-0`, `{app}-1` and so on. Name
the workload resource `{app}`.

- All Pods must be ready.
- Each must have its own persistent volume of {size}Gi from the default class, mounted at `/data`.
- Each must have its own DNS name, such as `{app}-0.{app}.{ns}.svc.cluster.local`, through a new Service `{app}`.
"""
SOLUTION = """
kubectl -n {ns} create service clusterip {app} --clusterip=None --tcp=80
kubectl -n {ns} apply -f - <<'EOF'
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {app}
spec:
  serviceName: {app}
  replicas: {replicas}
  selector:
    matchLabels: {app: {app}}
  template:
    metadata:
      labels: {app: {app}}
    spec:
      containers:
      - name: web
        image: nginx:1.29
        volumeMounts:
        - {name: data, mountPath: /data}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: {size}Gi}
EOF
"""
EXPLANATION = """
A StatefulSet numbers its Pods, and creates a claim for each from `volumeClaimTemplates`. The Pods' DNS names need a
headless Service that selects them, and that the StatefulSet names in `serviceName`.
"""


def own(random: Random) -> Own:
    return values(random, size=random.randint(1, 5))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    return setup.done("1s")


def pods(state: State) -> list[Any]:
    state.equal("replicas", state.get("StatefulSet").spec.replicas, "{replicas}")
    return [state.ready(f"{{app}}-{number}") for number in range(state.own["replicas"])]


@check("The Pods are ready", points=2, answers=("journal",))
def ready(case: Case) -> None:
    state = State(case)
    state.image(pods(state)[0].spec.containers[0], NGINX)


@check("Each Pod has its own volume", points=2, answers=("journal",))
def volumes(case: Case) -> None:
    state = State(case)
    for pod in pods(state):
        volume, _ = state.mounted(pod.spec, pod.spec.containers[0], "/data")
        claim = field(volume, "persistentVolumeClaim.claimName") or ""
        state.expect(claim.endswith(pod.metadata.name), f"`{pod.metadata.name}` has no claim of its own at `/data`")
        spec = state.bound(claim).spec
        state.quantity("requests", spec.resources.requests, "storage", "{size}Gi")
        state.equal("storageClassName", spec.storageClassName, "standard")


@check("Each Pod has a DNS name", points=1, answers=("journal",))
def names(case: Case) -> None:
    state = State(case)
    state.equal("clusterIP", state.get("Service").spec.clusterIP, "None")
    state.equal("serviceName", state.get("StatefulSet").spec.serviceName, "{app}")
    state.selects("{app}", pods(state))
