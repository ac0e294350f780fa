"""Comparison of a disturbed run with the undisturbed one, ignoring what may differ between two correct runs."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Any

from k8slab.base.i18n import ENGLISH, _, language, ngettext
from k8slab.engine.cluster.cluster import Cluster
from k8slab.engine.cluster.extensions.disturbances import Written
from k8slab.engine.controllers.statefulset.identity import NAME_LABEL
from k8slab.kube.api.codec import to_dict

#: Events and Leases describe activity, and ControllerRevisions depend on which versions a controller saw.
IGNORED_KINDS = ("Event", "Lease", "ControllerRevision", "IPAddress")
IGNORED_METADATA = ("uid", "generation", "managedFields", "generateName")
IGNORED_FIELDS = ("resourceVersion", "nodePort")
#: Values that the cluster draws, allocates or reads from its clock: UIDs, times, IP addresses and token volumes.
VOLATILE = re.compile(
    r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?"
    r"|\b\d{1,3}(\.\d{1,3}){3}\b|(?<=kube-api-access-)\w{5}"
)
_BOOKKEEPING = ("deployment.kubernetes.io/", "endpoints.kubernetes.io/")
_NUMBER = re.compile(r"\d+")
_VERSION_FIELD = re.compile(r"resource.?version$", re.IGNORECASE)
Key = tuple[str, str, str]
"""An object's kind, namespace and name, with `*` in place of a generated suffix."""


class Outcome:
    """The objects of a cluster at the end of a run.

    Args:
        cluster: The cluster.
        since: The revision at which the run began.
        writes: The writes of the components under test.
    """

    def __init__(self, cluster: Cluster, since: int, writes: Iterable[Written]) -> None:
        self.writes = list(writes)
        stored = [one for one in cluster.store.range("/registry/") if _is_compared(one.value)]
        self._objects = {one.key: one.value for one in stored}
        earlier = [event.prev for event in cluster.store.events(max(since + 1, cluster.store.compacted)) if event.prev]
        self.changed = {one.key for one in stored if one.mod_revision > since} | {one.key for one in earlier}
        self._stems = {
            one.value.metadata.name: f"{one.value.metadata.generateName}*"
            for one in (*stored, *earlier)
            if _is_compared(one.value) and _has_random_name(one.value)
        }
        self._generated = re.compile("|".join(map(re.escape, sorted(self._stems, key=len, reverse=True))) or "$^")
        self._versions = {str(one.mod_revision): one.key for one in (*stored, *earlier) if _is_compared(one.value)}
        self._nodes = set(cluster.kubelets)
        self._plain: dict[str, tuple[Key, Any]] = {}

    def difference(self, expected: Outcome) -> str:
        """Describe the most telling difference from the undisturbed run, or return "" if there is none."""
        keys = sorted(self.changed | expected.changed)
        got, wanted = self._grouped(keys), expected._grouped(keys)
        for key in got.keys() & wanted.keys():
            if (ours := got[key]) != (theirs := wanted[key]):
                got[key] = self._aligned(ours, theirs, expected)
        written = {write.kind for write in (*self.writes, *expected.writes)}
        differing = [key for key in sorted(got.keys() | wanted.keys()) if got.get(key) != wanted.get(key)]
        if not differing:
            return self._surplus(expected)
        key = min(differing, key=lambda key: (key[0] not in written, len(got.get(key, ())) == len(wanted.get(key, ()))))
        kind, name, ours, theirs = key[0], key[2], got.get(key, []), wanted.get(key, [])
        if len(ours) == len(theirs):
            one = next((one for one in ours if ours.count(one) > theirs.count(one)), ours[0])
            other = next((other for other in theirs if theirs.count(other) > ours.count(other)), theirs[0])
            path, value, right = next(_fields(one, other))
            text = _("{path} of {kind} {name} is {value} instead of {expected}")
            return text.format(path=path, kind=kind, name=name, value=_shown(value), expected=_shown(right))
        if not name.endswith("*"):
            text = _("{kind} {name} is left over") if ours else _("{kind} {name} is missing")
            return text.format(kind=kind, name=name)
        count = len(ours)
        text = ngettext(
            "there is {n} {kind} instead of {expected}", "there are {n} {kind} instead of {expected}", count
        )
        return text.format(n=count, kind=_noun(kind, count), expected=len(theirs))

    def _aligned(self, ours: Any, theirs: Any, expected: Outcome, field: str = "") -> Any:
        """Return `ours` with the undisturbed run's values wherever only a recorded resourceVersion differs."""
        if ours == theirs or type(ours) is not type(theirs):
            return ours
        if isinstance(ours, dict):
            return {key: self._aligned(item, theirs.get(key), expected, key) for key, item in ours.items()}
        if isinstance(ours, list):
            options = [[self._aligned(item, other, expected, field) for other in theirs] for item in ours]
            left, result = list(theirs), []
            for item, aligned in zip(ours, options, strict=True):
                result.append(next((one for one in aligned if one in left), aligned[0] if len(aligned) == 1 else item))
                if result[-1] in left:
                    left.remove(result[-1])
            return sorted(result, key=_json)
        if _NUMBER.split(str(ours)) != _NUMBER.split(str(theirs)):
            return ours
        if _VERSION_FIELD.search(field):
            return theirs
        # Under any other field name, two numbers in a string must be versions of the same object.
        pairs = zip(_NUMBER.findall(str(ours)), _NUMBER.findall(str(theirs)), strict=True)
        is_same = all(one == other or self._versioned(one) == expected._versioned(other) for one, other in pairs)
        return theirs if is_same and isinstance(ours, str) else ours

    def _versioned(self, number: str) -> str:
        """Return the key of the object that had this resourceVersion, or the number itself if there is none."""
        return self._text(self._versions.get(number, number))

    def _surplus(self, expected: Outcome) -> str:
        """Describe objects that were created in excess, even if they were deleted again."""
        allowed = expected._peaks()
        for (kind, owner), peak in self._peaks().items():
            if peak > allowed.get((kind, owner), peak):
                text = _("there are {n} {kind} at one point instead of at most {expected}")
                return text.format(n=peak, kind=_noun(kind, peak), expected=allowed[kind, owner])
        return ""

    def _peaks(self) -> Counter[tuple[str, str]]:
        peaks: Counter[tuple[str, str]] = Counter()
        for write in self.writes:
            if write.siblings:
                group = (write.kind, self._normalized(write.owner))
                peaks[group] = max(peaks[group], write.siblings)
        return peaks

    def _grouped(self, keys: Iterable[str]) -> dict[Key, list[Any]]:
        groups: dict[Key, list[Any]] = {}
        for key in keys:
            obj = self._objects.get(key)
            if obj is not None and not _is_old_replica_set(obj):
                if key not in self._plain:
                    name = self._text(obj.metadata.name)
                    self._plain[key] = (obj.kind, obj.metadata.namespace or "", name), self._normalized(_essential(obj))
                groups.setdefault(self._plain[key][0], []).append(self._plain[key][1])
        return {key: sorted(objects, key=_json) for key, objects in groups.items()}

    def _normalized(self, value: Any) -> Any:
        if isinstance(value, dict):
            return {self._text(key): self._normalized(item) for key, item in value.items() if key not in IGNORED_FIELDS}
        if isinstance(value, list):
            return sorted(map(self._normalized, value), key=_json)
        if isinstance(value, str):
            return "a node" if value in self._nodes else self._text(value)
        return value

    def _text(self, text: str) -> str:
        return VOLATILE.sub("*", self._generated.sub(lambda found: self._stems.get(found[0], ""), text))


