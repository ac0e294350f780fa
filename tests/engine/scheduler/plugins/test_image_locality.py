"""ImageLocality against vectors of upstream's unit tests, and on nodes."""

from __future__ import annotations

import pytest

from k8slab.engine.scheduler.plugins.image_locality import MEGABYTE, scaled
from tests.engine.scheduler.objects import Lab, node_dict, pod_dict


@pytest.mark.parametrize(
    ("sizes", "containers", "score"),
    [
        ([(250, 1, 2)], 2, 5),
        ([(40, 1, 2)], 2, 0),
        ([(40, 1, 2), (300, 1, 2)], 2, 7),
        ([(4000, 1, 2)], 2, 100),
        ([(4000, 1, 3)], 2, 66),
        ([(600, 2, 3), (900, 2, 3)], 3, 32),
        ([(600, 2, 3), (900, 2, 3), (300, 1, 3)], 3, 36),
    ],
)
def test_image_locality(sizes, containers, score):
    assert scaled(sum(int(size * MEGABYTE * (n / of)) for size, n, of in sizes), containers) == score


def test_a_node_that_has_a_big_image_wins():
    """500 MiB on one of two nodes count half: (250 - 23) of (1000 - 23)."""
    image = {"names": ["app:1"], "sizeBytes": 500 * MEGABYTE}
    lab = Lab(node_dict("a"), node_dict("b", images=[image]))
    lab.create(pod_dict("p"))
    lab.run()
    explanation = lab.scheduler.explain("default", "p")
    assert [explanation.of(name).scores["ImageLocality"].raw for name in ("a", "b")] == [0, 23]
    assert lab.node_of("p") == "b"
