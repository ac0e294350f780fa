"""Replace an immutable ConfigMap, and restart its consumers."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "A setting that will not change"
DOMAINS = {"ckad": "configuration"}
LESSONS = ("configuration-and-storage",)
TASK = """
The Deployment `{app}` in the namespace `{ns}` gets its environment from the ConfigMap `{app}`.

- Change `TIMEOUT` in the ConfigMap to `{timeout}`. It keeps its name and its other keys, and must be immutable
  afterwards.
- All Pods of the Deployment must have the new value.
"""
SOLUTION = """
kubectl -n {ns} get configmap {app} -o yaml > config.yaml
sed -i 's/TIMEOUT: .*/TIMEOUT: {timeout}/' config.yaml
kubectl replace --force -f config.yaml
kubectl -n {ns} rollout restart deployment {app}
"""
EXPLANATION = """
An immutable ConfigMap cannot be edited, only deleted and created again, which is what `kubectl replace --force` does.
Environment variables are set when a container starts, so the Pods have to be restarted too.
"""
MANIFEST = """
apiVersion: v1
kind: ConfigMap
metadata: {name: {app}}
immutable: true
data: {TIMEOUT: 5s, TENANT: {token}}
"""


def own(random: Random) -> Own:
    return values(random, timeout=f"{random.randrange(20, 91, 10)}s")


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.apply(MANIFEST)
    setup.deployment(replicas=2, container="envFrom: [{configMapRef: {name: {app}}}]")
    return setup.done()


@check("The ConfigMap has the new value, and is immutable", points=2, answers=("journal",))
def changed(case: Case) -> None:
    state = State(case)
    found = state.get("ConfigMap")
    state.equal("data.TIMEOUT", field(found, "data.TIMEOUT"), "{timeout}")
    state.equal("data.TENANT", field(found, "data.TENANT"), "{token}")
    state.equal("immutable", found.immutable, True)


@check("The Pods have the new value", points=2, answers=("journal",))
def in_use(case: Case) -> None:
    state = State(case)
    for pod in state.available():
        state.variable(pod, "TIMEOUT", "{timeout}", "{app}")
