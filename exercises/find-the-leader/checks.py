"""Public checks of this exercise. You can run them as often as you like."""

import re

from k8slab.course import check


def as_received(case):
    """Return the lab as the learner received it, so that later experiments do not change the right answers."""
    case.expect(case.journal, "there is no `lab`: run the first code cell")
    case.seed = case.journal.entries[0].data["seed"]
    lab = case.prepared()
    # A picture of eight hours of history is slow to draw, and does not explain a wrong answer.
    case.labs.clear()
    return lab


def node_in(case, lab, answer):
    """Return the running control plane node that an answer names. It may be part of a Pod's name or a Lease holder."""
    text = case.answer(answer, str)
    roles = {member.name: member.role for member in lab.etcd.members}
    names = set(re.findall(r"control-plane-\d[a-z\d]*", text.lower()))
    hint = "`kubectl get nodes` lists the names."
    case.expect(len(names) == 1 and names <= set(roles), f"`{text}` is not the name of a control plane node", hint)
    (name,) = names
    case.expect(roles[name] != "down", f"`{name}` is the node that is down", "Another node has taken over from it.")
    return name


@check(
    "`etcd` names the node of the etcd leader",
    task=1,
    answers=("etcd", "journal"),
    hint="Look at the ROLE column of `lab.etcd`, or at IS LEADER in the output of `etcdctl`.",
)
def leads(case):
    lab = as_received(case)
    name = node_in(case, lab, "etcd")
    case.expect(name == lab.etcd.leader, f"the etcd member on `{name}` is a follower")


@check(
    "`scheduler` names the node of the active scheduler",
    task=2,
    answers=("scheduler", "journal"),
    hint="The schedulers hold their own election, independently of etcd. The winner holds the Lease `kube-scheduler`.\n"
    "In `kubectl -n kube-system get leases`, the HOLDER starts with the name of its node.",
)
def places(case):
    lab = as_received(case)
    name = node_in(case, lab, "scheduler")
    holder = lab.get("lease/kube-scheduler", namespace="kube-system").spec.holderIdentity
    case.expect(holder.startswith(f"{name}_"), f"the scheduler on `{name}` is on standby")


@check(
    "`may_die` is the number of additional failures that the cluster tolerates",
    task=3,
    answers=("may_die",),
    hint="A quorum is a majority of all five members, including the one that is already down.\n"
    "The quorum is three, and four members are running.",
)
def spare(case):
    count = str(case.answer("may_die")).strip()
    case.expect(count in list("01234"), "`may_die` must be a whole number from 0 to 4")
    left = 4 - int(count)
    case.expect(left >= 3, f"that leaves {left} of 5 members, which is not a quorum")
    case.expect(left == 3, "the cluster tolerates more failures than that")
