"""Migration of field ownership from client-side to server-side apply (`client-go/util/csaupgrade`)."""

from __future__ import annotations

from typing import Any

from k8slab.kube.rules.apply import decode, encode
from k8slab.programs.kubectl.lastapplied import ANNOTATION

_MARK = ("f:metadata", "f:annotations", f"f:{ANNOTATION}")


def annotation_to_keep(obj: dict[str, Any]) -> dict[str, Any] | None:
    """Return a manifest with only the last-applied-configuration annotation, so that a manager of its own can keep it.

    Returns None if the object has no such annotation, or a server-side manager already owns it.
    """
    metadata = obj["metadata"]
    text = (metadata.get("annotations") or {}).get(ANNOTATION)
    if text is None or any(_owns_annotation(each, "Apply") for each in metadata.get("managedFields") or ()):
        return None
    identity = {key: metadata[key] for key in ("name", "namespace") if key in metadata}
    kept = identity | {"annotations": {ANNOTATION: text}}
    return {"apiVersion": obj["apiVersion"], "kind": obj["kind"], "metadata": kept}


def upgraded(entries: list[dict[str, Any]], manager: str) -> list[dict[str, Any]] | None:
    """Return managedFields with the client-side apply managers merged into `manager`.

    Returns None if there are no client-side apply managers.
    """
    old = [each for each in entries if _is_client_side(each)]
    if not old:
        return None
    ours = next((each for each in entries if _is_applier(each, manager)), old[0])
    fields = decode(ours["fieldsV1"]).union(*(decode(each["fieldsV1"]) for each in old))
    joined = ours | {"manager": manager, "operation": "Apply", "fieldsV1": encode(fields)}
    return [joined if each is ours else each for each in entries if each is ours or each not in old]


def _is_client_side(entry: dict[str, Any]) -> bool:
    return not entry.get("subresource") and _owns_annotation(entry, "Update")


def _owns_annotation(entry: dict[str, Any], operation: str) -> bool:
    return entry["operation"] == operation and _MARK in decode(entry["fieldsV1"])


def _is_applier(entry: dict[str, Any], manager: str) -> bool:
    return entry["operation"] == "Apply" and entry["manager"] == manager and not entry.get("subresource")
