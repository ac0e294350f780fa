"""The additional validation of Events that are written through events.k8s.io (`core/validation/events.go`).

The functions take core Events, because the API server's messages have their field names.
"""

from __future__ import annotations

from k8slab.errors import FieldError
from k8slab.kube.api.core_v1 import Event, EventSource
from k8slab.kube.rules.validation import names
from k8slab.kube.rules.validation.metadata import Errors, immutable, object_meta

IMMUTABLE_FIELDS = {
    "involvedObject": None,
    "reason": "",
    "message": "",
    "source": None,
    "firstTimestamp": None,
    "lastTimestamp": None,
    "count": 0,
    "type": "",
    "eventTime": None,
    "action": "",
    "related": None,
    "reportingComponent": "",
    "reportingInstance": "",
}
"""The fields that an update may not change, each with the value that equals its absence."""


def creation_errors(event: Event) -> Errors:
    """Return the errors of a new Event, which needs a time and a type, and may not set deprecated fields."""
    errors: Errors = []
    object_meta(event.metadata, True, names.subdomain_name, errors)
    errors += _series_errors(event)
    if not event.eventTime:
        errors.append(FieldError.required("eventTime"))
    if event.type not in ("Normal", "Warning"):
        errors.append(FieldError.invalid("type", "", f"has invalid value: {event.type or ''}"))
    for name in ("firstTimestamp", "lastTimestamp", "count", "source"):
        if getattr(event, name) not in (None, 0, EventSource()):
            errors.append(FieldError.invalid(name, "", "needs to be unset"))
    return errors


def update_errors(new: Event, old: Event) -> Errors:
    """Return the errors of an update, which may change only the metadata and the series."""
    errors = _series_errors(new) if new.series != old.series else []
    for name, zero in IMMUTABLE_FIELDS.items():
        path = "reportingController" if name == "reportingComponent" else name
        immutable(getattr(new, name) or zero, getattr(old, name) or zero, path, errors)
    return errors


def _series_errors(event: Event) -> Errors:
    errors: Errors = []
    if event.series is not None:
        if (event.series.count or 0) < 2:
            errors.append(FieldError.invalid("series.count", "", "should be at least 2"))
        if not event.series.lastObservedTime:
            errors.append(FieldError.required("series.lastObservedTime"))
    return errors
