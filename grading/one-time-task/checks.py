"""Hidden checks of the exercise "Once, and done"."""

from k8slab.course import check, observe
from k8slab.kubelet.program import Program


def ran(case, exit_code, time, **setup):
    """The Pods that the manifest led to, and how often the program was started."""
    report = Program(runs_for="25s", ports=(), exit_code=exit_code)
    lab = case.applied(programs={"report:1.0": report}, **setup)
    lab.run(time)
    pods = [pod for pod in lab.list("pods", namespace="default") if "report:1.0" in pod.spec.containers[0].image]
    return pods, sum(1 + observe.restarts(pod) for pod in pods)


@check(
    "It runs once, to its end",
    points=3,
    answers=("manifest",),
    hint="A Pod's restartPolicy is Always unless you say otherwise. For work with an end there is the kind Job.",
)
def once(case):
    pods, starts = ran(case, 0, "10m", workers=2)
    case.expect(pods, "ten minutes later there is no Pod that ran report:1.0")
    case.expect(starts == 1, f"within ten minutes it was started {starts} times")
    case.expect(pods[0].status.phase == "Succeeded", f"its Pod is {pods[0].status.phase}, not Succeeded")


@check(
    "It is tried again when it fails",
    points=2,
    answers=("manifest",),
    hint="A bare Pod with restartPolicy: Never is tried once. A Job makes another.",
)
def again(case):
    pods, starts = ran(case, 1, "3m", workers=1)
    case.expect(pods, "there is no Pod that ran report:1.0")
    case.expect(starts > 1, "it failed, and three minutes later nobody had tried again")
    # Who starts over after success as well has not understood the failure either.
    _, after_success = ran(case, 0, "2m", workers=1)
    case.expect(after_success == 1, "it is started again whether it failed or not")
