"""The scheme: a registry of API kinds, with their resource names and Python classes.

`SCHEME` holds the built-in kinds and never changes; a lab copies it and adds its custom resources. Follows
apimachinery's RESTMapper (`pkg/api/meta/restmapper.go`, `priority.go`) and discovery's resource lists.
"""

from __future__ import annotations

import base64
import hashlib
import importlib
from collections.abc import Iterable
from functools import cache
from typing import Any, ClassVar, Self

from msgspec import Struct

from k8slab.errors import K8sLabError
from k8slab.kube.api import kinds


class NoMatch(K8sLabError):
    """Raised when a resource or kind name is unknown."""


class Subresource(Struct, frozen=True, gc=False):
    """A subresource such as `scale`, with its verbs and kind. An empty kind means the resource's own kind."""

    name: str
    verbs: tuple[str, ...]
    api_version: str = ""
    kind: str = ""


class Column(Struct, frozen=True, gc=False, kw_only=True):
    """A printer column of a custom resource (additionalPrinterColumns)."""

    name: str
    type: str
    path: str
    format: str = ""
    description: str = ""
    priority: int = 0


class Resource(Struct, frozen=True, gc=False, kw_only=True):
    """One resource of one group-version, as discovery lists it."""

    unchanging: ClassVar[bool] = True
    """Marks the resource as immutable, so copies of a cluster share it (`sim.deep_copy`)."""
    group: str
    version: str
    kind: str
    plural: str
    singular: str
    namespaced: bool
    short_names: tuple[str, ...] = ()
    categories: tuple[str, ...] = ()
    verbs: tuple[str, ...] = kinds.ALL_VERBS
    subresources: tuple[Subresource, ...] = ()
    custom: bool = False
    """Defined by a CustomResourceDefinition: its objects are `Unstructured`."""
    custom_list_kind: str = ""
    """The list kind of a custom resource, if its CustomResourceDefinition sets one."""
    storage_version: str = ""
    """The version in which a custom resource is stored."""
    selectable: tuple[str, ...] = ()
    """The fields of a custom resource that field selectors may name, besides name and namespace."""
    columns: tuple[Column, ...] = ()
    """The columns of a custom resource in Tables, besides the name; without any, the age is shown."""

    @property
    def api_version(self) -> str:
        """The apiVersion: `apps/v1`, or `v1` for the core group."""
        return f"{self.group}/{self.version}" if self.group else self.version

    @property
    def list_kind(self) -> str:
        """The kind of this resource's lists, such as `PodList`."""
        return self.custom_list_kind or f"{self.kind}List"

    @property
    def group_resource(self) -> str:
        """The name used in error messages: `deployments.apps`, or `pods` for the core group."""
        return f"{self.plural}.{self.group}" if self.group else self.plural

    @property
    def group_kind(self) -> str:
        """The name used in validation errors: `Deployment.apps`, or `Pod` for the core group."""
        return f"{self.kind}.{self.group}" if self.group else self.kind

    @property
    def cls(self) -> type:
        """The class of this resource's objects; its module is imported on first use."""
        return _unstructured() if self.custom or self.untyped else _load(self.group, self.version, self.kind)

    @property
    def untyped(self) -> bool:
        """True for a resource of an aggregated API, which has no schema here."""
        return self.group in kinds.UNTYPED

    @property
    def storage_version_hash(self) -> str:
        """Discovery's fingerprint of the version in etcd; empty for resources that are not stored."""
        if "list" not in self.verbs or self.kind == "ComponentStatus":
            return ""
        own = (self.group, self.storage_version or self.version)
        group, version = kinds.STORAGE.get((self.api_version, self.kind), own)
        digest = hashlib.sha256(f"{group}/{version}/{self.kind}".encode()).digest()
        return base64.b64encode(digest[:8]).decode()

    def empty(self) -> Any:
        """Return an object of this kind with only `apiVersion` and `kind` set."""
        return self.cls(apiVersion=self.api_version, kind=self.kind)

    def subresource(self, name: str) -> Subresource | None:
        """Return the named subresource, or None."""
        return next((entry for entry in self.subresources if entry.name == name), None)

    def names(self) -> tuple[str, ...]:
        """Return every name that kubectl accepts for this resource, in lower case."""
        return (self.plural, self.singular, *self.short_names, self.kind.lower())


