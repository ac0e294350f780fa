"""The public checks of this exercise: what you can try as often as you like."""

from k8slab.course import check, observe
from k8slab.kubelet.program import Program


def ran(case, exit_code, time):
    """The Pods that the manifest led to, and how often the program was started."""
    report = Program(runs_for="20s", ports=(), exit_code=exit_code)
    lab = case.applied(programs={"report:1.0": report}, workers=1)
    lab.run(time)
    pods = lab.list("pods", namespace="default")
    return pods, sum(1 + observe.restarts(pod) for pod in pods)


@check(
    "It runs once, to its end",
    answers=("manifest",),
    hint="kubectl get pods: what do STATUS and RESTARTS say a few minutes later?\n"
    "A Pod restarts what has ended, unless its restartPolicy forbids it. For work with an end there is the kind Job.\n"
    "kubectl create job report --image=report:1.0 --dry-run=client -o yaml prints the manifest.",
)
def once(case):
    pods, starts = ran(case, 0, "4m")
    case.expect(pods, "four minutes later there is no Pod")
    case.expect(starts == 1, f"within four minutes it was started {starts} times")
    case.expect(pods[0].status.phase == "Succeeded", f"its Pod is {pods[0].status.phase}, not Succeeded")


@check(
    "It is tried again when it fails",
    answers=("manifest",),
    hint="Whose work is it to try again? Look at kubectl describe job, or at the Pod's restartPolicy.\n"
    "A bare Pod with restartPolicy: Never is tried once. A Job makes a new Pod.\n"
    "kubectl create job report --image=report:1.0 --dry-run=client -o yaml prints the manifest.",
)
def again(case):
    _, starts = ran(case, 1, "3m")
    case.expect(starts > 1, "it failed, and three minutes later nobody had tried again")
