"""Fix one node whose container runtime is down, and one without a CNI configuration."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Two nodes are out of service"
DOMAINS = {"cka": "troubleshooting"}
LESSONS = ("kubeadm", "node-failure")
TASK = """
The nodes `{node}` and `{node2}` are NotReady, for different reasons. You can log in to them with `ssh`.

- Make `{node}` Ready.
- Make `{node2}` Ready.
"""
SOLUTION = """
kubectl describe node {node} {node2} | grep -w Ready
ssh {node} systemctl is-active kubelet containerd
ssh {node} systemctl enable --now containerd
ssh {node2} ls /etc/cni/net.d
ssh {node2} mv /etc/cni/net.d/10-kindnet.conflist.bak /etc/cni/net.d/10-kindnet.conflist
"""
EXPLANATION = """
Start with the message of each node's `Ready` condition. On `{node}`, containerd was stopped, and the kubelet cannot
work without its container runtime. On `{node2}`, the CNI configuration was renamed, and the runtime ignores files that
end in `.bak`. Restarting that node's kindnet Pod also writes the file again.
"""


def own(random: Random) -> Own:
    first, second = random.sample(("worker-1", "worker-2"), 2)
    return values(random, node=first, node2=second)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own, workers=2)
    setup.sh("systemctl stop containerd", "{node}")
    setup.sh("cd /etc/cni/net.d && mv 10-kindnet.conflist 10-kindnet.conflist.bak", "{node2}")
    return setup.done("1m")


@check("The node `{node}` is Ready", points=2, answers=("journal",))
def first(case: Case) -> None:
    state = State(case)
    state.node_ready("{node}")


@check("The node `{node2}` is Ready", points=3, answers=("journal",))
def second(case: Case) -> None:
    state = State(case)
    state.node_ready("{node2}")
