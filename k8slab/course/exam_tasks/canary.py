"""Add a canary Deployment behind an existing Service."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import NGINX, Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Try a version on some requests"
DOMAINS = {"ckad": "deployment"}
LESSONS = ("rollouts",)
TASK = """
The Service `{app}` in the namespace `{ns}` sends all requests to the Deployment `{app}`, whose manifest is
`/root/{app}.yaml`.

- Create the Deployment `{app}-canary`, which is the same but runs `nginx:1.29`.
- Without changing the Service, make it send about {share}% of the requests to the canary. The two Deployments must have
  {total} Pods in total.
"""
SOLUTION = """
kubectl -n {ns} describe service {app} | grep Selector
sed 's/name: {app}/name: {app}-canary/; s/track: stable/track: canary/; s/1.28/1.29/' {app}.yaml > canary.yaml
kubectl apply -f canary.yaml
kubectl -n {ns} scale deployment {app}-canary --replicas={canary}
kubectl -n {ns} scale deployment {app} --replicas={stable}
"""
EXPLANATION = """
A Service spreads requests evenly over all Pods that it selects, so the numbers of replicas set the share: {canary} of
{total}. The canary keeps the label that the Service selects. Its own `track` label keeps the two Deployments'
selectors apart.
"""
MANIFEST = """
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {app}
  namespace: {ns}
spec:
  replicas: {total}
  selector:
    matchLabels:
      app: {app}
      track: stable
  template:
    metadata:
      labels:
        app: {app}
        track: stable
    spec:
      containers:
      - name: main
        image: nginx:1.28
"""


def own(random: Random) -> Own:
    canary, total = random.choice(((1, 4), (1, 5), (2, 5), (2, 8)))
    return values(random, canary=canary, total=total, stable=total - canary, share=100 * canary // total)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.write("/root/{app}.yaml", MANIFEST)
    setup.apply(MANIFEST)
    setup.kubectl("expose deployment {app} --port=80 --selector=app={app}")
    return setup.done()


@check("The canary runs the new version", points=2, answers=("journal",))
def runs(case: Case) -> None:
    state = State(case)
    state.image(state.available("{app}-canary")[0].spec.containers[0], NGINX)
    state.image(state.template().containers[0], "nginx:1.28")


@check("It gets its share of the requests", points=3, answers=("journal",))
def share(case: Case) -> None:
    state = State(case)
    pods = state.available("{app}-canary", case.own["canary"]) + state.available("{app}", case.own["stable"])
    state.selects("{app}", pods)
    state.unchanged("Service", "{app}")
