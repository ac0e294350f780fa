"""The desired state that a learner has declared on a lab, derived from the lab's journal.

The journal is used instead of the stored objects, because those also have the values that this cluster's API server
and controllers assigned, such as a Pod's node or an autoscaler's replica count.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol

from k8slab.base.lazy import lazy_imports
from k8slab.errors import K8sLabError
from k8slab.explain.hints.manifest import field, objects_in
from k8slab.kube.api import codec
from k8slab.kube.api.request import JSON_PATCH, MERGE_PATCH

# The grader's supervisor imports this module, but derives no answers.
with lazy_imports(globals()):
    from k8slab.kube.rules.patch import json_patch, merge_patch, merge_three_way, strategic_merge, three_way
    from k8slab.programs.kubectl.lastapplied import last_applied

if TYPE_CHECKING:
    from k8slab.base.sim.journal import Entry
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.kube.api.scheme import Resource
    from k8slab.kube.client.client import Client

Object = dict[str, Any]
#: These kinds describe one cluster, so they cannot be applied to another.
_LOCAL_KINDS = ("Node", "Event")
_DIRECTIVES = ("$retainKeys", "$setElementOrder/", "$deleteFromPrimitiveList/")
_METADATA = ("name", "namespace", "labels", "annotations", "finalizers", "ownerReferences")
_ASSIGNED_ANNOTATIONS = ("kubectl.kubernetes.io/last-applied", "deployment.kubernetes.io/revision", "pv.kubernetes.io/")


class Lab(Protocol):
    """The part of a lab that is read. This module is outside `lab`, so that loading a check imports no engine."""

    cluster: Cluster

    @property
    def client(self) -> Client:
        """The administrator's client."""


class Key(NamedTuple):
    """The identity of an object. The namespace of a cluster-scoped object is empty."""

    kind: str
    namespace: str
    name: str


@dataclass(eq=False)
class YamlCell:
    """One run of a YAML cell. It stands for its journal ``entries``, which omit unchanged and rejected objects.

    ``namespace`` is that of kubectl's context. If kubectl failed, ``accepted`` lists the objects that it applied, as
    ``kind/name`` in lower case. A run is stale once the learner has deleted the cell or run it again.
    ``answer_cell`` is the number of the exercise's answer cell, or 0 for any other cell.
    """

    id: str | None
    text: str
    lab: Lab
    entries: range
    namespace: str
    accepted: list[str] | None = None
    is_stale: bool = False
    answer_cell: int = 0

    def objects(self) -> list[Object]:
        """Return the cell's objects; none if it is not valid YAML."""
        try:
            return [one for one in codec.load_documents(self.text) if isinstance(one, dict)]
        except K8sLabError:
            return []


@dataclass(eq=False)
class Declared:
    """An object's desired state, with the cell or the field manager (such as ``kubectl-run``) that declared it.

    ``applied`` is its last applied configuration. ``is_given`` is true if only the exercise has written it.
    ``position`` is the journal index of the last command that wrote it. ``answer_cells`` has the number of the answer
    cell for each write, or 0 for a write from elsewhere.
    """

    key: Key
    body: Object
    cell: YamlCell | None = None
    manager: str = ""
    applied: Object | None = None
    is_given: bool = False
    position: int = -1
    answer_cells: tuple[int, ...] = ()

    @property
    def answer_cell(self) -> int:
        """The number of the first answer cell that wrote the object, or 0."""
        return next(filter(None, self.answer_cells), 0)


class AnswerRun(NamedTuple):
    """One run of an exercise's answer cell: the cell's number, and the journal entries that it added to a lab."""

    number: int
    lab: Lab
    entries: range


class Start(NamedTuple):
    """The lab as the learner received it: the length of its journal, and the namespace of kubectl's context."""

    position: int = 0
    namespace: str = "default"


def declared_on(
    lab: Lab, cells: Sequence[YamlCell], start: Start, end: int | None = None, runs: Sequence[AnswerRun] = ()
) -> list[Declared]:
    """Return the objects that the learner created or changed in the first ``end`` journal entries, oldest first."""
    state, position = _State(lab, start), 0
    answer_cells = {index: run.number for run in runs if run.lab is lab for index in run.entries}
    with lab.cluster.gate.lock:
        entries = lab.cluster.journal.entries[:end]
        for cell in (*cells, None):
            for index, entry in enumerate(entries[position : cell.entries.start if cell else None], position):
                if entry.kind == "request":
                    state.add_request(entry, index, answer_cells.get(index, 0))
            if cell:
                state.add_cell(cell, with_rejected=cell is cells[-1])
                position = cell.entries.stop
        return [one for one in state.objects.values() if state.counts(one)]


