"""Find a stopped etcd member, and bring it back."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "One control plane node of three"
DOMAINS = {"cka": "architecture"}
LESSONS = ("high-availability", "etcd", "control-plane")
TASK = """
This cluster has three control plane nodes, each with an etcd member. One member is down.

- Write the name of its node to `/root/member.txt` on `control-plane-1`.
- Bring that member back. Its data is intact.
"""
SOLUTION = """
kubectl get nodes -o wide
cd /etc/kubernetes/pki/etcd
etcdctl --cacert=ca.crt --cert=server.crt --key=server.key endpoint health --cluster
echo {node} > /root/member.txt
ssh {node} ls /etc/kubernetes /etc/kubernetes/manifests
ssh {node} mv /etc/kubernetes/etcd.yaml /etc/kubernetes/manifests/
"""
EXPLANATION = """
Two of three members are a quorum, so the cluster kept working. `kubectl get pods` still showed the member as running,
because its node had lost its API server and could not report anything. On `{node}`, `etcd.yaml` had been moved out of
the static Pod directory. With its data directory intact, the member rejoins and catches up by itself.
"""
HEALTH = """
cd /etc/kubernetes/pki/etcd
etcdctl --cacert=ca.crt --cert=server.crt --key=server.key endpoint health --cluster
"""


def own(random: Random) -> Own:
    return values(random, node=f"control-plane-{random.randint(2, 3)}")


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own, control_planes=3)
    setup.sh("mv /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/", "{node}")
    return setup.done("90s")


@check("The node of the failed member", points=1, answers=("journal",))
def named(case: Case) -> None:
    state = State(case)
    state.answer("/root/member.txt", "{node}", "node/{node}")


@check("The member runs again", points=3, answers=("journal",))
def back(case: Case) -> None:
    state = State(case)
    state.expect(state.eventually(lambda: state.sh(HEALTH).exit_code == 0), "not all etcd members are healthy")
    members = state.sh(HEALTH.replace("endpoint health --cluster", "member list")).stdout
    state.expect(case.own["node"] in members, "the member on `{node}` was removed from the etcd cluster")