class Scheme:
    """The resources of one API server. Only copies of the built-in `SCHEME` accept additions."""

    def __init__(self, resources: Iterable[Resource] = (), *, frozen: bool = False) -> None:
        self._resources: list[Resource] = []
        self._by_kind: dict[tuple[str, str], Resource] = {}
        self._by_name: dict[str, list[Resource]] = {}
        self._by_path: dict[tuple[str, str, str], Resource] = {}
        self._asked: dict[tuple[str, str | None, str | None], Resource] = {}
        self._frozen = False
        for resource in resources:
            self.add(resource)
        self._frozen = frozen

    def copy(self) -> Self:
        """Return a copy of the scheme to which custom resources can be added."""
        return type(self)(self._resources)

    def add(self, resource: Resource) -> None:
        """Register a resource, replacing any with the same group, version and plural."""
        self._refuse_when_frozen()
        self._asked.clear()
        self.remove(resource.group, resource.version, resource.plural)
        self._resources.append(resource)
        self._by_kind[resource.api_version, resource.kind] = resource
        self._by_path[resource.group, resource.version, resource.plural] = resource
        for name in dict.fromkeys(resource.names()):
            self._by_name.setdefault(name, []).append(resource)

    def remove(self, group: str, version: str, plural: str) -> None:
        """Unregister a resource; do nothing if it is unknown."""
        self._refuse_when_frozen()
        resource = self._by_path.pop((group, version, plural), None)
        if resource is None:
            return
        self._asked.clear()
        self._resources.remove(resource)
        self._by_kind.pop((resource.api_version, resource.kind), None)
        for name in dict.fromkeys(resource.names()):
            self._by_name[name].remove(resource)

    def all_resources(self) -> tuple[Resource, ...]:
        """Return all served resources, in discovery order."""
        return tuple(self._resources)

    def served(self, group: str, version: str, plural: str) -> Resource | None:
        """Return the resource for a request path, or None if the server would respond with 404."""
        return self._by_path.get((group, version, plural))

    def resource(self, name: str, group: str | None = None, version: str | None = None) -> Resource:
        """Find a resource by plural, singular, short name or kind, also as `deployments.apps` or `deployments.v1.apps`.

        If several groups match, the first in discovery order wins (core `events`); if several versions match, the
        preferred one wins. Raises `NoMatch` with kubectl's message.
        """
        wanted = (name, group, version)
        found = self._asked.get(wanted) or self._find(name.lower(), group, version)
        if found is None:
            raise NoMatch(f'the server doesn\'t have a resource type "{name.partition(".")[0]}"')
        self._asked[wanted] = found
        return found

    def _find(self, name: str, group: str | None, version: str | None) -> Resource | None:
        if group is None and "." in name:
            plural, _, rest = name.partition(".")
            middle, _, tail = rest.partition(".")
            return self._match(plural, tail, middle) or self._match(plural, rest, None)
        return self._match(name, group, version)

    def _match(self, name: str, group: str | None, version: str | None) -> Resource | None:
        matches = [entry for entry in self._by_name.get(name, ()) if version in (None, entry.version)]
        if group is None:
            return matches[0] if matches else None
        exact = [entry for entry in matches if entry.group == group]
        prefixed = [entry for entry in matches if group and entry.group.startswith(group)]
        return next(iter(exact or prefixed), None)

    def by_kind(self, api_version: str, kind: str) -> Resource:
        """Return the resource of a kind.

        Raise `NoMatch` (`no matches for kind "X" in version "Y"`) if it is unknown.
        """
        found = self._by_kind.get((api_version, kind))
        if found is None:
            raise NoMatch(f'no matches for kind "{kind}" in version "{api_version}"')
        return found

    def of(self, obj: Any) -> Resource:
        """Return the resource of a typed object, unstructured object or dict. Raise `NoMatch` if it is unknown."""
        if isinstance(obj, dict):
            return self.by_kind(obj.get("apiVersion") or "", obj.get("kind") or "")
        return self.by_kind(obj.apiVersion, obj.kind)

    def class_of(self, api_version: str, kind: str) -> type:
        """Return the class for a kind, even one without a resource (`Scale`). Raise `NoMatch` if it is unknown."""
        found = self._by_kind.get((api_version, kind))
        if found is not None:
            return found.cls
        if (api_version, kind) in kinds.EXTRA_KINDS:
            group, _, version = api_version.rpartition("/")
            return _load(group, version, kind)
        raise NoMatch(f'no matches for kind "{kind}" in version "{api_version}"')

    def _refuse_when_frozen(self) -> None:
        if self._frozen:
            raise TypeError("the built-in scheme is shared by all labs: add to a copy of it")

    def __reduce__(self) -> Any:
        return (_restore, (self._frozen, self._resources))

    @property
    def unchanging(self) -> bool:
        """True if the scheme is frozen, so copies of a cluster share it (`sim.deep_copy`)."""
        return self._frozen

    def __deepcopy__(self, memo: dict[int, Any]) -> Scheme:
        return self if self._frozen else self.copy()


def _restore(frozen: bool, resources: list[Resource]) -> Scheme:
    return SCHEME if frozen else Scheme(resources)


@cache
def _load(group: str, version: str, kind: str) -> type:
    prefix = "meta" if not group and kind in kinds.META_KINDS else group.partition(".")[0] or "core"
    return getattr(importlib.import_module(f"k8slab.kube.api.{prefix}_{version}"), kind)


@cache
def _unstructured() -> type:
    from k8slab.kube.api.unstructured import Unstructured

    return Unstructured


def _built_in() -> Iterable[Resource]:
    for group, version, rows in kinds.GROUPS:
        for row in rows:
            yield Resource(
                group=group,
                version=version,
                kind=row.kind,
                plural=row.plural,
                singular=row.kind.lower(),
                namespaced=row.namespaced,
                short_names=row.short,
                categories=row.categories,
                verbs=row.verbs,
                subresources=tuple(_subresource(row, name) for name in row.subresources),
            )


def _subresource(row: kinds.Row, name: str) -> Subresource:
    verbs, api_version, kind = kinds.SUBRESOURCES[name]
    return Subresource(name, verbs, api_version, kind.replace("*", row.kind))


SCHEME = Scheme(_built_in(), frozen=True)
