"""Watch bookmarks of every served version of every kind, in each form that a client can ask for."""

from __future__ import annotations

import json

import pytest

from k8slab.base.sim.clock import SECOND
from k8slab.engine.serve.watching import EventCache
from k8slab.kube.api.request import Request
from k8slab.kube.api.scheme import SCHEME
from tests.kube.apiserver.conftest import Lab
from tests.kube.apiserver.test_crd import definition, version

DEFAULTED = {"type": "object", "default": {}, "properties": {"size": {"type": "integer", "default": 3}}}
COLUMNS = [{"name": "Size", "type": "integer", "jsonPath": ".spec.size"}]
WEBHOOK = {"conversionReviewVersions": ["v1"], "clientConfig": {"service": {"namespace": "default", "name": "absent"}}}
BUILT_IN = [(one.group, one.version, one.plural, one.kind) for one in SCHEME.all_resources() if "watch" in one.verbs]
CUSTOM = [("example.com", name, f"{kind.lower()}s", kind) for name in ("v1", "v2") for kind in ("Widget", "Gadget")]


@pytest.fixture(scope="module")
def lab() -> Lab:
    """An API server with two custom resources. Gadgets have a conversion webhook that does not answer."""
    found = Lab()
    versions = [version(name, DEFAULTED, additionalPrinterColumns=COLUMNS) for name in ("v1", "v2")]
    gadgets = definition(*versions, plural="gadgets", kind="Gadget")
    gadgets["spec"]["conversion"] = {"strategy": "Webhook", "webhook": WEBHOOK}
    for body in (definition(*versions), gadgets):
        found.create("customresourcedefinitions.apiextensions.k8s.io", body)
    found.clock.run_for(10 * SECOND)
    return found


@pytest.mark.parametrize(("group", "name", "plural", "kind"), BUILT_IN + CUSTOM)
def test_a_bookmark_has_the_kind_and_version_of_the_request(lab, group, name, plural, kind):
    options = {"allow_watch_bookmarks": True, "send_initial_events": True, "resource_version_match": "NotOlderThan"}
    events = lab.watch(f"{plural}.{group}", version=name, timeout_seconds=65, **options)
    revision = str(lab.store.revision)
    lab.clock.run_for(66 * SECOND)
    bookmarks = [event for event in events if event.type not in ("ADDED", "MODIFIED")]
    # After the initial events, after a minute, and two seconds before the timeout.
    assert [event.type for event in bookmarks] == ["BOOKMARK"] * 3
    request, cache = Request(verb="watch", resource=plural, group=group, version=name), EventCache(lab.server)

    def shown(event, form=""):
        accept = f"application/json;as={form};v=v1;g=meta.k8s.io" if form else ""
        return json.loads(cache.encoded(event, request, accept, True))["object"]

    metadata = {"resourceVersion": revision, "annotations": {"k8s.io/initial-events-end": "true"}}
    plain, table = shown(bookmarks[0]), shown(bookmarks[0], "Table")
    assert (plain["apiVersion"], plain["kind"]) == (f"{group}/{name}".lstrip("/"), kind)
    assert plain["metadata"] == shown(bookmarks[0], "PartialObjectMetadata")["metadata"] == metadata
    assert group != "example.com" or "spec" not in plain
    assert (table["kind"], table["metadata"]) == ("Table", {"resourceVersion": revision})
    assert [row["object"]["metadata"] for row in table["rows"]] == [metadata]
    assert len(table["rows"][0]["cells"]) == len(table["columnDefinitions"])
    assert list(shown(bookmarks[1])["metadata"]) == ["resourceVersion"]