def _is_compared(value: Any) -> bool:
    return hasattr(value, "metadata") and value.kind not in IGNORED_KINDS


def _has_random_name(obj: Any) -> bool:
    """Return whether an object's name has a generated suffix. A StatefulSet's Pod has `generateName`, but no suffix."""
    return bool(obj.metadata.generateName) and NAME_LABEL not in (obj.metadata.labels or {})


def _is_old_replica_set(obj: Any) -> bool:
    """Return whether this is an empty ReplicaSet of a rollout, which a late controller never creates."""
    if obj.kind != "ReplicaSet" or not obj.metadata.ownerReferences or obj.apiVersion != "apps/v1":
        return False
    return obj.spec.replicas == 0


def _essential(obj: Any) -> dict[str, Any]:
    """Return an object as plain data, without the fields that record how it reached its state."""
    data = to_dict(obj)
    metadata, status = data["metadata"], data.get("status")
    annotations = metadata.pop("annotations", {})
    metadata["annotations"] = {key: value for key, value in annotations.items() if not key.startswith(_BOOKKEEPING)}
    if isinstance(status, dict):
        conditions = status.get("conditions")
        if isinstance(conditions, list) and all(isinstance(one, dict) for one in conditions):
            status["conditions"] = {str(one.get("type")): one.get("status") for one in conditions}
        if "observedGeneration" in status:
            is_current = status["observedGeneration"] == metadata.get("generation")
            status["observedGeneration"] = "current" if is_current else "outdated"
        if obj.kind in ("Pod", "Node"):
            # The kubelet's details depend on the node and on the images that it has.
            data["status"] = {"phase": status.get("phase"), "ready": status.get("conditions", {}).get("Ready")}
    data["metadata"] = {key: value for key, value in metadata.items() if key not in IGNORED_METADATA}
    return data


def _fields(one: Any, other: Any, path: str = "") -> Iterator[tuple[str, Any, Any]]:
    """Yield the path and both values of each field that differs."""
    if isinstance(one, dict) and isinstance(other, dict):
        for key in dict.fromkeys((*one, *other)):
            yield from _fields(one.get(key, _UNSET), other.get(key, _UNSET), f"{path}.{key}")
    elif one != other:
        if isinstance(one, list) and isinstance(other, list) and len(one) == len(other):
            for item, counterpart in zip(one, other, strict=True):
                yield from _fields(item, counterpart, f"{path}[*]")
        else:
            yield path.lstrip("."), one, other


_UNSET = object()


def _shown(value: Any) -> str:
    if value is _UNSET or value is None:
        return _("not set")
    text = _json(value)
    if isinstance(value, list) and len(text) > 60:
        return _("a list of {n}").format(n=len(value))
    return text if len(text) <= 60 else f"{text[:57]}..."


def _json(value: Any) -> str:
    return json.dumps(value, sort_keys=True, ensure_ascii=False)


def _noun(kind: str, count: int) -> str:
    """Return a kind in the singular or the English plural."""
    if count == 1 or language() != ENGLISH:
        return kind
    return re.sub(r"(?<=[^aeiou])y$", "ie", kind) + ("es" if kind.endswith("s") else "s")
