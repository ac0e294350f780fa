"""The challenge of lesson 14: a network plugin that does what this shop needs."""

from k8slab.course import check, observe


def reaches(lab, name):
    """Whether the Pods of a Deployment get an answer from the safe."""
    return lab.kubectl(f"exec deploy/{name} -- curl -sS -m 3 http://safe", echo=False).exit_code == 0


def running(case):
    """The lab as the learner left it, once its Pods run."""
    lab = case.replay()
    lab.run("1m")
    idle = [name for name in ("safe", "till", "stranger") if not observe.deployed(lab, name)]
    case.expect(not idle, f"no Pod is ready of {', '.join(idle)}")
    return lab


@check(
    "The machines are Ready, and the till reaches the safe",
    answers=("journal",),
    hint="kubectl describe node worker-1: what does the condition Ready say?\n"
    "`cni plugin not initialized`: there is no network plugin yet. Apply one of the two from the table.\n"
    "lab.apply(plugin_manifest('routes')), then lab.run('1m').",
)
def joined(case):
    case.expect(reaches(running(case), "till"), "the till gets no answer from http://safe")


@check(
    "A stranger does not reach the safe",
    answers=("journal",),
    hint="kubectl describe networkpolicy: it is right. Who would have to enforce it?\n"
    "The network plugin does, and not every one. Look at the table again.\n"
    "Begin with a new lab = lesson.lab(), and take kindnet: plugin_manifest('routes').",
)
def enforced(case):
    case.expect(not reaches(running(case), "stranger"), "the stranger got an answer, in spite of the NetworkPolicy")
