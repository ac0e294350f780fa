"""The selectable fields of resources, as kube-apiserver has them."""

import pytest

EVENTS = "events.events.k8s.io"


@pytest.mark.parametrize(
    ("resource", "selector"),
    [(EVENTS, "regarding.name=a"), (EVENTS, "reportingController=a"), ("events", "reportingComponent=a")],
)
def test_events_are_listed_watched_and_deleted_by_field(lab, resource, selector):
    watched = lab.watch(resource, field_selector=selector)
    lab.create("events", {"metadata": {"name": "a"}, "involvedObject": {"name": "a"}, "reportingComponent": "a"})
    lab.create("events", {"metadata": {"name": "b"}, "involvedObject": {"name": "b"}, "source": {"component": "a"}})
    lab.settle()
    assert [each.object.metadata.name for each in watched] == ["a"]
    for verb in ("list", "deletecollection"):
        assert [each.metadata.name for each in lab.ok(verb, resource, field_selector=selector)] == ["a"]


@pytest.mark.parametrize(("resource", "field"), [(EVENTS, "involvedObject.name"), ("nodes", "metadata.namespace")])
def test_a_field_of_another_resource_is_rejected(lab, resource, field):
    response = lab.send("list", resource, field_selector=f"{field}=a")
    assert response.body["message"] == f"field label not supported: {field}"


def test_spec_host_is_the_node_name(lab):
    pods = lab.pod("a", node="worker"), lab.pod("b")
    assert [each.metadata.uid for each in lab.ok("list", "pods", field_selector="spec.host=worker")] == [
        pods[0].metadata.uid
    ]
