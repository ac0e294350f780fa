"""Builders for the shell commands that show or fix a diagnosed problem.

Every value that comes from an object is quoted for the shell.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from dataclasses import replace
from shlex import join, quote
from typing import TYPE_CHECKING, Any

from k8slab.base.i18n import _
from k8slab.explain.analysis.fields import field, steps
from k8slab.explain.analysis.findings import Evidence, Fix
from k8slab.explain.analysis.graph import Key, key_of
from k8slab.kube.api.codec import to_dict

if TYPE_CHECKING:
    from k8slab.kube.api.object_types import APIObject

#: The fields that the API server generates, and rejects or keeps when an object is created again.
_GENERATED = {
    "Pod": ("spec.nodeName", "spec.priority"),
    "Job": ("spec.selector", "spec.template.metadata.labels", "metadata.labels"),
    "PersistentVolumeClaim": ("metadata.annotations",),
}
_RECREATED = (*_GENERATED, "RoleBinding", "ClusterRoleBinding")


def kubectl(verb: str, obj: Any, *arguments: str) -> str:
    """Return a kubectl command for an object or a Key. A Key without a name stands for all objects of its kind."""
    kind, namespace, name = obj if isinstance(obj, Key) else key_of(obj)
    words = [*verb.split(), *filter(None, (kind.lower(), name)), *(("-n", namespace) if namespace else ())]
    return join(["kubectl", *words, *arguments])


def ssh(node: str, command: str) -> str:
    """Return a command that runs on a node."""
    return f"ssh {quote(node)} {command if command == join(command.split()) else quote(command)}"


def shown(command: str, *words: object) -> Evidence:
    """Return a command that shows a problem, with the words that select its relevant output lines."""
    return Evidence(command, tuple(str(word) for word in words if word))


def describe(obj: Any, *words: object) -> Evidence:
    """Return a ``kubectl describe`` command that shows a problem, with the words to highlight."""
    return shown(kubectl("describe", obj), *words)


def listing(kind: str, namespace: str, *words: object, option: str = "") -> Evidence:
    """Return a ``kubectl get`` command for all objects of a kind, with the words to highlight."""
    return shown(kubectl("get", Key(kind, namespace, ""), *option.split()), *words)


def logs(pod: Any, container: str, *words: object) -> Evidence:
    """Return a ``kubectl logs`` command for a container, with the words to highlight."""
    return shown(join(["kubectl", "logs", pod.metadata.name, "-n", pod.metadata.namespace, "-c", container]), *words)


def compact(value: Any) -> str:
    """Return a value as JSON without spaces."""
    return json.dumps(value, separators=(",", ":"), default=_plain, ensure_ascii=False)


def _plain(value: Any) -> Any:
    return dict(value) if isinstance(value, Mapping) else to_dict(value)


def create(api_version: str, key: Key, **fields: Any) -> str:
    """Return the command that creates an object."""
    metadata = {"name": key.name} | ({"namespace": key.namespace} if key.namespace else {})
    manifest = {"apiVersion": api_version, "kind": key.kind, "metadata": metadata, **fields}
    return f"echo {quote(compact(manifest))} | kubectl create -f -"


def merge(obj: Any, changes: Mapping[str, Any]) -> str:
    """Return the command that applies a merge patch."""
    return kubectl("patch", obj, "--type=merge", "-p", compact(changes))


def patch(obj: Any, changes: Mapping[str, Any]) -> str:
    """Return the command that sets fields by their paths, or removes those whose value is None.

    An object whose spec is immutable is deleted and created again.
    """
    if obj.kind in _RECREATED:
        changes = {**dict.fromkeys(_GENERATED.get(obj.kind, ())), **changes}
    text = compact(json_patch(to_dict(obj), changes))
    if obj.kind not in _RECREATED:
        return kubectl("patch", obj, "--type=json", "-p", text)
    edit = f"kubectl patch --local -f - --type=json -p {quote(text)} -o json"
    return f"{kubectl('get', obj, '-o', 'json')} | {edit} | kubectl replace --force -f -"


def json_patch(data: object, changes: Mapping[str, object]) -> list[dict[str, Any]]:
    """Return the JSON Patch that sets or removes fields of an object's JSON data, which gets the absent parents."""
    return [one for path, value in changes.items() if (one := _operation(data, path, value))]


def _operation(data: Any, path: str, value: Any) -> dict[str, Any] | None:
    """Return the JSON Patch operation for one field. Absent parents are created with it, and noted in ``data``."""
    names, exists = list(steps(path)), field(data, path) is not None
    if value is None:
        return {"op": "remove", "path": "/" + "/".join(map(str, names))} if exists else None
    while (parent := field(data, ".".join(map(str, names[:-1])))) is None:
        last = names.pop()
        value = [value] if isinstance(last, int) else {last: value}
    if not exists and isinstance(parent, dict):
        parent[names[-1]] = json.loads(compact(value))
    return {"op": "replace" if exists else "add", "path": "/" + "/".join(map(str, names)), "value": value}


def replace_text(path: str, old: str, new: str) -> str:
    """Return the sed command that replaces a text in a file."""
    pattern, replacement = (
        "".join(f"\\{letter}" if letter in special else letter for letter in text)
        for text, special in ((old, "\\#.*[]^$"), (new, "\\#&"))
    )
    return join(["sed", "-i", f"s#{pattern}#{replacement}#", path])


def fix(description: str, *commands: str | Iterable[str]) -> Fix:
    """Return a suggested fix with its commands. Without commands, it only describes what is needed."""
    return Fix(description, tuple(line for one in commands for line in ([one] if isinstance(one, str) else one)))


def guess(description: str, *commands: str | Iterable[str]) -> Fix:
    """Return a tentative fix, which is shown only if it removes the cause in a copy of the lab."""
    return Fix(description, fix(description, *commands).commands, is_guess=True)


def try_other(kind: str, name: str, *commands: str | Iterable[str]) -> Fix:
    """Return the tentative fix that refers to another object."""
    return guess(_("Use the {kind} `{name}`.").format(kind=kind, name=name), *commands)


def setting(obj: APIObject, path: str, value: object) -> Fix:
    """Return the fix that sets one field of an object."""
    text = _("Set `{field}` to `{value}`.").format(field=path.rpartition(".")[2], value=value)
    return fix(text, patch(obj, {path: value}))


def choice(name: str, is_evident: bool, suggestion: Fix) -> Fix:
    """Return a fix that chooses an object or a port. Without evidence that it is meant, the fix is a question."""
    return suggestion if is_evident else replace(suggestion, question=_("Did you mean `{name}`?").format(name=name))