class _State:
    """The declared objects of a lab, while its journal is read."""

    def __init__(self, lab: Lab, start: Start) -> None:
        self.objects: dict[Key, Declared] = {}
        self._cluster, self._scheme, self._start = lab.cluster, lab.client.scheme, start
        self._generated: set[str] = set()

    def counts(self, one: Declared) -> bool:
        """Return whether an object is the learner's, and still wanted."""
        if one.cell:
            return not one.cell.is_stale
        owners = field(one.body, "metadata", "ownerReferences") or ()
        if one.is_given or any(field(owner, "controller") for owner in owners):
            return False
        # A finished Job may have deleted itself.
        return field(one.body, "spec", "ttlSecondsAfterFinished") is not None or self._stored(one.key) is not None

    def add_cell(self, cell: YamlCell, with_rejected: bool) -> None:
        """Apply a cell's objects. The latest cell's rejected objects are kept, so that a check reports the error."""
        for body in cell.objects():
            kind, name = str(body.get("kind")), str(field(body, "metadata", "name"))
            namespace = str(field(body, "metadata", "namespace") or cell.namespace)
            resource = None
            with suppress(K8sLabError):
                resource = self._scheme.by_kind(str(body.get("apiVersion")), kind)
            key = Key(kind, "" if resource and not resource.namespaced else namespace, name)
            is_accepted = cell.accepted is None or f"{kind}/{name}".lower() in cell.accepted
            if not (is_accepted or with_rejected) or (cell.is_stale and key in self.objects):
                continue
            if key.namespace and cell.namespace != self._start.namespace and isinstance(body.get("metadata"), dict):
                body["metadata"]["namespace"] = namespace
            old = self.objects.pop(key, None)
            merged = _reapplied(old, body, resource) if old and resource and is_accepted else body
            answer_cells = (*(old.answer_cells if old else ()), cell.answer_cell)
            self.objects[key] = Declared(key, merged, cell, applied=body, answer_cells=answer_cells)

    def add_request(self, entry: Entry, position: int, answer_cell: int) -> None:
        """Apply a write request."""
        data, verb = entry.data, entry.data["verb"]
        resource = self._scheme.served(data.get("group", ""), data.get("version", "v1"), data["resource"])
        if resource is None or resource.kind in _LOCAL_KINDS or "patch" not in resource.verbs:
            return
        if field(data, "options", "dry_run") or data.get("subresource", "") not in ("", "scale", "resize"):
            return
        body = data.get("body")
        body = next(iter(objects_in(body)), None) if isinstance(body, str) else body
        name = str(data.get("name") or field(body, "metadata", "name") or "")
        key = Key(resource.kind, (data.get("namespace") or "") if resource.namespaced else "", name)
        if verb in ("delete", "deletecollection"):
            self.objects = {own: one for own, one in self.objects.items() if not self._deletes(key, own)}
            return
        if verb == "create" and not name:
            key = key._replace(name=self._generated_name(entry, key, str(field(body, "metadata", "generateName"))))
        if verb == "create":
            self.objects.pop(key, None)
        one = self.objects.get(key) or Declared(key, {}, manager=field(data, "options", "field_manager") or "")
        written = _written(one.body, body, data, resource) or self._stored(key)
        if written:
            with suppress(ValueError):
                one.applied = last_applied(written) or one.applied
            one.body, one.is_given = _portable(written, key, resource), position < self._start.position
            one.position, one.answer_cells = position, (*one.answer_cells, answer_cell)
            self.objects[key] = one

    def _deletes(self, target: Key, key: Key) -> bool:
        if not target.name:
            return key[:2] == target[:2] and self._stored(key) is None
        return key == target or (target.kind == "Namespace" and key.namespace == target.name)

    def _stored(self, key: Key) -> Object | None:
        try:
            found = self._cluster.reader.get(key.kind, key.name, key.namespace or None)
        except K8sLabError:
            return None
        return None if found.metadata.deletionTimestamp else codec.to_dict(found)

    def _generated_name(self, entry: Entry, key: Key, prefix: str) -> str:
        """Return the name that the API server generated for a request, which only the history has."""
        from k8slab.kube.apiserver.registry.endpoint import storage_prefix
        from k8slab.kube.apiserver.verbs.create import GENERATED_BASE

        folder = storage_prefix(self._scheme.resource(key.kind)) + (f"{key.namespace}/" if key.namespace else "")
        for write in self._cluster.trace.writes.values():
            if write.time < entry.time or write.key in self._generated:
                continue
            name = write.key.removeprefix(folder)
            if name[:-5] == prefix[:GENERATED_BASE] and key._replace(name=name) not in self.objects:
                self._generated.add(write.key)
                return name
        return prefix


