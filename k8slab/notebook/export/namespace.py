"""The limits of an export of one namespace: which objects, inputs and names belong to the others."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cached_property
from typing import TYPE_CHECKING, Any

from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.secret_masking import MASK
from k8slab.kube.etcd.renewal import Renewal
from k8slab.notebook.export.moment import inputs_of

if TYPE_CHECKING:
    from k8slab.base.sim.journal import Entry
    from k8slab.engine.cluster.cluster import Cluster

#: A name, or a part of one between dots, colons or slashes, as in `web.shop.svc`.
WORD = re.compile(r"[A-Za-z0-9][A-Za-z0-9-]*")
#: The name of an IPAddress object has dots.
_ADDRESS = re.compile(r"\d+(?:\.\d+){3}")
_NAME = re.compile(f"{_ADDRESS.pattern}|{WORD.pattern}")
#: A namespace in the first column of a table, or before an object's name.
_LISTED_NAMESPACE = re.compile(r"(?:^|(?<=^  ))[a-z0-9-]+(?=  )|(?<!\S)[a-z0-9-]+(?=/)", re.MULTILINE)
#: An object's name that is shorter is not looked for in text, because it also occurs as an ordinary word.
_MIN_LENGTH = 3


def is_within(namespace: str, chosen: str) -> bool:
    """Return whether an export has a namespace's objects. It always has those without a namespace."""
    return not chosen or namespace in ("", chosen)


class Scope:
    """The part of a cluster that an export may hold. Without a ``namespace``, that is all of it.

    Objects are left out by their namespace. What remains may still name them, as a preemption names its victim, so
    `text` masks those names. The names with which every cluster starts, such as `kube-scheduler`, stay readable.
    """

    def __init__(self, cluster: Cluster, namespace: str = "") -> None:
        self._cluster, self.namespace = cluster, namespace

    def includes(self, namespace: str | None) -> bool:
        """Return whether a namespace's objects are exported."""
        return is_within(namespace or "", self.namespace)

    def includes_object(self, obj: Any) -> bool:
        """Return whether an API object is exported."""
        return self.includes(self._home_of(obj))

    def includes_key(self, key: str) -> bool:
        """Return whether the object under a key of the store is exported."""
        return not self.namespace or key not in self._other_keys

    def includes_input(self, entry: Entry) -> bool:
        """Return whether a command, a fault or a load concerns only what is exported."""
        if not self.namespace:
            return True
        if entry.kind == "request":
            return self.includes(_namespace_of(entry)) and not self.mentions_other(entry.name)
        # The targets after the second one are data, such as a file's content.
        return not self.mentions_other(str(entry.data.get("targets", ())[:2] or [*entry.data.values()]))

    def includes_event(self, event: Any) -> bool:
        """Return whether an Event is about an exported object."""
        about = event.involvedObject
        return self.includes(about.namespace) if about.namespace else not self.mentions_other(about.name or "")

    def mentions_other(self, text: str) -> bool:
        """Return whether a text names another namespace, or one of its objects."""
        return bool(self.namespace) and not self._other_names.isdisjoint(_NAME.findall(text))

    def lists_other(self, output: str) -> bool:
        """Return whether a command's output has an object of another namespace, even of `default` or `kube-system`."""
        listed = _LISTED_NAMESPACE.findall(output) if self.namespace else ()
        return self.mentions_other(output) or not self._other_namespaces.isdisjoint(listed)

    def text(self, text: str) -> str:
        """Mask the names of the other namespaces and of their objects."""
        if not self.mentions_other(text):
            return text
        return _NAME.sub(lambda word: MASK if word[0] in self._other_names else word[0], text)

    @cached_property
    def versions(self) -> list[Any]:
        """Every retained version of every object, as the store's key and value."""
        store = self._cluster.store
        oldest = max(store.compacted, 1)
        found = [*store.range("/registry/", revision=oldest)]
        found += [entry.kv for entry in store.entries(oldest + 1) if not isinstance(entry, Renewal)]
        return [version for version in found if hasattr(version.value, "metadata")]

    @cached_property
    def _other_namespaces(self) -> set[str]:
        return {one.value.metadata.name for one in self.versions if one.value.kind == "Namespace"} - {self.namespace}

    @cached_property
    def _volume_homes(self) -> dict[str, str]:
        """The namespace of each PersistentVolume's latest claim, by the volume's name."""
        volumes = (one.value for one in self.versions if one.value.kind == "PersistentVolume")
        return {one.metadata.name: home for one in volumes if (home := field(one, "spec.claimRef.namespace"))}

    def _home_of(self, obj: Any) -> str:
        """Return an object's namespace. A cluster-scoped object that serves one object has the namespace of that."""
        match obj.kind:
            case "Namespace":
                home = obj.metadata.name
            case "PersistentVolume":
                home = self._volume_homes.get(obj.metadata.name)
            case "VolumeAttachment":
                home = self._volume_homes.get(field(obj, "spec.source.persistentVolumeName"))
            case "IPAddress":
                home = field(obj, "spec.parentRef.namespace")
            case _:
                home = obj.metadata.namespace
        return str(home or "")

    @cached_property
    def _other_keys(self) -> set[str]:
        return {one.key for one in self.versions if not self.includes(self._home_of(one.value))}

    @cached_property
    def _other_names(self) -> set[str]:
        namespaces, names, public = set[str](), set[str](), {"default", self.namespace}
        for version in self.versions:
            obj, home = version.value, self._home_of(version.value)
            if obj.kind == "Event":
                continue
            if obj.kind == "Node" or home == self.namespace or self.is_built_in(version):
                public.update(_names_in(obj))
            elif not self.includes(home):
                namespaces.add(home)
                names.add(obj.metadata.name)
        # A dry run has left no object.
        for entry in inputs_of(self._cluster):
            if entry.kind == "request" and not self.includes(home := _namespace_of(entry)):
                namespaces.add(home)
                names.add(entry.name)
        words = {word for word in _NAME.findall(" ".join(names)) if len(word) >= _MIN_LENGTH and not word.isdecimal()}
        return (words | namespaces) - set(_NAME.findall(" ".join(public)))

    def is_built_in(self, version: Any) -> bool:
        """Return whether one of the `versions` belongs to an object with which the cluster started."""
        write = self._cluster.trace.writes.get(version.create_revision)
        if write is None:  # The history was compacted.
            return self._home_of(version.value).startswith("kube-")
        return bool(write.time < 0)


def _namespace_of(request: Entry) -> str:
    return request.name if request.data.get("resource") == "namespaces" else str(request.data.get("namespace") or "")


def _names_in(obj: Any) -> Iterator[str]:
    """Yield the names that a replay shows of an object."""
    yield obj.metadata.name
    yield from (f"{key}={value}" for key, value in (obj.metadata.labels or {}).items() if obj.kind == "Pod")
    if obj.kind == "Pod" and obj.spec:
        yield from (f"{one.name} {one.image}" for one in (*(obj.spec.initContainers or ()), *obj.spec.containers))
