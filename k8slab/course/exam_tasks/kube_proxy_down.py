"""Fix the DaemonSet of kube-proxy."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "A new Service does not answer"
DOMAINS = {"cka": "troubleshooting"}
LESSONS = ("services", "workload-resources")
TASK = """
The Service `{app}` in the namespace `{ns}` was created a moment ago. Its Pods answer on their own IP addresses, but its
cluster IP does not answer on port {port}. The Service itself is correct.

- Find the cluster add-on that is failing, and make it run on every node.
- The Service must answer again.
"""
SOLUTION = """
kubectl -n kube-system get daemonsets
kubectl -n kube-system patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"nodeSelector":{"{label}":null}}}}}'
kubectl -n kube-system rollout status daemonset kube-proxy
"""
EXPLANATION = """
kube-proxy turns Services into packet rules on each node. Without it, the old rules stay, but new Services get none. Its
DaemonSet had no Pods, because its `nodeSelector` asked for the label `{label}`, which no node has.
"""


def own(random: Random) -> Own:
    return values(random, label=random.choice(("proxy-mode", "network-tier", "maintenance")))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own, workers=2)
    patch = '{"spec":{"template":{"spec":{"nodeSelector":{"{label}":"legacy"}}}}}'
    setup.kubectl(f"-n kube-system patch daemonset kube-proxy -p '{patch}'")
    setup.lab.run("10s")
    setup.backend("{app}", own["replicas"])
    return setup.done()


@check("The add-on runs on every node", points=3, answers=("journal",))
def add_on_runs(case: Case) -> None:
    state = State(case)
    ready = state.get("DaemonSet", "kube-proxy", "kube-system").status.numberReady or 0
    state.expect(ready == 3, f"kube-proxy is ready on {ready} of 3 nodes")


@check("The Service answers", points=2, answers=("journal",))
def answers(case: Case) -> None:
    state = State(case)
    state.serves("{app}", case.own["port"], "{app}")
