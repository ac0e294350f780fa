"""Hints for a manifest that the API server or kubectl rejected."""

# i18n: results

from __future__ import annotations

import re
from collections.abc import Iterator
from difflib import get_close_matches
from typing import Any

from k8slab.kube.api import documents

#: A pattern in the error of ``kubectl apply``, and the hint for it. The first match wins.
_REJECTIONS = (
    (
        r"error (?:parsing|converting YAML)|yaml: line",
        "This is not valid YAML. Indent with spaces, align the fields of one level, and put a space after each `:` "
        "and each `-`.",
    ),
    (
        r'unknown field "spec\.(?:template\.)?'
        r'(containers|initContainers|volumes|restartPolicy|tolerations|nodeSelector)"',
        "`{0}` belongs in the Pod's spec. In a Deployment, Job or StatefulSet, that is `spec.template.spec`.",
    ),
    (
        r'unknown field "(?:spec\.jobTemplate\.)?spec\.spec"',
        "The Pod's `spec` belongs under `template`. Indent it so that it lines up with the template's `metadata`.",
    ),
    (
        r'unknown field "[^"]*spec\.(image|command|args|env|resources|volumeMounts|\w+Probe)"',
        "`{0}` belongs to a container. Indent it so that it lines up with the container's `name`.",
    ),
    (
        r'unknown field "[^"]*\]\.(volumes|tolerations|nodeSelector|initContainers)"',
        "`{0}` belongs to the Pod, not to a container. Indent it so that it lines up with `containers`.",
    ),
    (
        r"spec\.selector of type string|Go struct field ServiceSpec\.spec\.selector",
        "A Service's `selector` lists the labels directly, without `matchLabels`.",
    ),
    (
        r'unknown field "spec\.selector\.(?!match)(\w+)"',
        "The `selector` of this kind needs `matchLabels`, with `{0}` indented below it.",
    ),
    (
        r'unknown field "([^"]+)"',
        "There is no field `{0}`. Check its spelling and its indentation. `kubectl explain` lists the valid fields.",
    ),
    (
        r"cannot unmarshal (?:number|bool) into Go struct field \S*\.(\w+) of type string",
        "`{0}` must be a string. Put the value in quotes.",
    ),
    (
        r"cannot unmarshal string into Go struct field \S*\.(\w+) of type map",
        "Write each entry of `{0}` on its own line as `key: value`, with a colon and a space.",
    ),
    (
        r"cannot unmarshal string into Go struct field \S*\.(\w+) of type int",
        "`{0}` must be a number, written in digits and without quotes.",
    ),
    (
        r"cannot unmarshal \w+ into Go struct field \S*\.(\w+) of type \[\]",
        "`{0}` is a list. Start each of its items with `- `.",
    ),
    (
        r'restartPolicy: (?:Required value|Unsupported value: "Always")',
        "A Job's Pod must be able to finish. Set `restartPolicy: Never` or `OnFailure` in `spec.template.spec`.",
    ),
    (
        r'restartPolicy: Unsupported value: "(?:Never|OnFailure)"',
        "This kind always restarts its containers. For a task that finishes, use a Job.",
    ),
    (
        r"spec\.selector: Required value",
        "Add `spec.selector.matchLabels`, with the same labels as in `spec.template.metadata.labels`.",
    ),
    (
        r"`selector` does not match template `labels`",
        "The labels in `spec.selector.matchLabels` must also be in `spec.template.metadata.labels`.",
    ),
    (
        r'volumeMounts\[\d+\]\.name: Not found: "([^"]*)"',
        "A container mounts the volume `{0}`, but the Pod has no entry with that name under `volumes`.",
    ),
    (r"containers\[\d+\]\.(name|image): Required value", "Each container needs its own `{0}` field."),
    (r"lowercase RFC 1123|DNS-1035", "A name can contain only lowercase letters, digits and `-`."),
    (r"resource name may not be empty", "Every object needs a name, in `metadata.name`."),
    (r"quantities must match", "Write CPU as `500m` or `2`, and memory as `64Mi` or `1Gi`."),
    (r'namespaces "([^"]+)" not found', "The namespace `{0}` does not exist. `kubectl get namespaces` lists them."),
)


def for_rejection(errors: str, manifest: str, lab: Any) -> str:
    """Return the hint for a manifest that ``kubectl apply`` rejected with these errors; empty if none fits."""
    glued = re.search(r"^[ -]*([A-Za-z]\w*):(?=[^\s/])", manifest, re.MULTILINE)
    if glued and glued[1] in ("apiVersion", "kind", "name", "image"):
        return f"Put a space after `{glued[1]}:`."
    if re.search(r"no matches for kind|(?:apiVersion|kind) not set", errors):
        return next(_wrong_types(manifest, lab), "")
    matches = ((re.search(pattern, errors), hint) for pattern, hint in _REJECTIONS)
    return next((hint.format(*found.groups()) for found, hint in matches if found), "")


def _wrong_types(manifest: str, lab: Any) -> Iterator[str]:
    versions: dict[str, list[str]] = {}
    for resource in lab.client.scheme.all_resources():
        versions.setdefault(resource.kind, []).append(f"{resource.group}/{resource.version}".lstrip("/"))
    by_lower = {kind.lower(): kind for kind in versions}
    for one in objects_in(manifest):
        written = str(field(one, "kind") or "")
        near = get_close_matches(written.lower(), by_lower, n=1, cutoff=0.8)
        if not written:
            yield "Every object needs an `apiVersion` and a `kind`, spelled exactly like that."
        elif near and written not in versions:
            yield f"There is no kind `{written}`. Write `kind: {by_lower[near[0]]}`."
        elif near and one.get("apiVersion") not in versions[written]:
            version = versions[written][0]
            if written[0] in "AEIOU":
                yield f"An {written} is in `{version}`. Write `apiVersion: {version}`."
            else:
                yield f"A {written} is in `{version}`. Write `apiVersion: {version}`."


def objects_in(text: str) -> list[dict[str, Any]]:
    """Return the objects of a manifest; none if it is not valid YAML."""
    try:
        return [one for one in documents.load_all(text) if isinstance(one, dict)]
    except documents.DocumentError:
        return []


def field(value: Any, *path: str) -> Any:
    """Return the value at a path in parsed YAML, or None."""
    for key in path:
        value = value.get(key) if isinstance(value, dict) else None
    return value
