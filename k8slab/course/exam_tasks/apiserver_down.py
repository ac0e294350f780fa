"""Fix an API server that cannot reach etcd."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import BACKOFF, State
from k8slab.notebook.lab import Lab

TITLE = "kubectl stopped working"
DOMAINS = {"cka": "troubleshooting"}
LESSONS = ("control-plane",)
TASK = """
Since a colleague edited files on `control-plane-1`, every `kubectl` command fails.

- Fix the control plane without losing the cluster's data.
- Then scale the Deployment `{app}` in the namespace `{ns}` to {replicas} replicas.
"""
SOLUTION = """
crictl ps -a --name kube-apiserver
crictl logs $(crictl ps -a -q --name kube-apiserver | head -n 1) 2>&1 | tail -n 3
grep etcd /etc/kubernetes/manifests/kube-apiserver.yaml
sed -i 's|{wrong}|{right}|' /etc/kubernetes/manifests/kube-apiserver.yaml
until kubectl get nodes; do sleep 10; done
kubectl -n {ns} scale deployment {app} --replicas={replicas}
"""
EXPLANATION = """
Without an API server, use `crictl ps -a` and `crictl logs` to see why its container exits. Its static Pod manifest had
`{wrong}` in place of `{right}`, so it could not connect to etcd. The kubelet restarts the Pod when the file changes.
"""
FAULTS = (
    ("127.0.0.1:2379", "127.0.0.1:2397"),
    ("pki/apiserver-etcd-client.crt", "pki/etcd/apiserver-client.crt"),
    ("pki/etcd/ca.crt", "pki/etcd-ca.crt"),
)


def own(random: Random) -> Own:
    right, wrong = random.choice(FAULTS)
    return values(random, right=right, wrong=wrong)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment()
    setup.lab.run("10s")
    setup.sh("sed -i 's|{right}|{wrong}|' /etc/kubernetes/manifests/kube-apiserver.yaml")
    return setup.done("1m")


@check("The API server works, and has its data", points=4, answers=("journal",))
def answers(case: Case) -> None:
    state = State(case)
    state.component_ready("kube-apiserver")
    state.not_replaced("Namespace", "{ns}")
    state.get("Deployment")


@check("The Deployment is scaled", points=1, answers=("journal",))
def scaled(case: Case) -> None:
    state = State(case)
    state.component_ready("kube-apiserver")
    state.available(replicas=case.own["replicas"], wait=BACKOFF)
