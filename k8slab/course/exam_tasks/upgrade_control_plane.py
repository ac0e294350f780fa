"""Upgrade the control plane node to a patch release with kubeadm."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import CONTROL_PLANE, Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Upgrade the control plane"
DOMAINS = {"cka": "architecture"}
LESSONS = ("kubeadm",)
TASK = """
Upgrade the node `control-plane-1` to Kubernetes {version} with kubeadm. You need not upgrade the worker.

- The control plane components must run {version}.
- The node's kubelet must run {version}, and the node must be schedulable when you finish.
- The package `kubectl` must have the same version.

It is good practice to drain the node before you upgrade its kubelet, but that step is not graded.
"""
SOLUTION = """
apt-mark unhold kubeadm kubelet kubectl
apt-get update
apt-get install -y kubeadm='{version}-*'
kubeadm upgrade apply -y v{version}
kubectl drain control-plane-1 --ignore-daemonsets
apt-get install -y kubelet='{version}-*' kubectl='{version}-*'
apt-mark hold kubeadm kubelet kubectl
systemctl daemon-reload
systemctl restart kubelet
kubectl uncordon control-plane-1
"""
EXPLANATION = """
Upgrade the `kubeadm` package first, because `kubeadm upgrade apply` cannot install a version newer than itself. That
command replaces the static Pods, but not the kubelet. `kubectl get nodes` shows the kubelet's version, which changes
only when you upgrade its package and restart it.
"""


def own(random: Random) -> Own:
    return values(random, version=f"1.36.{2 + random.randint(1, 3)}")


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own, kubernetes="1.36")
    return setup.done("1s")


@check("The control plane components are upgraded", points=3, answers=("journal",))
def components(case: Case) -> None:
    state = State(case)
    for name in ("kube-apiserver", "kube-controller-manager", "kube-scheduler"):
        state.component_ready(name)
        pod = state.get("Pod", f"{name}-{CONTROL_PLANE}", "kube-system")
        state.image(pod.spec.containers[0], f"registry.k8s.io/{name}:v{{version}}")
    recorded = repr(state.get("ConfigMap", "kubeadm-config", "kube-system").data)
    state.expect(state.fill("v{version}") in recorded, "`kubeadm upgrade apply` did not complete the upgrade")


@check("The kubelet is upgraded, and the node is schedulable", points=2, answers=("journal",))
def kubelet(case: Case) -> None:
    state = State(case)
    node = state.get("Node", CONTROL_PLANE, None)
    state.equal("kubeletVersion", node.status.nodeInfo.kubeletVersion, "v{version}")
    state.node_ready(CONTROL_PLANE)
    state.expect(not node.spec.unschedulable, "the node is still cordoned")


@check("kubectl is upgraded", points=1, answers=("journal",))
def kubectl(case: Case) -> None:
    state = State(case)
    state.expect(case.own["version"] in state.sh("dpkg -l kubectl").stdout, "the package `kubectl` is not {version}")
