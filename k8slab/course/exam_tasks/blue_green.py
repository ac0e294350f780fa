"""Switch a Service from a blue to a green Deployment."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import ECHO, Own, Setup, echo, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Switch to the next version"
DOMAINS = {"ckad": "deployment"}
LESSONS = ("rollouts", "services")
TASK = """
In the namespace `{ns}`, the Service `{app}` sends requests to the Deployment `{app}-blue`. The next version is prepared
as `{app}-green`.

- Run as many available replicas of green as blue has.
- Make the Service send all requests on its port to green.
- Keep blue running, so that you can switch back at once.
"""
SOLUTION = """
kubectl -n {ns} get deployments -o wide
kubectl -n {ns} scale deployment {app}-green --replicas={replicas}
kubectl -n {ns} rollout status deployment {app}-green
kubectl -n {ns} describe deployment {app}-green | grep Port
kubectl -n {ns} patch service {app} -p '{"spec":{"selector":{"slot":"green"},
  "ports":[{"port":80,"targetPort":{port}}]}}'
"""
EXPLANATION = """
In a blue/green deployment both versions run in full, and one change to the Service moves all traffic. Wait until green
is available before you switch. Green listens on port {port}, so `targetPort` has to change together with the selector.
"""


def own(random: Random) -> Own:
    return values(random)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment("{app}-blue", own["replicas"], ECHO, echo("blue"), labels="app: {app}, slot: blue")
    green = "args: ['-text=green', '-listen=:{port}'], ports: [{containerPort: {port}}]"
    setup.deployment("{app}-green", 0, ECHO, green, labels="app: {app}, slot: green")
    setup.kubectl("expose deployment {app}-blue --name={app} --port=80 --target-port=5678")
    return setup.done()


@check("Both versions run in full", points=1, answers=("journal",))
def both_run(case: Case) -> None:
    state = State(case)
    for name in ("{app}-green", "{app}-blue"):
        state.available(name, case.own["replicas"])


@check("The Service answers from green only", points=3, answers=("journal",))
def switched(case: Case) -> None:
    state = State(case)
    state.selects("{app}", state.available("{app}-green"))
    state.serves("{app}", 80, "green")
