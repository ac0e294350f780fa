"""Fix the static Pod manifest of kube-scheduler."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Pods that stay Pending"
DOMAINS = {"cka": "troubleshooting"}
LESSONS = ("control-plane",)
TASK = """
The Pods of the Deployment `{app}` in the namespace `{ns}` stay Pending, although the nodes have room. New Pods in other
namespaces have the same problem.

- Find the cluster component that is failing, and fix it.
- All {replicas} replicas must become available. Do not change the Deployment.
"""
SOLUTION = """
kubectl -n kube-system get pods
kubectl -n kube-system logs kube-scheduler-control-plane-1 --tail=3
sed -i 's|{wrong}|{right}|' /etc/kubernetes/manifests/kube-scheduler.yaml
kubectl -n {ns} rollout status deployment {app}
"""
EXPLANATION = """
A Pending Pod without events has not been seen by a scheduler. The log of kube-scheduler shows why it exits: its
manifest in `/etc/kubernetes/manifests` has `{wrong}` in place of `{right}`. Edit that file, not the mirror Pod.
"""
FAULTS = (
    ("--kubeconfig=/etc/kubernetes/scheduler.conf", "--kubeconfig=/etc/kubernetes/kube-scheduler.conf"),
    ("--leader-elect=", "--leader-election="),
    ("--bind-address=", "--address="),
)


def own(random: Random) -> Own:
    right, wrong = random.choice(FAULTS)
    return values(random, right=right, wrong=wrong)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.sh("sed -i 's|{right}|{wrong}|' /etc/kubernetes/manifests/kube-scheduler.yaml; sleep 30")
    setup.deployment(replicas=own["replicas"])
    return setup.done()


@check("The failing component runs again", points=3, answers=("journal",))
def component_runs(case: Case) -> None:
    state = State(case)
    state.component_ready("kube-scheduler")


@check("The Deployment is available", points=2, answers=("journal",))
def available(case: Case) -> None:
    state = State(case)
    state.available(replicas=case.own["replicas"])
    state.unchanged("Deployment", "{app}")
