"""Fix the class and the backend of an Ingress."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "A site that returns errors"
DOMAINS = {"cka": "troubleshooting", "ckad": "networking"}
LESSONS = ("ingress-and-gateway",)
TASK = """
`http://{app}.example.com/` should be served by the Service `{app}` in the namespace `{ns}`, but returns an error. Fix
the Ingress `{app}`, and change nothing else.

- The installed controller must handle the Ingress.
- The site must answer.

To test, send requests with a `Host` header to the cluster IP of the Service `traefik` in the namespace `traefik`.
"""
SOLUTION = """
kubectl -n {ns} describe ingress {app}
kubectl get ingressclasses
kubectl -n {ns} get services
kubectl -n {ns} delete ingress {app}
kubectl -n {ns} create ingress {app} --class=traefik --rule='{app}.example.com/*={app}:{port}'
"""
EXPLANATION = """
A controller ignores Ingresses of other classes, and this cluster has no class `{wrong}`. The backend was wrong twice:
it named a Service that does not exist, and the container's port in place of the Service's port {port}.
"""


def own(random: Random) -> Own:
    return values(random, wrong=random.choice(("nginx", "haproxy", "public")))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.lab.install("traefik", echo=False)
    setup.backend("{app}")
    setup.kubectl("create ingress {app} --class={wrong} --rule={app}.example.com/*={app}-svc:5678")
    return setup.done("10s")


@check("The controller handles the Ingress", points=1, answers=("journal",))
def handled(case: Case) -> None:
    state = State(case)
    state.equal("ingressClassName", state.ingress_class("{app}") or "traefik", "traefik")


@check("The site answers", points=3, answers=("journal",))
def answers(case: Case) -> None:
    state = State(case)
    state.routes("http://{app}.example.com/", "{app}")
    state.changed_only("Ingress", "{app}")
