"""Hidden checks of the exercise "It never gets up": other machines, quicker and slower."""

from k8slab.course import check, observe
from k8slab.kubelet.program import Program


def started(case, ready_after, hangs_after=None):
    """A lab on which the manifest was applied; its program starts this slowly, and may hang later."""
    stock = Program(ready_after=ready_after, ports=(80,), unhealthy_after=hangs_after)
    return case.applied(programs={"stock:1.0": stock}, workers=1)


@check(
    "It comes up without a restart, on good days and bad",
    points=2,
    answers=("manifest",),
    hint="A startupProbe has patience for periodSeconds times failureThreshold; that must be more than two minutes.",
)
def comes_up(case):
    for ready_after in ("40s", "118s"):
        lab = started(case, ready_after)
        lab.run("160s")
        pod = case.only(observe.pods(lab))
        case.expect(observe.restarts(pod) == 0, f"needing {ready_after} it was restarted {observe.restarts(pod)} times")
        case.expect(observe.is_ready(pod), f"needing {ready_after} to start, it is not ready after 160 s")


@check(
    "It is restarted within a minute when it hangs",
    points=2,
    answers=("manifest",),
    hint="Without a liveness probe nobody notices that it hangs; with a long delay it is noticed late.",
)
def restarted(case):
    lab = started(case, "55s", hangs_after="170s")
    lab.run("160s")
    case.expect(observe.restarts(case.only(observe.pods(lab))) == 0, "it does not even start in peace")
    lab.run("75s")
    case.expect(observe.restarts(case.only(observe.pods(lab))), "a minute after it hung nobody had restarted it")


@check(
    "It gets no customers before it is up",
    answers=("manifest",),
    hint="A container without a startup or readiness probe counts as ready at once.",
)
def patient(case):
    lab = started(case, "110s")
    lab.run("60s")
    case.expect(
        not observe.is_ready(case.only(observe.pods(lab))),
        "it counts as ready a minute after its start, and needs 110 s",
    )
    case.expect(observe.restarts(case.only(observe.pods(lab))) == 0, "it is killed before it is up")
