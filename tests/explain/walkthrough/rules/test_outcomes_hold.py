"""An outcome is a prediction, so a fork of a generated sequence runs on to check it."""

import pytest

from k8slab.explain.walkthrough import walkthrough
from k8slab.explain.walkthrough.model import Outcome
from tests.explain.walkthrough.rules.sequences import Sequence
from tests.tiers import thorough_except

#: This outlasts the default tolerations of a Pod and the autoscaler's stabilization window.
LATER = "7m"
#: The seeds whose outcome is known to be wrong, with what it does not foresee.
KNOWN = {
    73: "an autoscaler that the last command did not concern acts later",
    96: "the cause of a refusal is gone, and the controller has not retried yet",
}


def false_outcome(lab, since=None, change=lambda outcome: outcome):
    """Return how the lab's own future contradicts the outcome of a walkthrough, or ""."""
    with lab.lock:
        outcome, now = change(walkthrough(lab.cluster, since).outcome), lab.cluster.clock.now
    if outcome is None or outcome.state == "waiting" or outcome.text.startswith(("Refused.", "Finished for now.")):
        return ""
    fork = lab.fork()
    fork.run(LATER)
    with fork.lock:
        later = walkthrough(fork.cluster, since)
    steps = [one for group in later.groups for one in group if one.time > now]
    if outcome.state == "finished" and steps:
        return f"{outcome} But then: {steps[0].actor} {steps[0].what} {steps[0].subject}"
    if outcome.state == "stuck" and later.outcome.text.startswith("Finished: "):
        return f"{outcome} But then: {later.outcome}"
    return ""


@pytest.mark.parametrize("seed", thorough_except(range(2), range(100)))
def test_the_future_agrees_with_the_outcome(seed, request):
    if seed in KNOWN:
        request.applymarker(pytest.mark.xfail(reason=KNOWN[seed], strict=True))
    sequence = Sequence(seed)
    for _ in sequence.play():
        problem = false_outcome(sequence.lab)
        assert not problem, "\n".join([*sequence.steps, problem])


@pytest.mark.parametrize("state", ["finished", "stuck"])
def test_a_false_outcome_is_noticed(state):
    sequence = Sequence(0)
    sequence.kubectl("run web --image=nginx")
    assert "But then" in false_outcome(sequence.lab, change=lambda _outcome: Outcome(state, "Wrong."))
