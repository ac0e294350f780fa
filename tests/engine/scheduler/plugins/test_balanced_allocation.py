"""NodeResourcesBalancedAllocation against vectors of upstream's unit tests."""

from __future__ import annotations

import pytest

from k8slab.engine.scheduler.plugins.resource_allocation import balance


@pytest.mark.parametrize(
    ("before", "after", "capacity", "score"),
    [
        ((0, 0), (3000, 5000), (4000, 10000), 68),
        ((0, 0), (3000, 5000), (6000, 10000), 75),
        ((3000, 0), (6000, 5000), (10000, 20000), 73),
        ((3000, 5000), (6000, 10000), (10000, 20000), 74),
        ((3000, 5000), (6000, 10000), (10000, 50000), 70),
        ((3000, 0), (3000, 5000), (3000, 5000), 100),
        ((0, 0), (0, 5000), (3000, 5000), 50),
        ((3000, 0), (6000, 0), (6000, 10000), 62),
        ((3000, 5000), (6000, 5000), (6000, 10000), 62),
        ((3000, 5000, 3), (3000, 5000, 4), (3500, 40000, 8), 75),
        ((0, 0), (3000, 5000), (3500, 40000), 56),
    ],
)
def test_balanced_allocation_scores_the_change(before, after, capacity, score):
    def fractions(used):
        return [min(u / c, 1.0) for u, c in zip(used, capacity, strict=True)]

    assert 50 + (50 + balance(fractions(after)) - balance(fractions(before))) // 2 == score
