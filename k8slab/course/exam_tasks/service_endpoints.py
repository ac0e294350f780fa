"""Fix a Service whose selector and target port are wrong."""

from random import Random
from typing import Any

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import BUSYBOX, ECHO, Own, Setup, echo, script, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "An unreachable application"
DOMAINS = {"cka": "troubleshooting", "ckad": "networking"}
LESSONS = ("services", "labels-and-namespaces")
TASK = """
Clients cannot reach the Deployment `{app}` in the namespace `{ns}` through the Service `{app}`.

Fix the Service, and change nothing else.

- The Service must select all Pods of the Deployment, and no others.
- It must answer on port {port}.
"""
SOLUTION = """
kubectl -n {ns} describe service {app}
kubectl -n {ns} get pods --show-labels
kubectl -n {ns} describe deployment {app} | grep Port
kubectl -n {ns} set selector service {app} app={app},tier=web
kubectl -n {ns} patch service {app} -p '{"spec":{"ports":[{"port":{port},"targetPort":5678}]}}'
"""
EXPLANATION = """
A Service without endpoints has a selector that matches no ready Pod, so compare it with the Pods' labels. Both labels
are needed, because the worker Pod also has `app={app}`. The `targetPort` must be the port on which the container
listens, 5678.
"""


def own(random: Random) -> Own:
    return values(random)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment("{app}", own["replicas"], ECHO, echo("{app}"), labels="app: {app}, tier: web")
    setup.deployment("{app}-worker", 1, BUSYBOX, script("sleep 86400"), labels="app: {app}, tier: worker")
    setup.kubectl("expose deployment {app} --port={port} --selector=app={app},tier=frontend")
    return setup.done()


def new_pods(state: State) -> list[Any]:
    # A label that the candidate put on the running Pods must not count.
    state.recreate_pods()
    return state.available()


@check("The Service selects the Deployment's Pods", points=2, answers=("journal",))
def selects(case: Case) -> None:
    state = State(case)
    state.selects("{app}", new_pods(state))
    state.changed_only("Service", "{app}")


@check("The Service answers on its port", points=2, answers=("journal",))
def answers(case: Case) -> None:
    state = State(case)
    new_pods(state)
    state.serves("{app}", case.own["port"], "{app}")
    state.changed_only("Service", "{app}")