def _reapplied(old: Declared, body: Object, resource: Resource) -> Object:
    """Return an object after a cell has applied ``body``. As with kubectl, fields that commands added are kept."""
    if old.is_given or old.body is old.applied or old.body.get("apiVersion") != body["apiVersion"]:
        return body
    if old.applied is None:
        # A deep merge would keep the containers and selectors of an earlier attempt with `kubectl create`.
        maps = [name for name in body if isinstance(body[name], dict) and isinstance(old.body.get(name), dict)]
        return old.body | body | {name: old.body[name] | body[name] for name in maps}
    if resource.custom:
        return merge_patch(old.body, merge_three_way(old.applied, body, old.body))
    try:
        patch = three_way(old.applied, body, old.body, resource.cls)
        return dict(_without_directives(strategic_merge(old.body, patch, resource.cls)))
    except K8sLabError:
        return body


def _written(old: Object, body: Any, request: Object, resource: Resource) -> Object | None:
    """Return an object after a request, or None if the result depends on fields that only the stored object has."""
    if request.get("subresource") == "scale" and isinstance(body, dict):
        return merge_patch(old, {"spec": {"replicas": field(body, "spec", "replicas") or 0}}) if old else None
    if request["verb"] != "patch" or (not old and field(body, "kind")):
        return body if isinstance(body, dict) else None
    if not old or body is None:
        return None
    try:
        if request.get("content_type") == JSON_PATCH:
            return dict(json_patch(old, body))
        if request.get("content_type") == MERGE_PATCH or resource.custom:
            return merge_patch(old, body)
        return dict(_without_directives(strategic_merge(old, body, resource.cls)))
    except K8sLabError:
        return None


def _without_directives(value: Any) -> Any:
    """Remove a patch's directives, which stay in fields that only the stored object had, as defaults."""
    if isinstance(value, dict):
        return {key: _without_directives(item) for key, item in value.items() if not key.startswith(_DIRECTIVES)}
    return list(map(_without_directives, value)) if isinstance(value, list) else value


def _portable(body: Object, key: Key, resource: Resource) -> Object:
    """Return an object with its name and namespace, and without the values that are valid only in its own cluster."""
    metadata = body.get("metadata") or {}
    changes: Object = {name: None for name in metadata if name not in _METADATA}
    changes |= {"name": key.name, "namespace": key.namespace or None}
    annotations = metadata.get("annotations") or {}
    assigned = {name: None for name in annotations if name.startswith(_ASSIGNED_ANNOTATIONS)}
    changes["annotations"] = assigned if len(assigned) < len(annotations) else None
    patch: Object = {"metadata": changes, "status": None}
    # Only an object that was read from the cluster has a UID, and with it the API server's values.
    if metadata.get("uid") and (spec := _assigned(key.kind, body.get("spec") or {})):
        patch["spec"] = spec
    return merge_patch({"apiVersion": resource.api_version, "kind": key.kind} | body, patch)


def _assigned(kind: str, spec: Object) -> Object:
    """Return a merge patch that removes the values that the control plane assigns to a spec."""
    if kind == "Service" and spec.get("clusterIP") != "None":
        return {"clusterIP": None, "clusterIPs": None}
    if kind == "Job" and not spec.get("manualSelector"):
        labels = {"controller-uid": None, "batch.kubernetes.io/controller-uid": None}
        return {"selector": None, "template": {"metadata": {"labels": labels}}}
    name = {"Pod": "nodeName", "PersistentVolumeClaim": "volumeName", "PersistentVolume": "claimRef"}.get(kind)
    return {name: None} if name else {}
