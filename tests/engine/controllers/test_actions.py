"""The runner of recordings finds out what actions were done to."""

from __future__ import annotations

from tests.golden.controllers.actions import deleted, evicted, target


def added(kind, name, **metadata):
    return {"type": "ADDED", "kind": kind, "name": name, "object": {"metadata": metadata}}


def test_an_object_whose_finalizer_is_removed_is_the_one_that_goes():
    before = [added("ConfigMap", "free"), added("ConfigMap", "held", finalizers=["x.com/held"])]
    later = [{"type": "DELETED", "kind": "ConfigMap", "name": "held"}]
    assert target("remove the finalizer", {"metadata": {"finalizers": None}}, before, later) == ("ConfigMap", "held")


def test_evictions_are_of_the_named_pod_or_of_the_one_that_went():
    before = [added("Pod", "web-(1)"), added("Pod", "web-(2)")]
    change = {"path": "status.conditions[DisruptionTarget].reason", "to": "EvictionByEvictionAPI"}
    later = [{"type": "MODIFIED", "kind": "Pod", "name": "web-(2)", "changes": [change]}]
    assert evicted("evict one pod", None, before, later) == "web-(2)"
    assert evicted("evict Pod web-(1)", None, before, []) == "web-(1)"


def test_what_goes_next_was_deleted():
    assert deleted([{"type": "DELETED", "kind": "Pod", "name": "a"}]) == ("Pod", "a")
    assert deleted([{"type": "ACTION"}, {"type": "DELETED", "kind": "Pod", "name": "a"}]) is None
