"""The objects in a kustomize build, with their earlier names, which references may still use."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from k8slab.kube.api import documents
from k8slab.kube.api.scheme import SCHEME, NoMatch
from k8slab.programs.kubectl.failure import CommandError


class Id(NamedTuple):
    """The identity of an object, written `Deployment.v1.apps/web.[noNs]` in messages."""

    group: str
    version: str
    kind: str
    namespace: str
    name: str

    @property
    def clustered(self) -> bool:
        """True if the kind is known to be cluster-scoped."""
        try:
            return not SCHEME.by_kind(f"{self.group}/{self.version}".lstrip("/"), self.kind).namespaced
        except NoMatch:
            return False

    @property
    def scope(self) -> str | None:
        """The effective namespace, or None for a cluster-scoped object."""
        return None if self.clustered else self.namespace or "default"

    @property
    def key(self) -> tuple[str | None, ...]:
        """The key by which two IDs of the same object compare equal."""
        return self.group, self.version, self.kind, self.scope, self.name

    def __str__(self) -> str:
        kind = f"{self.kind or '[noKind]'}.{self.version or '[noVer]'}.{self.group or '[noGrp]'}"
        return f"{kind}/{self.name or '[noName]'}.{self.namespace or '[noNs]'}"


@dataclass
class Item:
    """An object in a build.

    `behavior` is what a generated object does to an earlier one of the same name: create, merge or replace.
    """

    object: dict[str, Any]
    earlier: list[Id] = field(default_factory=list)
    prefixes: list[str] = field(default_factory=list)
    suffixes: list[str] = field(default_factory=list)
    hashed: bool = False
    behavior: str = ""

    @property
    def id(self) -> Id:
        """The object's current ID."""
        group, _, version = str(self.object.get("apiVersion") or "").rpartition("/")
        metadata = self.object.get("metadata") or {}
        namespace, name = str(metadata.get("namespace") or ""), str(metadata.get("name") or "")
        return Id(group, version, str(self.object.get("kind") or ""), namespace, name)

    @property
    def ids(self) -> list[Id]:
        """All of the object's IDs, from the original to the current one."""
        return [*self.earlier, self.id]

    @property
    def metadata(self) -> dict[str, Any]:
        """The object's mutable metadata, which is created if missing."""
        if not isinstance(self.object.get("metadata"), dict):
            self.object["metadata"] = {}
        return self.object["metadata"]

    def remember(self) -> None:
        """Record the current ID before it changes."""
        self.earlier.append(self.id)

    def rename(self, name: str) -> None:
        """Rename the object. References to the old name are updated later."""
        self.remember()
        self.metadata["name"] = name


def read_documents(text: str) -> list[Any]:
    """Parse the non-empty documents of a YAML file. Raises CommandError."""
    try:
        found = [documents.load_nodes(each) for each in documents.split(text)]
    except documents.DocumentError as error:
        raise CommandError(f"MalformedYAMLError: {error.reason}") from None
    return [each for each in found if each is not None]


class Items:
    """The ordered objects of a build, with unique IDs."""

    def __init__(self) -> None:
        self.all: list[Item] = []

    def __iter__(self) -> Iterator[Item]:
        return iter(list(self.all))

    def add(self, items: Iterable[Item]) -> None:
        """Add objects. Raises CommandError if an ID is already in use."""
        taken = {item.id.key for item in self.all}
        for item in items:
            if item.id.key in taken:
                raise CommandError(f"may not add resource with an already registered id: {item.id}")
            taken.add(item.id.key)
            self.all.append(item)

    def called(self, wanted: Id) -> list[Item]:
        """Return the objects whose current or earlier ID is `wanted`."""
        return [item for item in self.all if any(each.key == wanted.key for each in item.ids)]

    def where(self, accept: Callable[[Item], bool]) -> list[Item]:
        """Return the objects that satisfy a condition."""
        return [item for item in self.all if accept(item)]

    def drop_empty(self) -> None:
        """Remove the objects that a patch deleted."""
        self.all = [item for item in self.all if item.object]
