"""The challenge of lesson 10: a slow starter that may hang."""

from k8slab.course import check, observe
from k8slab.kubelet.program import Program


def started(case, hangs_after=None):
    """A lab on which the Deployment has had three minutes to start, and its Pod; its program may hang later."""
    stock = Program(ready_after="90s", ports=(80,), unhealthy_after=hangs_after)
    lab = case.applied(programs={"stock:1.0": stock}, workers=2)
    lab.run("3m")
    return lab, case.only(observe.pods(lab))


@check(
    "It comes up without a restart",
    answers=("manifest",),
    hint="Which probe gives a program time to start? The table under Explain names it.\n"
    "Its patience is periodSeconds times failureThreshold: that must be more than 90 seconds.\n"
    "startupProbe: {httpGet: {port: 80, path: /}, periodSeconds: 5, failureThreshold: 30}",
)
def comes_up(case):
    _, pod = started(case)
    case.expect(observe.restarts(pod) == 0, f"it was restarted {observe.restarts(pod)} times within 3 minutes")
    case.expect(pod.status.containerStatuses[0].ready, "after 3 minutes it is not ready")


@check(
    "It is restarted when it hangs",
    answers=("manifest",),
    hint="Which probe leads to a restart once the program runs?\n"
    "livenessProbe: {httpGet: {port: 80, path: /}, periodSeconds: 10}, beside the startupProbe.",
)
def restarted(case):
    lab, pod = started(case, hangs_after="200s")
    case.expect(observe.restarts(pod) == 0, "it does not even start in peace")
    lab.run("80s")
    case.expect(
        observe.restarts(lab.get(f"pod/{pod.metadata.name}")) == 1, "a minute after it hung nobody had restarted it"
    )
