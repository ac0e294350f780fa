"""Pod updates through the `ephemeralcontainers` and `resize` subresources, which ignore all other fields."""

from __future__ import annotations

from typing import Any


def with_ephemeral(obj: Any, old: Any) -> Any:
    """Return the stored Pod with the request's ephemeral containers."""
    return obj.replace(spec=old.spec.replace(ephemeralContainers=obj.spec.ephemeralContainers), status=old.status)


def with_resources(obj: Any, old: Any) -> Any:
    """Return the stored Pod with the request's resources.

    Added, removed or reordered containers are left for validation to reject.
    """
    changes: dict[str, Any] = {}
    for name in ("containers", "initContainers"):
        new, was = getattr(obj.spec, name) or (), getattr(old.spec, name) or ()
        if len(new) != len(was):
            return obj
        if [each.name for each in new] != [each.name for each in was]:
            changes[name] = new
        elif was:
            changes[name] = tuple(
                each.replace(resources=wanted.resources, resizePolicy=wanted.resizePolicy)
                for each, wanted in zip(was, new, strict=True)
            )
    return obj.replace(spec=old.spec.replace(**changes, resources=obj.spec.resources), status=old.status)
