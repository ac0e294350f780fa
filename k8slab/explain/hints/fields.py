"""The fields of a kind, for completion and for suggesting the right name or place of a wrong field."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from difflib import get_close_matches
from typing import Any

from k8slab.kube.api.schema import Schema
from k8slab.kube.api.scheme import NoMatch, Resource, Scheme
from k8slab.programs.kubectl.access import Access
from k8slab.programs.kubectl.openapi import Document

_QUANTITIES = ("cpu", "ephemeral-storage", "memory")
#: The depth to which `_elsewhere` searches. It covers the Pod templates of the common kinds.
_DEPTH = 6


class Fields:
    """The schema of one kind. Paths such as `("spec", "containers", "image")` have no list indexes."""

    def __init__(self, access: Any, resource: Resource) -> None:
        self._document = Document(access, resource)

    @classmethod
    def of(cls, client: Any, resource: Resource) -> Fields:
        """Return the `Fields` schema of a resource, read through an API client."""
        return cls(Access(client, None, lambda _warning: None), resource)

    def names(self, path: Sequence[str]) -> dict[str, Schema]:
        """Return the schemas of the child fields at a path, by name; empty if the path does not exist."""
        schema = self._at(path)
        if schema is None:
            return {}
        if path and path[-1] in ("requests", "limits"):
            return {name: {} for name in _QUANTITIES}
        return dict(sorted(self._properties(schema)))

    def values(self, path: Sequence[str]) -> list[str]:
        """Return the allowed values of an enum or boolean field."""
        schema = self._at(path)
        if schema is None:
            return []
        if schema.get("type") == "boolean":
            return ["false", "true"]
        values = schema.get("enum") or schema.get("items", {}).get("enum") or ()
        return [value for value in values if value]

    def holds_more(self, schema: Schema) -> bool:
        """Return whether a field is a map or a list, whose content starts on the next line."""
        return schema.get("type") in ("array", "object") or bool(next(self._properties(schema), None))

    def nearest(self, path: Sequence[str]) -> str:
        """Suggest the correct name or path for a field that does not exist; "" if none is close."""
        *above, name = path
        names = self.names(above)
        if "matchLabels" in names:
            # The user's own label, written directly into the selector.
            return nearest(name, names) or f"matchLabels.{name}"
        # A name that exists one level up or down is more likely misindented than a distant typo.
        adjacent = [(*above, each) for each in names] + [tuple(above[:-1])] * (bool(above) and name != above[-1])
        place = next((".".join((*each, name)) for each in adjacent if name in self.names(each)), "")
        found = nearest(name, names, 0.85) or place or nearest(name, names)
        return found or ".".join(self._elsewhere(name, tuple(above)))

    def _elsewhere(self, name: str, above: tuple[str, ...]) -> tuple[str, ...]:
        """Return the shortest path at which a field of this name exists."""
        level: list[tuple[tuple[str, ...], Schema]] = [((), self._document.root)]
        found: list[tuple[str, ...]] = []
        for _ in range(_DEPTH):
            below = [((*path, key), each) for path, schema in level for key, each in self._properties(schema)]
            found += [path for path, _ in below if path[-1] == name and path[0] == (above or path)[0]]
            # `spec.spec` cannot mean the `spec` that it is already in.
            found = [path for path in found if path != above[: len(path)]]
            if found:
                return found[0]
            level = below
        return ()

    def _at(self, path: Sequence[str]) -> Schema | None:
        schema: Schema | None = self._document.root
        for name in path:
            schema = self._document.property(schema, name) if schema is not None else None
        return schema

    def _properties(self, schema: Schema) -> Iterator[tuple[str, Schema]]:
        resolved = self._document.resolved(schema)
        yield from resolved.get("properties", {}).items()
        for part in self._document.parts(resolved):
            yield from self._properties(part)


def nearest(name: str, names: Iterable[str], cutoff: float = 0.7) -> str:
    """Return the name that is most similar to `name`, or "" if none is close."""
    by_lower = {each.lower(): each for each in names}
    found = get_close_matches(name.lower(), by_lower, n=1, cutoff=cutoff)
    return by_lower[found[0]] if found else ""


def resource_of(scheme: Scheme, version: str, kind: str) -> Resource | None:
    """Return the resource for an apiVersion and a kind. If the version is wrong, return any version of the kind."""
    try:
        return scheme.by_kind(version, kind)
    except NoMatch:
        return next((each for each in scheme.all_resources() if each.kind == kind), None)


def versions_of(scheme: Scheme, kind: str) -> list[str]:
    """Return the values of `apiVersion` under which a kind is served."""
    found = [each for each in scheme.all_resources() if each.kind == kind]
    return list(dict.fromkeys(f"{each.group}/{each.version}".lstrip("/") for each in found))
