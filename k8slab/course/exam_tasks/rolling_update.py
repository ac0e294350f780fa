"""Set a Deployment's update strategy, and roll out a new image."""

import math
from random import Random
from typing import Any

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import NGINX, Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "Update without losing capacity"
DOMAINS = {"cka": "workloads", "ckad": "deployment"}
LESSONS = ("rollouts",)
TASK = """
Update the Deployment `{app}` in the namespace `{ns}`.

- Allow its rolling updates exactly {surge} extra Pods above its 4 replicas, and no unavailable replica.
- Then roll out the image `nginx:1.29` with these limits.
- `kubectl rollout history` must show the change cause `{ticket}` for the new revision.
"""
SOLUTION = """
kubectl -n {ns} patch deployment {app} -p '{"spec":{"strategy":{"rollingUpdate":
  {"maxSurge":{surge},"maxUnavailable":0}}}}'
kubectl -n {ns} set image deployment/{app} main=nginx:1.29
kubectl -n {ns} annotate deployment {app} kubernetes.io/change-cause={ticket}
kubectl -n {ns} rollout status deployment {app}
"""
EXPLANATION = """
`maxSurge` limits the extra Pods and `maxUnavailable` the missing ones. Set them first, so that they apply to this
update. The history's change cause comes from the annotation `kubernetes.io/change-cause`, which the Deployment copies
to its current ReplicaSet.
"""


def own(random: Random) -> Own:
    return values(random, surge=random.randint(2, 3), ticket=f"OPS-{random.randint(100, 999)}")


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment(replicas=4, image="nginx:1.28")
    return setup.done()


def limits(strategy: Any) -> tuple[int, int]:
    """Return `maxSurge` and `maxUnavailable` as numbers of Pods. Kubernetes rounds the first up and the second down."""
    found = (field(strategy, f"rollingUpdate.{name}") or 0 for name in ("maxSurge", "maxUnavailable"))
    surge, unavailable = (4 * int(one.rstrip("%")) / 100 if isinstance(one, str) else one for one in found)
    return math.ceil(surge), math.floor(unavailable)


@check("The update strategy keeps all replicas available", points=2, answers=("journal",))
def strategy(case: Case) -> None:
    state = State(case)
    strategy = state.get("Deployment").spec.strategy
    state.equal("strategy.type", strategy.type, "RollingUpdate")
    surge, unavailable = limits(strategy)
    state.equal("maxSurge", surge, "{surge}")
    state.equal("maxUnavailable", unavailable, 0)
    state.not_replaced("Deployment")
    was_set = limits(state.at_rollout().spec.strategy) == (surge, unavailable)
    state.expect(was_set, "the update started before these limits were set")


@check("All replicas run the new image", points=1, answers=("journal",))
def image(case: Case) -> None:
    state = State(case)
    state.image(state.available(replicas=4)[0].spec.containers[0], NGINX)


@check("The new revision has the change cause", points=1, answers=("journal",))
def change_cause(case: Case) -> None:
    state = State(case)
    newest = state.kubectl("rollout history deployment {app}").stdout.strip().splitlines() or [""]
    is_shown = state.contains(newest[-1], "{ticket}")
    state.expect(is_shown, "the newest revision does not have the change cause `{ticket}`")
    state.image(state.template().containers[0], NGINX)
