"""The search for the worst moment of a change."""

import pytest

from k8slab.course import observe


@pytest.mark.parametrize("period", [5, 20, 33])
def test_a_limit_is_rejected_at_every_phase_exactly_if_the_worst_moment_exceeds_it(period):
    worst = 40 + period - 1
    for phase in range(period):

        def delay_after(wait, phase=phase):
            return 40 + (phase - wait) % period

        assert observe.longest_delay(delay_after, period, worst - 1) == worst
        assert observe.longest_delay(delay_after, period, worst) <= worst


def test_a_delay_far_from_the_limit_costs_one_trial():
    waits = []
    assert observe.longest_delay(lambda wait: waits.append(wait) or 15, period=5, limit=60) == 15
    assert waits == [0]
