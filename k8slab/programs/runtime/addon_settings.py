"""The settings that an add-on reads, and the rule that finds the others that are addressed to it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

ALL = "*"
"""The fields of a kind about which the add-on gives no notice."""


class AddonSettings(NamedTuple):
    """An add-on's declaration of what it reads. Names are separated by white space.

    An annotation or a field that is written as `NAME=VALUE` is simulated only with that value.

    Attributes:
        name: the add-on's name in messages.
        annotated: the built-in resources whose annotations the real add-on reads.
        prefixes: the prefixes of the annotations that are addressed to it.
        annotations: the annotations that it reads, without their prefix.
        groups: the API groups of its custom resources.
        fields: for each kind that it acts on, the paths that it reads below `spec`. A path includes all below it.
        configmap: NAMESPACE/NAME of its ConfigMap, if it has one.
        keys: the keys that it reads in that ConfigMap.
    """

    name: str
    annotated: tuple[str, ...] = ()
    prefixes: tuple[str, ...] = ()
    annotations: str = ""
    groups: tuple[str, ...] = ()
    fields: Mapping[str, str] = {}
    configmap: str = ""
    keys: str = ""

    def ignored(self, obj: Any) -> list[str]:
        """Return the settings of an object that are addressed to the add-on, and that it does not read."""
        if obj.kind == "ConfigMap" and self.configmap == f"{obj.metadata.namespace}/{obj.metadata.name}":
            return [f"data.{key}" for key in sorted(obj.data or ()) if key not in self.keys.split()]
        found = [
            key
            for key, value in sorted((obj.metadata.annotations or {}).items())
            if key.startswith(self.prefixes) and not _is_read(key.partition("/")[2], value, self.annotations.split())
        ]
        if (obj.apiVersion or "").partition("/")[0] not in self.groups:
            return found
        if obj.kind not in self.fields:
            return [*found, "spec"]
        if self.fields[obj.kind] == ALL:
            return found
        paths = _unread_fields(obj.spec, "", self.fields[obj.kind].split())
        return [*found, *sorted({f"spec.{path}" for path in paths})]


def below(parents: str, names: str) -> str:
    """Return the path of each name below each parent. Parents, names and paths are separated by white space."""
    return "".join(f" {parent}.{name} " for parent in parents.split() for name in names.split())


def _is_read(name: str, value: object, declared: list[str]) -> bool:
    return name in declared or (isinstance(value, str) and f"{name}={value}" in declared)


def _unread_fields(value: object, parent: str, declared: list[str]) -> Iterator[str]:
    """Yield the paths that are set below a field and not declared. The items of a list have the list's path."""
    if isinstance(value, list | tuple):
        for item in value:
            yield from _unread_fields(item, parent, declared)
    elif isinstance(value, Mapping):
        for name, inner in value.items():
            path = parent + name
            if any(each.startswith(f"{path}.") for each in declared):
                yield from _unread_fields(inner, f"{path}.", declared)
            elif is_set(inner) and not _is_read(path, inner, declared):
                yield path


def is_set(value: object) -> bool:
    """Return whether a field asks for something. Charts and schemas fill in `false` and empty values."""
    return value is not False and value not in (None, "", [], (), {})
