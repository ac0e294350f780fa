"""Updates of managedFields after a write, cached across similar writes.

Components make the same change to thousands of objects: for example, the scheduler adds the same condition to every
preemption victim.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Hashable
from functools import lru_cache, partial
from operator import is_
from typing import Any, NamedTuple

import msgspec
from msgspec.structs import astuple

from k8slab.kube.api.meta_v1 import ManagedFieldsEntry
from k8slab.kube.rules.apply import Managers, Path, compared, differing, structure_of, update
from k8slab.kube.rules.apply.managers import MAX_UPDATERS, Manager

Entries = tuple[ManagedFieldsEntry, ...]
MAX_ALIKE = 4096
"""Size limit, in bytes of JSON, for caching a difference. Larger differences rarely repeat."""
PARTS = ("metadata", "spec", "status")
"""The top-level fields for which `differing` reports only the subfields that differ."""
UNCHANGED: Entries = ()
"""Sentinel result: the write changed no field that a manager can own."""
NOW = "now"
_ENCODE = msgspec.json.Encoder().encode
_AFTER = b"|".join(b'(?<=%s":")' % name for name in (b"Time", b"Timestamp", b'"message', b'"reason'))
_SAID = re.compile(rb'":"(?:%s)([^"\\]*(?:\\.[^"\\]*)*)"' % _AFTER)
"""Matches timestamp, message and reason values. They are never list keys, so no field path contains them.

The names are matched by lookbehind, because a pattern that starts with a literal is much faster.
"""
SERVERS_OWN = frozenset(
    ("f:metadata", f"f:{name}")
    for name in (
        "name",
        "namespace",
        "creationTimestamp",
        "selfLink",
        "uid",
        "clusterName",
        "generation",
        "managedFields",
        "resourceVersion",
    )
) | {("f:apiVersion",), ("f:kind",), ("f:metadata",)}


class Writer(NamedTuple):
    """The field manager of a write, with the API version and the time."""

    manager: Manager
    api_version: str
    time: str | None


def account(managers: Managers, changed: tuple[set[Path], set[Path], set[Path]], who: Writer) -> Entries | None:
    """Return managedFields after a write that added, removed and modified these paths. Change `managers` in place."""
    added, removed, modified = (paths - SERVERS_OWN for paths in changed)
    if not (added or removed or modified):
        return UNCHANGED
    update(managers, who.manager, added, removed, modified, who.api_version, who.time)
    return managers.entries()


class Difference:
    """The difference between two objects of a built-in class, usable as a cache key (class and text)."""

    __slots__ = ("after", "before", "cls", "text")

    def __init__(self, old: Any, new: Any) -> None:
        self.cls: type = type(new)
        before, after = differing(old, new)
        self.before, self.after = _mask_strings(before, "before"), _mask_strings(after, "after")
        self.text = _numbered(_ENCODE((self.before, self.after)))

    def __hash__(self) -> int:
        return hash(self.text)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Difference) and self.text == other.text and self.cls is other.cls


def _numbered(text: bytes) -> bytes:
    """Replace timestamps and messages with numbers, because only their equality matters."""
    found: dict[bytes, int] = {}
    return _SAID.sub(lambda said: b'":%d' % found.setdefault(said[1], len(found)), text)


def _mask_strings(fields: dict[str, Any], text: str) -> dict[str, Any]:
    """Replace the string values of differing fields with `text`; the changed paths do not depend on them."""
    return {
        name: {key: text if type(each) is str else each for key, each in value.items()}
        if name in PARTS and type(value) is dict
        else value
        for name, value in fields.items()
    }


class Stored:
    """A cache key for stored managedFields. Two keys are equal if their entries share the same field set objects.

    With ``ever``, the entries' timestamps are ignored.
    """

    __slots__ = ("entries", "key")

    def __init__(self, entries: Entries, ever: bool = False) -> None:
        self.entries = entries
        self.key = tuple(
            (one.manager, one.operation, one.apiVersion, ever or one.time, one.subresource, id(one.fieldsV1))
            for one in entries
        )

    def __hash__(self) -> int:
        return hash(self.key)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Stored) and self.key == other.key


class Alike:
    """A bounded cache keyed by object identity, so that similar writes share their results."""

    def __init__(self, most: int) -> None:
        self._most = most
        self._found: dict[tuple[Any, ...], tuple[Any, Any]] = {}

    def find(self, things: tuple[Any, ...], besides: Hashable, work: Callable[[], Any]) -> Any:
        """Return the cached result for `things` (by identity) and `besides` (by equality), or call `work`."""
        key = (*map(id, things), besides)
        found = self._found.get(key)
        if found is None:
            if len(self._found) >= self._most:
                self._found.clear()
            # Keep references to the objects so that their ids are not reused.
            found = self._found[key] = (things, work())
        return found[1]


_PATCHES = Alike(1024)


def entries_after_patch(old: Any, new: Any, who: Writer, patched: Any) -> Entries | None:
    """Return `entries_after`, cached if the object changed only through a patch (`merging.Patched`)."""
    if patched is None or patched.change is None or not all(map(is_, astuple(new), astuple(patched.obj))):
        return entries_after(old, new, who)
    things = (patched.change, new.metadata.managedFields)
    entries: Entries | None = _PATCHES.find(things, (who, patched.texts), partial(entries_after, old, new, who))
    return entries


def entries_after(old: Any, new: Any, who: Writer) -> Entries | None:
    """Return managedFields after a write to a built-in object. `new` must still have the stored entries.

    Raises TypedError if list items lack the keys that identify them.
    """
    difference = Difference(old, new)
    work = _entries_after if len(difference.text) <= MAX_ALIKE else _entries_after.__wrapped__
    return work(Stored(new.metadata.managedFields), difference, who)


@lru_cache(maxsize=512)
def _entries_after(stored: Stored, difference: Difference, who: Writer) -> Entries | None:
    if len(stored.entries) >= MAX_UPDATERS:
        # At the limit the oldest managers lose their entries, so the timestamps matter.
        return account(Managers.read(stored.entries, stored=True), _changed(difference), who)
    found = _entries_without_times(Stored(stored.entries, ever=True), difference, who.manager, who.api_version)
    if not found:
        return found
    times = {str(place): one.time for place, one in enumerate(stored.entries)} | {NOW: who.time}
    return tuple(sorted((one.replace(time=times[one.time or ""]) for one in found), key=_order))


def _order(entry: ManagedFieldsEntry) -> tuple[str, ...]:
    return tuple(
        each or "" for each in (entry.operation, entry.time, entry.manager, entry.apiVersion, entry.subresource)
    )


@lru_cache(maxsize=512)
def _entries_without_times(
    stored: Stored, difference: Difference, manager: Manager, api_version: str
) -> Entries | None:
    """Compute managedFields independently of time. Each timestamp is the index of its old entry, or ``NOW``."""
    numbered = [one.replace(time=str(place)) for place, one in enumerate(stored.entries)]
    return account(Managers.read(numbered, stored=True), _changed(difference), Writer(manager, api_version, NOW))


@lru_cache(maxsize=512)
def _changed(difference: Difference) -> tuple[set[Path], set[Path], set[Path]]:
    """Return the added, removed and modified paths, which do not depend on managers or timestamps."""
    return compared(difference.before, difference.after, structure_of(difference.cls))
