"""NodeResourcesFit: formulas against vectors of upstream's unit tests, and room that comes and goes."""

from __future__ import annotations

import pytest

from k8slab.engine.scheduler.plugins.resource_allocation import (
    BrokenLinear,
    least_allocated,
    most_allocated,
    requested_to_capacity,
)
from k8slab.kube.client.client import STRATEGIC_PATCH
from tests.engine.scheduler.objects import Lab, node_dict, pod_dict


@pytest.mark.parametrize(
    ("requested", "capacity", "score"),
    [
        ((3000, 5000), (4000, 10000), 37),
        ((3000, 5000), (6000, 10000), 50),
        ((6000, 0), (10000, 20000), 70),
        ((6000, 5000), (10000, 20000), 57),
        ((6000, 10000), (10000, 20000), 45),
        ((6000, 10000), (4000, 10000), 0),
    ],
)
def test_least_allocated(requested, capacity, score):
    assert least_allocated([(r, c, 1, 0) for r, c in zip(requested, capacity, strict=True)]) == score


def test_most_allocated_caps_what_is_over_committed():
    assert most_allocated([(6000, 10000, 1, 0), (5000, 20000, 1, 0)]) == 42
    assert most_allocated([(6000, 4000, 1, 0), (5000, 10000, 1, 0)]) == 75


def test_requested_to_capacity_leaves_out_what_scores_nothing():
    shape = BrokenLinear([(0, 0), (100, 100)])
    assert requested_to_capacity([(0, 100, 1, 0), (50, 100, 3, 0)], shape) == 50
    falling = BrokenLinear([(0, 100), (70, 50), (100, 0)])
    assert [falling.at(x) for x in (0, 35, 70, 85, 100)] == [100, 75, 50, 25, 0]


def test_room_of_a_shrinking_pod_is_free_once_its_node_has_taken_it_back():
    lab = Lab(node_dict("a", cpu="4"))
    lab.create(pod_dict("big", "3"))
    lab.run()
    held = {"name": "c", "image": "app:1", "imageID": "", "ready": True, "restartCount": 0}
    has = [{**held, "allocatedResources": {"cpu": "3"}, "resources": {"requests": {"cpu": "3"}}}]
    lab.client.patch("pods", "big", {"status": {"containerStatuses": has}}, "default", "status")
    lab.create(pod_dict("waiting", "2"))
    smaller = {"spec": {"containers": [{"name": "c", "resources": {"requests": {"cpu": "1"}}}]}}
    lab.client.patch("pods", "big", smaller, "default", "resize", STRATEGIC_PATCH)
    lab.seconds(15)
    assert lab.node_of("waiting") == ""
    has = [{**held, "allocatedResources": {"cpu": "1"}, "resources": {"requests": {"cpu": "1"}}}]
    lab.client.patch("pods", "big", {"status": {"containerStatuses": has}}, "default", "status")
    lab.seconds(2)
    assert lab.node_of("waiting") == "a"
