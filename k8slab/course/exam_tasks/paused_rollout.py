"""Resume a paused Deployment, and change its strategy."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import NGINX, Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "An update that does not start"
DOMAINS = {"ckad": "deployment"}
LESSONS = ("rollouts",)
TASK = """
The image of the Deployment `{app}` in the namespace `{ns}` was changed, but its Pods still run the old one.

- Two versions of this application must never run at the same time. Choose the matching strategy.
- Keep only {kept} old ReplicaSets for rollbacks.
- Then let the update finish.
"""
SOLUTION = """
kubectl -n {ns} describe deployment {app} | grep -A 4 Conditions
kubectl -n {ns} patch deployment {app} -p '{"spec":{"revisionHistoryLimit":{kept},
  "strategy":{"type":"Recreate","rollingUpdate":null}}}'
kubectl -n {ns} rollout resume deployment {app}
kubectl -n {ns} rollout status deployment {app}
"""
EXPLANATION = """
A paused Deployment accepts changes to its template, but starts no rollout until it is resumed. The strategy `Recreate`
stops all old Pods before it creates new ones. Remove the `rollingUpdate` section when you change the type.
"""


def own(random: Random) -> Own:
    return values(random, kept=random.randint(2, 5))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment(replicas=own["replicas"], image="nginx:1.28")
    setup.lab.run("15s")
    setup.kubectl("rollout pause deployment {app}", "set image deployment/{app} main=nginx:1.29")
    return setup.done("5s")


@check("The strategy keeps the versions apart", points=1, answers=("journal",))
def strategy(case: Case) -> None:
    state = State(case)
    state.equal("strategy.type", state.get("Deployment").spec.strategy.type, "Recreate")
    was_set = state.at_rollout().spec.strategy.type == "Recreate"
    state.expect(was_set, "the update started before the strategy was set, so both versions ran at the same time")


@check("The history is limited", points=1, answers=("journal",))
def history(case: Case) -> None:
    state = State(case)
    state.equal("revisionHistoryLimit", state.get("Deployment").spec.revisionHistoryLimit, "{kept}")


@check("The update has finished", points=2, answers=("journal",))
def finished(case: Case) -> None:
    state = State(case)
    state.image(state.available()[0].spec.containers[0], NGINX)
