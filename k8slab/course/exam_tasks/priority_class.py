"""Create a PriorityClass relative to existing ones, and use it."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "More important than the rest"
DOMAINS = {"cka": "workloads"}
LESSONS = ("scheduler", "outage-priority")
TASK = """
- Create the PriorityClass `{app}-high`. Its value is 1 higher than that of the highest existing class whose name does
  not start with `system-`. Its Pods must never preempt other Pods.
- All Pods of the Deployment `{app}` in the namespace `{ns}` must run with that class.
"""
SOLUTION = """
kubectl get priorityclasses --sort-by=.value
kubectl create priorityclass {app}-high --value={value} --preemption-policy=Never
kubectl -n {ns} patch deployment {app} -p '{"spec":{"template":{"spec":{"priorityClassName":"{app}-high"}}}}'
"""
EXPLANATION = """
With `preemptionPolicy: Never`, a Pod goes ahead of others in the scheduling queue, but evicts none. A Pod gets its
priority when it is created, so set `priorityClassName` in the Pod template.
"""


def own(random: Random) -> Own:
    return values(random, value=random.randrange(20000, 90000, 500) + 1)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    for name, value in (("batch", 100), ("interactive", own["value"] - 1), ("standard", 9000)):
        setup.kubectl(f"create priorityclass {name} --value={value}")
    setup.deployment(replicas=own["replicas"])
    return setup.done()


@check("The PriorityClass has the value and the policy", points=2, answers=("journal",))
def created(case: Case) -> None:
    state = State(case)
    found = state.get("PriorityClass", "{app}-high", None)
    state.equal("value", found.value, "{value}")
    state.equal("preemptionPolicy", found.preemptionPolicy, "Never")


@check("The Pods use it", points=2, answers=("journal",))
def used(case: Case) -> None:
    state = State(case)
    for pod in state.available():
        state.equal("priorityClassName", pod.spec.priorityClassName, "{app}-high")
