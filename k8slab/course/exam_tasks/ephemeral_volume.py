"""Create a Pod with a memory-backed volume and a variable from the downward API."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import BUSYBOX, Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "Scratch space and Pod facts"
DOMAINS = {"ckad": "design"}
LESSONS = ("configuration-and-storage", "pods")
TASK = """
Create the Pod `{app}` in the namespace `{ns}`, with the image `busybox:1.37`.

- Its container runs `sleep 86400`, and is not restarted when it exits.
- It has a temporary volume at `/{mount}` that is kept in memory and limited to {size}Mi.
- Its environment variable `NODE_NAME` holds the name of whichever node it runs on.
"""
SOLUTION = """
kubectl -n {ns} apply -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata:
  name: {app}
spec:
  restartPolicy: Never
  containers:
  - name: main
    image: busybox:1.37
    command: [sleep, "86400"]
    env:
    - name: NODE_NAME
      valueFrom:
        fieldRef: {fieldPath: spec.nodeName}
    volumeMounts:
    - {name: scratch, mountPath: /{mount}}
  volumes:
  - name: scratch
    emptyDir: {medium: Memory, sizeLimit: {size}Mi}
EOF
"""
EXPLANATION = """
An `emptyDir` with `medium: Memory` is a tmpfs that lives as long as the Pod, and its files count as the container's
memory. The downward API passes fields of the Pod, such as `spec.nodeName`, to its containers through `fieldRef`.
"""


def own(random: Random) -> Own:
    return values(random, mount=random.choice(("cache", "scratch", "work")), size=random.choice((32, 64, 128)))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    return setup.done("1s")


@check("The Pod runs, and is never restarted", points=1, answers=("journal",))
def runs(case: Case) -> None:
    state = State(case)
    spec = state.ready("{app}").spec
    state.image(spec.containers[0], BUSYBOX)
    state.command(spec.containers[0], "sleep 86400")
    state.equal("restartPolicy", spec.restartPolicy, "Never")


@check("It has the volume in memory", points=2, answers=("journal",))
def volume(case: Case) -> None:
    state = State(case)
    spec = state.get("Pod").spec
    volume, _ = state.mounted(spec, spec.containers[0], "/{mount}")
    state.equal("emptyDir.medium", field(volume, "emptyDir.medium"), "Memory")
    state.quantity("emptyDir", {"sizeLimit": volume.emptyDir.sizeLimit}, "sizeLimit", "{size}Mi")


@check("It knows its node", points=1, answers=("journal",))
def variable(case: Case) -> None:
    state = State(case)
    variables = {one.name: one for one in state.get("Pod").spec.containers[0].env or ()}
    state.expect("NODE_NAME" in variables, "the container has no variable `NODE_NAME`")
    state.equal("fieldRef.fieldPath", field(variables["NODE_NAME"], "valueFrom.fieldRef.fieldPath"), "spec.nodeName")
