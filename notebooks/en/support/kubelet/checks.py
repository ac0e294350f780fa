"""The challenge: probes for an application that starts slowly and may hang."""

from k8slab import Program
from k8slab.course import check, observe


def started(case, hangs_after=None):
    """Return a lab on which the Deployment has had three minutes to start, and its Pod."""
    stock = Program(ready_after="90s", ports=(80,), unhealthy_after=hangs_after)
    lab = case.applied(programs={"stock:1.0": stock}, workers=2)
    lab.run("3m")
    return lab, case.only(observe.pods(lab))


@check(
    "The application starts without a restart",
    answers=("manifest",),
    hint="Add a `startupProbe` for port 80. `periodSeconds` times `failureThreshold` must exceed 90 seconds.",
)
def comes_up(case):
    _, pod = started(case)
    case.expect(observe.restarts(pod) == 0, "it was restarted before it had finished starting")
    case.expect(pod.status.containerStatuses[0].ready, "it is not ready after three minutes")


@check(
    "It is restarted within a minute of hanging",
    answers=("manifest",),
    hint="Add a `livenessProbe` for port 80. `periodSeconds` times `failureThreshold` must be under 60 seconds.",
)
def restarted(case):
    _, pod = started(case)
    case.expect(
        observe.restarts(pod) == 0, "it was restarted before it hung", hint="Get the startup probe right first."
    )
    observe.expect_restart_after_hang(case, lambda age: started(case, age)[0], "stock:1.0", 120)
