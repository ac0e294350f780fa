"""Tab completion in cells: kubectl commands, manifest fields and values, and names in calls of a lab's methods."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from typing import Any

from k8slab.engine.cluster.faults.fault_table import VERBS
from k8slab.errors import K8sLabError
from k8slab.explain.hints.fields import Fields, resource_of, versions_of
from k8slab.kernel.cells import manifest_of
from k8slab.kernel.images import image_names
from k8slab.kernel.magics import existing_lab
from k8slab.kernel.yaml_cursor import Place, place
from k8slab.notebook.lab import Lab
from k8slab.programs.kubectl.access import Access
from k8slab.programs.kubectl.completion import complete as complete_command

_COMMAND = re.compile(r"^\s*%{0,2}kubectl[ \t]+")
_APPLY = re.compile(r"^\s*%%apply[ \t]+")
#: An unfinished string as the first argument of a lab's method.
_CALL = re.compile(r"\b(?P<lab>\w+)\.(?:faults\.)?(?P<method>\w+)\(\s*(?P<quote>[\"'])(?P<text>[^\"']*)$")
_OBJECTS = ("why", "get", "explain", "delete", "patch", "recovery")
#: The fields that refer to an object, keyed by their own name or by the name of the field above `name`.
_REFERENCES = {
    "namespace": "namespaces",
    "nodeName": "nodes",
    "serviceAccountName": "serviceaccounts",
    "storageClassName": "storageclasses",
    "priorityClassName": "priorityclasses",
    "ingressClassName": "ingressclasses",
    "claimName": "persistentvolumeclaims",
    "secretName": "secrets",
    "configMap": "configmaps",
    "configMapRef": "configmaps",
    "configMapKeyRef": "configmaps",
    "secretRef": "secrets",
    "secretKeyRef": "secrets",
    "imagePullSecrets": "secrets",
}
#: Fields that the server fills in.
_NOT_WRITTEN = ("creationTimestamp", "generation", "managedFields", "resourceVersion", "selfLink", "status", "uid")


@dataclass(frozen=True)
class Offer:
    """Completions that can replace the text from `start` to the cursor."""

    start: int
    texts: list[str]


def complete(text: str, offset: int, namespace: dict[str, Any]) -> Offer | None:
    """Return the completions at `offset` characters into a cell, or None if the cursor is in ordinary Python."""
    lab = existing_lab(namespace)
    if lab is None:
        return None
    line = text[:offset].rpartition("\n")[2]
    command = command_of(line)
    try:
        if command is not None:
            word = re.split(r"[ \t]", line)[-1]
            return Offer(offset - len(word), complete_command(command, len(command), lab.session()))
        start = manifest_of(text)
        if start is not None and offset >= start:
            found = place(text[start:], offset - start)
            return Offer(offset - len(found.written), _matching(found.written, _in_manifest(lab, found, text[offset:])))
        return _in_call(line, offset, namespace)
    except K8sLabError:
        return Offer(offset, [])


def command_of(line: str) -> str | None:
    """Return the kubectl command on a line of a cell, without its first word, or None."""
    if _APPLY.match(line):
        return _APPLY.sub("apply ", line, count=1)
    return _COMMAND.sub("", line, count=1) if _COMMAND.match(line) else None


def _matching(written: str, candidates: list[str]) -> list[str]:
    return [each for each in candidates if each.lower().startswith(written.lower())]


def _in_call(line: str, offset: int, namespace: dict[str, Any]) -> Offer | None:
    """Complete names in calls such as `lab.fail_node("wor` and `lab.why("pod/we`."""
    call = _CALL.search(line)
    lab = namespace.get(call["lab"]) if call else None
    if not isinstance(lab, Lab):
        return None
    if call["method"] == "node":
        candidates = list(lab.cluster.kubelets)
    elif call["method"] in VERBS:
        candidates = lab.faults.targets(call["method"])
    elif call["method"] in _OBJECTS:
        command = f"get {call['text']}"
        candidates = complete_command(command, len(command), lab.session())
    else:
        return None
    return Offer(offset - len(call["text"]), _matching(call["text"], candidates))


def _in_manifest(lab: Lab, found: Place, after: str) -> list[str]:
    scheme = lab.client.scheme
    if not found.path and found.value and found.key in ("kind", "apiVersion"):
        return _head_values(scheme, found)
    resource = resource_of(scheme, found.version, found.kind)
    if resource is None:
        return [] if found.path or found.value else ["apiVersion: ", "kind: ", "metadata:"]
    fields = Fields(Access(lab.client, None, _ignore), resource)
    if found.value:
        return _values(lab, fields, found)
    colon = not re.match(r"[\w-]*[ ]*:", after)
    names = {name: schema for name, schema in fields.names(found.path).items() if name not in _NOT_WRITTEN}
    ends = {name: (":" if fields.holds_more(schema) else ": ") if colon else "" for name, schema in names.items()}
    # In a list of strings, the apparent key is a value.
    return [name + end for name, end in ends.items()] or fields.values(found.path)


def _head_values(scheme: Any, found: Place) -> list[str]:
    if found.key == "apiVersion":
        kinds = {each.kind for each in scheme.all_resources()} if not found.kind else {found.kind}
        return sorted({version for kind in kinds for version in versions_of(scheme, kind)})
    resources = scheme.all_resources()
    return sorted(
        {each.kind for each in resources if found.version in ("", f"{each.group}/{each.version}".lstrip("/"))}
    )


def _values(lab: Lab, fields: Fields, found: Place) -> list[str]:
    if found.key == "image":
        return image_names(lab.images, found.written)
    named = _REFERENCES.get(found.path[-1] if found.key == "name" and found.path else found.key)
    if named is not None:
        command = f"get {named} "
        return complete_command(command, len(command), lab.session())
    return fields.values(found.field)


def _ignore(text: str) -> None:
    """Discard a warning, which completion does not show."""


def teach(completer: Any, namespace: dict[str, Any]) -> None:
    """Patch an IPython completer to offer the results of `complete`, with its usual completions as the fallback.

    Patching works with all IPython versions. Matchers, the official extension point, see only one line before IPython
    8.6.
    """
    usual = getattr(completer.completions, "usual", completer.completions)
    completer.completions = partial(_completions, usual, namespace)
    completer.completions.usual = usual


def _completions(usual: Callable[..., Any], namespace: dict[str, Any], text: str, offset: int) -> Iterator[Any]:
    from IPython.core.completer import Completion

    offer = complete(text, offset, namespace)
    if offer is None:
        yield from usual(text, offset)
        return
    for each in offer.texts:
        yield Completion(start=offer.start, end=offset, text=each, type="kubernetes")
