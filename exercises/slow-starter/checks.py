"""The public checks of this exercise: what you can try as often as you like."""

from k8slab.course import check, observe
from k8slab.kubelet.program import Program


def started(case, ready_after, hangs_after=None):
    """A lab on which the manifest was applied; its program starts this slowly, and may hang later."""
    stock = Program(ready_after=ready_after, ports=(80,), unhealthy_after=hangs_after)
    return case.applied(programs={"stock:1.0": stock}, workers=1)


@check(
    "It comes up without a restart, also on a bad day",
    answers=("manifest",),
    hint="kubectl describe pod: who kills it, and why?\n"
    "The liveness probe asks before there is anybody to answer. A startupProbe makes it wait.\n"
    "startupProbe: {httpGet: {port: 80, path: /}, periodSeconds: 5, failureThreshold: 36}, beside the livenessProbe.",
)
def comes_up(case):
    lab = started(case, "115s")
    lab.run("150s")
    pod = case.only(observe.pods(lab))
    case.expect(observe.restarts(pod) == 0, f"it was restarted {observe.restarts(pod)} times")
    case.expect(observe.is_ready(pod), "after two and a half minutes it is not ready")


@check(
    "It is restarted within a minute when it hangs",
    answers=("manifest",),
    hint="Which probe leads to a restart once the program runs?\n"
    "The liveness probe: it must stay. periodSeconds times failureThreshold is how long it takes.\n"
    "livenessProbe: {httpGet: {port: 80, path: /}, periodSeconds: 5}, as it was.",
)
def restarted(case):
    lab = started(case, "50s", hangs_after="150s")
    lab.run("140s")
    case.expect(observe.restarts(case.only(observe.pods(lab))) == 0, "it does not even start in peace")
    lab.run("75s")
    case.expect(observe.restarts(case.only(observe.pods(lab))), "a minute after it hung nobody had restarted it")


@check(
    "It gets no customers before it is up",
    answers=("manifest",),
    hint="kubectl get pods while it starts: what does the column READY say?\n"
    "Without a startupProbe or a readinessProbe a container counts as ready at once.\n"
    "A startupProbe holds customers back, too, until it has succeeded.",
)
def patient(case):
    lab = started(case, "115s")
    lab.run("45s")
    case.expect(
        not observe.is_ready(case.only(observe.pods(lab))), "it counts as ready 45 s after its start, and needs 115"
    )
