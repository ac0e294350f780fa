"""Fix the static Pod manifest of kube-controller-manager."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Scaling has no effect"
DOMAINS = {"cka": "troubleshooting"}
LESSONS = ("control-plane", "controllers")
TASK = """
The Deployment `{app}` in the namespace `{ns}` was scaled to {replicas} replicas, but it still has one Pod, and there
are no events about it.

- Find the cluster component that is failing, and fix it.
- All {replicas} replicas must become available.
"""
SOLUTION = """
kubectl -n kube-system get pods
kubectl -n kube-system describe pod kube-controller-manager-control-plane-1 | tail
kubectl -n kube-system logs kube-controller-manager-control-plane-1 --tail=3
sed -i 's|{wrong}|{right}|' /etc/kubernetes/manifests/kube-controller-manager.yaml
kubectl -n {ns} rollout status deployment {app}
"""
EXPLANATION = """
The Deployment and ReplicaSet controllers run in kube-controller-manager, so nothing creates Pods while it is down. Its
events or its log point to `{wrong}` in the static Pod manifest, which should be `{right}`. Keep backups outside
`/etc/kubernetes/manifests`, because the kubelet reads them there too.
"""
FAULTS = (
    ("- kube-controller-manager", "- kube-controler-manager"),
    ("pki/sa.key", "pki/service-account.key"),
    ("--cluster-cidr=", "--pod-cidr="),
)


def own(random: Random) -> Own:
    right, wrong = random.choice(FAULTS)
    return values(random, right=right, wrong=wrong)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment()
    setup.lab.run("10s")
    setup.sh("sed -i 's|{right}|{wrong}|' /etc/kubernetes/manifests/kube-controller-manager.yaml; sleep 30")
    setup.kubectl("scale deployment {app} --replicas={replicas}")
    return setup.done()


@check("The failing component runs again", points=3, answers=("journal",))
def component_runs(case: Case) -> None:
    state = State(case)
    state.component_ready("kube-controller-manager")


@check("The Deployment is available", points=2, answers=("journal",))
def available(case: Case) -> None:
    state = State(case)
    state.available(replicas=case.own["replicas"])
