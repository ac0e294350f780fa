"""Upgrade from client-side to server-side apply, without conflicts over fields that `kubectl apply` set.

Follows `managedfields/internal/lastappliedmanager.go` and `lastappliedupdater.go`. This applies only to the field
manager `kubectl`, and only to objects with the last-applied-configuration annotation.
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from k8slab.errors import go_json
from k8slab.kube.rules.apply import Conflicted, Structure, leaves

if TYPE_CHECKING:
    from k8slab.kube.apiserver.call import Call

KUBECTL = "kubectl"
ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration"
_MISSING = object()


def check_taken_over(call: Call, error: Conflicted, live: dict[str, Any], structure: Structure) -> None:
    """Raise the conflicts, except those on fields that still have the value set by client-side apply."""
    if call.options.field_manager != KUBECTL:
        raise error
    last = _last_applied(live)
    if last is None:
        raise error
    now, then = leaves(live, structure), leaves(last, structure)
    unchanged = {path for path, value in then.items() if now.get(path, _MISSING) == value}
    left = [(manager, path) for manager, path in error.conflicts if path not in unchanged]
    if left:
        raise Conflicted(left) from None


def _last_applied(live: dict[str, Any]) -> dict[str, Any] | None:
    text = (live["metadata"].get("annotations") or {}).get(ANNOTATION)
    if not text:
        return None
    try:
        found = json.loads(text)
    except ValueError:
        return None
    return found if isinstance(found, dict) else None


def sync_last_applied(merged: dict[str, Any], applied: dict[str, Any]) -> None:
    """Update the last-applied-configuration annotation, if present, to the newly applied configuration."""
    if ANNOTATION not in (merged["metadata"].get("annotations") or {}):
        return
    metadata = {key: value for key, value in (applied.get("metadata") or {}).items() if key != "managedFields"}
    if metadata.get("annotations"):
        metadata["annotations"] = {key: value for key, value in metadata["annotations"].items() if key != ANNOTATION}
    text = go_json(applied | {"metadata": metadata}) + "\n"
    after = dict(merged["metadata"])
    after["annotations"] = (after.get("annotations") or {}) | {ANNOTATION: text}
    merged["metadata"] = after
