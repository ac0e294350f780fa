"""The challenge of lesson 17: as many masters die as the cluster bears."""

from k8slab.course import check

HINT = (
    "How many of five are a majority? All others may die.\n"
    "lab.etcd shows who leads; lab.etcd.leader is its name, and lab.fail_node(...) cuts its power.\n"
    "lab.fail_node(lab.etcd.leader), lab.run('10s'), and one more."
)


@check("Two of five masters are off, the first leader among them", answers=("journal",), hint=HINT)
def as_many_as_possible(case):
    lab = case.replay()
    off = [each.name for each in lab.etcd.members if each.role == "down"]
    case.expect("control-plane-1" in off, "control-plane-1 led etcd at the beginning, and is still there")
    case.expect(len(off) >= 2, f"{len(off)} of 5 masters is off: the cluster bears one more")
    case.expect(len(off) == 2, f"{len(off)} of 5 masters are off: that is too much")


@check("The cluster can still write", answers=("journal",), hint="Without a majority nothing is written: count.")
def can_write(case):
    lab = case.replay()
    lab.run("10s")
    answer = lab.kubectl("create configmap proof", echo=False)
    case.expect(answer.exit_code == 0, f"kubectl says: {answer.stderr.strip()}")
