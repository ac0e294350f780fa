"""The validation of events.k8s.io. The messages are those of kube-apiserver."""

import pytest

from k8slab.kube.api.request import MERGE_PATCH

EVENTS, TIME = "events.events.k8s.io", "2026-01-01T00:00:00.000000Z"
EVENT = {"metadata": {"name": "a"}, "regarding": {"namespace": "other"}, "eventTime": TIME, "type": "Normal"}
EVENT |= dict.fromkeys(("action", "reason", "reportingController", "reportingInstance"), "a")


@pytest.mark.parametrize(
    ("change", "error"),
    [
        ({"action": None}, "action: Required value"),
        ({"type": "x"}, 'type: Invalid value: "": has invalid value: x'),
        ({"deprecatedCount": 2}, 'count: Invalid value: "": needs to be unset'),
        ({"series": {"count": 2}}, "series.lastObservedTime: Required value"),
    ],
)
def test_an_invalid_event_is_rejected(lab, change, error):
    assert lab.send("create", EVENTS, body=EVENT | change).body["message"] == f'Event "a" is invalid: {error}'


def test_the_series_can_change_but_not_the_note(lab):
    lab.create(EVENTS, EVENT)
    assert lab.patch(EVENTS, "a", {"series": {"count": 2, "lastObservedTime": TIME}}).series.count == 2
    response = lab.send("patch", EVENTS, "a", {"note": "b"}, content_type=MERGE_PATCH)
    assert response.body["message"] == 'Event "a" is invalid: message: Invalid value: "b": field is immutable'
