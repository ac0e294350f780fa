"""Prepare a machine, and join it to the cluster."""

import re
from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "Add a worker"
DOMAINS = {"cka": "architecture"}
LESSONS = ("kubeadm",)
TASK = """
The machine `{node}` has a container runtime, kubeadm and the kubelet, but is not part of the cluster. You can log in
with `ssh {node}`.

- Enable IPv4 forwarding on it, now and in a file in `/etc/sysctl.d/`.
- Join it to the cluster as a worker, so that it is Ready.
- Give the node the label `pool={ns}`.
"""
SOLUTION = """
ssh {node} 'echo net.ipv4.ip_forward = 1 > /etc/sysctl.d/k8s.conf; sysctl --system'
ssh {node} "$(kubeadm token create --print-join-command)"
sleep 10
kubectl label node {node} pool={ns}
"""
EXPLANATION = """
kubeadm's preflight checks require `net.ipv4.ip_forward = 1`, and `sysctl --system` loads the files in `/etc/sysctl.d/`.
`kubeadm token create --print-join-command` on the control plane prints the complete command, with a bootstrap token and
the hash of the cluster's certificate authority.
"""


def own(random: Random) -> Own:
    return values(random, node=f"worker-{random.randint(1, 2)}")


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own, workers=2)
    setup.sh("kubeadm reset -f; rm /etc/sysctl.d/k8s.conf; sysctl -w net.ipv4.ip_forward=0", "{node}")
    setup.kubectl("delete node {node}")
    return setup.done("10s")


@check("IPv4 forwarding is enabled permanently", points=1, answers=("journal",))
def forwarding(case: Case) -> None:
    state = State(case)
    state.equal("net.ipv4.ip_forward", state.sh("sysctl -n net.ipv4.ip_forward", "{node}").stdout.strip(), "1")
    settings = state.sh("cat /etc/sysctl.d/*.conf", "{node}").stdout
    is_stored = re.search(r"^\s*net[./]ipv4[./]ip_forward\s*=\s*1\s*$", settings, re.MULTILINE)
    state.expect(is_stored, "no `.conf` file in `/etc/sysctl.d/` enables forwarding")
    # A booting machine starts with forwarding off, and a later file can override an earlier one.
    state.sh("sysctl -w net.ipv4.ip_forward=0; sysctl --system", "{node}")
    is_on = state.sh("sysctl -n net.ipv4.ip_forward", "{node}").stdout.strip() == "1"
    state.expect(is_on, "IP forwarding would be off after a reboot")


@check("The node is Ready", points=3, answers=("journal",))
def joined(case: Case) -> None:
    state = State(case)
    state.node_ready()


@check("The node has the label", points=1, answers=("journal",))
def label(case: Case) -> None:
    state = State(case)
    state.equal("pool", field(state.get("Node", "{node}", None), "metadata.labels.pool"), "{ns}")
