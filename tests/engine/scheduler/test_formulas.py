"""Arithmetic that plugins share, and what Pods request."""

from __future__ import annotations

import pytest

from k8slab.engine.scheduler.cycle import nodes_to_find
from k8slab.engine.scheduler.framework import default_normalize
from k8slab.engine.scheduler.podinfo import nonzero_requests, requests_of
from k8slab.kube.api.resources import pod_requests
from tests.engine.scheduler.objects import pod


@pytest.mark.parametrize(
    ("nodes", "percentage", "count"),
    [(10, 0, 10), (1000, 0, 420), (1000, 40, 400), (6000, 0, 300), (6000, 40, 2400), (100, 0, 100), (15000, 0, 750)],
)
def test_how_many_nodes_are_enough(nodes, percentage, count):
    assert nodes_to_find(nodes, percentage) == count


def test_default_normalize_truncates_and_reverses():
    assert default_normalize([1, 2, 3]) == [33, 66, 100]
    assert default_normalize([1, 2, 3], reverse=True) == [67, 34, 0]
    assert default_normalize([0, 0], reverse=True) == [100, 100]
    assert default_normalize([0, 0]) == [0, 0]


def test_requests_of_init_containers_sidecars_and_overhead():
    def container(name, cpu, **more):
        return {"name": name, "image": "x", "resources": {"requests": {"cpu": cpu}}, **more}

    spec = {
        "initContainers": [
            container("first", "500m"),
            container("side", "100m", restartPolicy="Always"),
            container("second", "900m"),
        ],
        "overhead": {"cpu": "10m"},
    }
    made = pod("p", "200m", **spec)
    assert requests_of(made) == {"cpu": 1010}
    assert nonzero_requests(made, requests_of(made)) == (1010, 4 * 200 * 2**20 - 200 * 2**20 - 200 * 2**20)


def test_pod_level_requests_replace_the_sum():
    made = pod("p", "200m", "1Gi", resources={"requests": {"cpu": "2"}})
    assert requests_of(made) == {"cpu": 2000, "memory": 2**30}
    assert pod_requests(made, pod_level=False)["cpu"] == "200m"
