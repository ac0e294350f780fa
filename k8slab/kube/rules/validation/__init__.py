"""Validation of API objects, with the API server's field paths, values, messages and error order.

Objects are checked after defaulting (`k8slab.kube.rules.defaults`) and admission. Follows `pkg/apis/*/validation` and,
for updates, `validateCommonFields` of the generic registry (metadata is checked there and by the kind once more, and
the server lists the same error twice).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

from k8slab.errors import FieldError
from k8slab.kube.api.codec import to_dict
from k8slab.kube.api.scheme import SCHEME
from k8slab.kube.rules.validation import metadata, names
from k8slab.kube.rules.validation.kinds import rules_of
from k8slab.kube.rules.validation.metadata import Errors

__all__ = ["names", "validate_create", "validate_status_update", "validate_update"]


def validate_create(obj: Any, namespaced: bool | None = None) -> list[FieldError]:
    """Return the validation errors of a new object.

    `namespaced` gives the scope of a kind that is not in the scheme.
    """
    errors: Errors = []
    rules = rules_of(obj.__class__)
    if rules is not None:
        rules.create(obj, errors)
    else:
        metadata.object_meta_general(obj.metadata, _namespaced(obj, namespaced), names.subdomain_name, errors)
    return errors


def validate_update(
    new: Any, old: Any, namespaced: bool | None = None, rule: Callable[[Any, Any, Errors], None] | None = None
) -> list[FieldError]:
    """Return the validation errors of an update, including changes to immutable fields.

    `rule` is a subresource's validator, which replaces the kind's own.
    """
    errors: Errors = []
    metadata.object_meta_general(new.metadata, _namespaced(new, namespaced), names.segment_name, errors)
    metadata.object_meta_update_general(new.metadata, old.metadata, errors)
    rules = rules_of(new.__class__)
    if rule is not None:
        rule(new, old, errors)
    elif rules is not None:
        rules.update(new, old, errors)
    if any(error.detail in names.AMBIGUOUS for error in errors):
        known = set(_texts(to_dict(old)))
        errors = [error for error in errors if error.detail not in names.AMBIGUOUS or error.value not in known]
    return errors


def _texts(value: Any) -> Iterator[str]:
    """Yield every string in an object."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, (dict, list)):
        for each in value.values() if isinstance(value, dict) else value:
            yield from _texts(each)


def validate_status_update(new: Any, old: Any, namespaced: bool | None = None) -> list[FieldError]:
    """Return the validation errors of an update through the status subresource."""
    errors: Errors = []
    if new.metadata is not old.metadata:
        metadata.object_meta_general(new.metadata, _namespaced(new, namespaced), names.segment_name, errors)
        metadata.object_meta_update_general(new.metadata, old.metadata, errors)
    rules = rules_of(new.__class__)
    if rules is not None and rules.status is not None:
        rules.status(new, old, errors)
    return errors


def _namespaced(obj: Any, known: bool | None) -> bool:
    if known is not None:
        return known
    return SCHEME.of(obj).namespaced if rules_of(obj.__class__) else bool(obj.metadata.namespace)
