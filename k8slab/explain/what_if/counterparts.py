"""The objects of the other history that correspond to those with generated names, such as a Deployment's Pods."""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING, Any

from k8slab.errors import K8sLabError
from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.graph import Key, key_of, workload_of
from k8slab.explain.what_if.record import Record
from k8slab.kube.api.ownership import controller_of

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster

_WORD = re.compile(r"[a-z0-9][a-z0-9-]*")
_REVISION = "deployment.kubernetes.io/revision"


class Counterparts:
    """The names and UIDs that a replayed cluster has in place of the original's."""

    def __init__(self, record: Record, cluster: Cluster) -> None:
        self._record, self._cluster = record, cluster
        self._by_name: dict[str, list[Any]] = {}
        self._by_uid: dict[str, Any] = {}
        for key, versions in record.versions.items():
            self._by_uid.update((one.object.metadata.uid, one.object) for one in versions)
            if _family(versions[0].object):
                self._by_name.setdefault(key.name, []).append(versions[0].object)
        self._chosen: dict[Key, str] = {}
        self._taken: set[Key] = set()

    def followed(self, data: dict[str, Any]) -> dict[str, Any]:
        """Return an input's data with this cluster's names and UIDs. It is the same object if they are the same."""
        text = json.dumps(data)
        changed = _WORD.sub(lambda word: self._word(word[0], data.get("namespace")), text)
        return data if changed == text else dict(json.loads(changed))

    def _word(self, word: str, namespace: str | None) -> str:
        if (original := self._by_uid.get(word)) is not None:
            found = self._get(original, self._name(original))
            return word if found is None else str(found.metadata.uid)
        named = self._by_name.get(word, [])
        original = next((one for one in named if one.metadata.namespace == namespace), named[0] if named else None)
        return word if original is None else self._name(original)

    def _name(self, original: Any) -> str:
        """Return the name of an object's counterpart. Without one, it is the object's own name."""
        key = key_of(original)
        first = self._record.versions[key][0].object
        if key not in self._chosen and (family := _family(first)):
            # An object with the same name is the one that the user's command would have reached.
            same = self._get(first, key.name)
            others = [same] if same else [one for one in self._list(first) if _family(one) == family]
            free = [one for one in others if key_of(one) not in self._taken]
            if free:
                self._chosen[key] = min(free, key=lambda one: self._distance(key, one)).metadata.name
                self._taken.add(key._replace(name=self._chosen[key]))
        return self._chosen.get(key, key.name)

    def _distance(self, key: Key, other: Any) -> tuple[Any, ...]:
        """Rank a candidate: one that is not being deleted, of the same revision, on the same node, and then by age."""
        original, versions = self._record.newest(key), self._record.versions
        revisions = {_revision(one.object) for one in versions.get(_versioned(original), versions[key])}
        versioned = self._find(*_versioned(other)) or other
        return (
            other.metadata.deletionTimestamp is not None,
            _revision(versioned) not in revisions,
            field(other, "spec.nodeName") != field(original, "spec.nodeName"),
            other.metadata.creationTimestamp != original.metadata.creationTimestamp,
            other.metadata.name,
        )

    def _get(self, original: Any, name: str) -> Any:
        return self._find(original.kind, original.metadata.namespace, name)

    def _find(self, kind: str, namespace: str | None, name: str) -> Any:
        try:
            return self._cluster.snapshot().get(kind, namespace, name)
        except K8sLabError:  # The CustomResourceDefinition does not exist.
            return None

    def _list(self, original: Any) -> tuple[Any, ...]:
        try:
            return self._cluster.snapshot().list(original.kind, original.metadata.namespace)
        except K8sLabError:  # The CustomResourceDefinition does not exist.
            return ()


def _family(obj: Any) -> str:
    """Return what the objects share that can replace each other, or "" if the object's name is not generated."""
    meta, owner = obj.metadata, controller_of(obj)
    if obj.kind == "PersistentVolume" and meta.name == f"pvc-{field(obj, 'spec.claimRef.uid')}":
        return f"{obj.spec.claimRef.namespace}/{obj.spec.claimRef.name}"
    has_ordinal = owner is not None and (obj.kind, owner.kind) == ("Pod", "StatefulSet")
    if has_ordinal or not (meta.generateName or (owner and obj.kind in ("ReplicaSet", "ControllerRevision"))):
        return ""
    if owner is None:
        return str(meta.generateName)
    # A DaemonSet's Pod on another node is no replacement.
    place = field(obj, "spec.affinity.nodeAffinity") if owner.kind == "DaemonSet" else ""
    return f"{workload_of(obj)} {place}"


def _versioned(obj: Any) -> Key:
    """Return the object that has an object's revision: a Pod's ReplicaSet, or the object itself."""
    owner, key = controller_of(obj), key_of(obj)
    return Key("ReplicaSet", key.namespace, str(owner.name)) if owner and owner.kind == "ReplicaSet" else key


def _revision(obj: Any) -> Any:
    return (obj.metadata.annotations or {}).get(_REVISION) or field(obj, "revision")
