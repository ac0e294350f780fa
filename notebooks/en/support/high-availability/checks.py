"""The challenge: fail as many control plane nodes as the cluster tolerates."""

from k8slab.course import check

RECOVER = "To restore the power of a node, select it on the board and press Power on."


@check("As many control plane nodes as possible are off, including the first leader", answers=("journal",))
def as_many_as_possible(case):
    members = case.replay().etcd.members
    case.expect(len(members) == 5, "this is not the cluster with five members", hint="Run the cell that creates it.")
    off = [member.name for member in members if member.role == "down"]
    case.expect(
        "control-plane-1" in off,
        "control-plane-1, the first leader, is still running",
        hint="Select control-plane-1 on the board, and press Power off.",
    )
    case.expect(len(off) >= 2, "the cluster tolerates another failure", hint="What is the quorum of five members?")
    case.expect(len(off) == 2, f"{len(off)} of 5 members are off, which is too many", hint=RECOVER)


@check("The cluster still accepts writes", answers=("journal",), hint=f"Writes need a quorum. {RECOVER}")
def can_write(case):
    lab = case.replay()
    lab.run("10s")
    answer = lab.kubectl("create configmap proof", echo=False)
    case.expect(answer.exit_code == 0, f"kubectl reports: {answer.stderr.strip()}")
