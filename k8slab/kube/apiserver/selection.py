"""Parsed label and field selectors for list and watch requests."""

from __future__ import annotations

from typing import Any

from k8slab.errors import bad_request
from k8slab.kube.api.fieldselector import parse_fields
from k8slab.kube.api.scheme import Resource
from k8slab.kube.api.selector import parse_labels
from k8slab.kube.apiserver.fields import Reader, reader_of, refusal_of


class Selection:
    """A request's filter on the objects of one resource.

    `exact` holds the fields that must equal a given value, so that callers can use an index.
    """

    __slots__ = ("exact", "labels", "namespace", "terms")

    def __init__(self, resource: Resource, label_selector: str, field_selector: str, namespace: str = "") -> None:
        """Parse both selectors. Raises ApiError (BadRequest) with the API server's message."""
        self.namespace = namespace
        self.labels = parse_labels(label_selector) if label_selector else None
        self.terms: tuple[tuple[Reader, str, bool], ...] = ()
        self.exact: dict[str, str] = {}
        if field_selector:
            self._read_fields(resource, field_selector)

    def _read_fields(self, resource: Resource, field_selector: str) -> None:
        terms = []
        for path, operator, value in parse_fields(field_selector):
            read = reader_of(resource, path)
            if read is None:
                raise bad_request(refusal_of(resource, path))
            is_equal = operator != "!="
            terms.append((read, value, is_equal))
            if is_equal:
                self.exact[path] = value
        self.terms = tuple(terms)

    def matches(self, obj: Any) -> bool:
        """Return whether an object matches the namespace and both selectors."""
        metadata = obj.metadata
        if self.namespace and metadata.namespace != self.namespace:
            return False
        for read, value, is_equal in self.terms:
            if (read(obj) == value) is not is_equal:
                return False
        return self.labels is None or self.labels.matches(metadata.labels or {})


def selection_for(
    resource: Resource, label_selector: str, field_selector: str, namespace: str = ""
) -> Selection | None:
    """Return the `Selection` for a request, or None if it has no selectors."""
    if not label_selector and not field_selector:
        return None
    return Selection(resource, label_selector, field_selector, namespace)
