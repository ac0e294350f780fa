"""Create a HorizontalPodAutoscaler with a stabilization window."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "Scale with the load"
DOMAINS = {"cka": "workloads", "ckad": "deployment"}
LESSONS = ("scaling-and-updates", "nodes")
TASK = """
Create the HorizontalPodAutoscaler `{app}` for the Deployment `{app}` in the namespace `{ns}`.

- It keeps between {replicas} and {most} replicas, and aims for {target}% average CPU utilization.
- Its stabilization window for scaling down is {window} seconds.
- Give the Deployment's container a CPU request of {cpu}m.
"""
SOLUTION = """
kubectl -n {ns} set resources deployment {app} --requests=cpu={cpu}m
kubectl -n {ns} autoscale deployment {app} --min={replicas} --max={most} --cpu={target}%
kubectl -n {ns} patch hpa {app} -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":{window}}}}}'
"""
EXPLANATION = """
Utilization is usage divided by the request, so without a CPU request the autoscaler shows `<unknown>` and does not
follow the load. `kubectl autoscale` has no flag for `behavior`, so add that afterwards.
"""


def own(random: Random) -> Own:
    limits = {"most": random.randint(5, 9), "target": random.randrange(50, 81, 5)}
    return values(random, **limits, window=random.randrange(30, 181, 30), cpu=random.randrange(100, 251, 50))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment()
    return setup.done()


@check("The autoscaler has the range and the target", points=2, answers=("journal",))
def target(case: Case) -> None:
    state = State(case)
    spec = state.get("HorizontalPodAutoscaler").spec
    state.equal("scaleTargetRef", f"{spec.scaleTargetRef.kind}/{spec.scaleTargetRef.name}", "Deployment/{app}")
    state.equal("minReplicas", spec.minReplicas, "{replicas}")
    state.equal("maxReplicas", spec.maxReplicas, "{most}")
    metrics = [one.resource or one.containerResource for one in spec.metrics or ()]
    state.equal("metrics.resource.name", [field(one, "name") for one in metrics], "[cpu]")
    state.equal("averageUtilization", field(metrics[0], "target.averageUtilization"), "{target}")


@check("It has the stabilization window", points=1, answers=("journal",))
def window(case: Case) -> None:
    state = State(case)
    path = "spec.behavior.scaleDown.stabilizationWindowSeconds"
    state.equal(path, field(state.get("HorizontalPodAutoscaler"), path), "{window}")


@check("The container requests CPU", points=1, answers=("journal",))
def request(case: Case) -> None:
    state = State(case)
    state.quantity("requests", field(state.template().containers[0], "resources.requests"), "cpu", "{cpu}m")
