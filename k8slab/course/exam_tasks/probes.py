"""Add readiness and liveness probes to a Deployment."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "Health checks"
DOMAINS = {"cka": "workloads", "ckad": "observability"}
LESSONS = ("kubelet", "scaling-and-updates")
TASK = """
Add two probes to the container of the Deployment `{app}` in the namespace `{ns}`. Its Pods must become ready.

- A Pod gets traffic only while an HTTP GET of `/` on port 80 succeeds. This is checked every {period} seconds.
- The container is restarted after {failures} failed attempts in a row to open a TCP connection to port 80. The first
  attempt waits {delay} seconds.
"""
SOLUTION = """
cat > patch.yaml <<'EOF'
spec:
  template:
    spec:
      containers:
      - name: main
        readinessProbe:
          httpGet: {path: /, port: 80}
          periodSeconds: {period}
        livenessProbe:
          tcpSocket: {port: 80}
          initialDelaySeconds: {delay}
          failureThreshold: {failures}
EOF
kubectl -n {ns} patch deployment {app} --patch-file patch.yaml
"""
EXPLANATION = """
A failing readiness probe takes the Pod out of its Services' endpoints, and restarts nothing. A failing liveness probe
makes the kubelet restart the container. `kubectl explain pod.spec.containers.livenessProbe` lists the fields.
"""


def own(random: Random) -> Own:
    return values(random, period=random.randint(3, 8), failures=random.randint(4, 6), delay=random.randrange(10, 31, 5))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment()
    return setup.done()


def require(state: State, probe: str, action: str, wanted: dict[str, str]) -> None:
    container = state.template().containers[0]
    port = field(container, f"{probe}.{action}.port")
    named = {one.name: one.containerPort for one in container.ports or () if one.name}
    state.equal(f"{probe}.{action}.port", named.get(port, port), 80)
    for path, value in wanted.items():
        state.equal(f"{probe}.{path}", field(container, f"{probe}.{path}"), value)
    state.available()


@check("The probe that controls traffic", points=2, answers=("journal",))
def traffic(case: Case) -> None:
    state = State(case)
    require(state, "readinessProbe", "httpGet", {"httpGet.path": "/", "periodSeconds": "{period}"})


@check("The probe that restarts the container", points=2, answers=("journal",))
def restarts(case: Case) -> None:
    state = State(case)
    require(state, "livenessProbe", "tcpSocket", {"failureThreshold": "{failures}", "initialDelaySeconds": "{delay}"})
