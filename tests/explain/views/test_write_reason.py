"""A write's reason has the singular for a count of one."""

import pytest

from k8slab.explain.analysis.write_reason import reason_text


@pytest.mark.parametrize(
    ("note", "shown"),
    [
        ("11 replicas exist, 1 are desired", "11 replicas exist, 1 is desired"),
        ("1 replicas exist, 0 are desired", "1 replica exists, 0 are desired"),
        ("1 of 2 Pods are healthy and 1 are required", "1 of 2 Pods is healthy and 1 is required"),
        ("Service web: 1 endpoints in a new slice", "Service web: 1 endpoint in a new slice"),
        ("0 of 1 replicas exist", "0 of 1 replicas exist"),
        ("all dependents of web-1 are deleted", "all dependents of web-1 are deleted"),
    ],
)
def test_a_count_of_one_is_singular(note, shown):
    assert reason_text(note) == shown
