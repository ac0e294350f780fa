"""The store and the record of who wrote what, from the records of a kept cluster's history."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import msgspec

from k8slab.api.codec import from_dict
from k8slab.api.fixed import fix
from k8slab.api.scheme import SCHEME, NoMatch
from k8slab.apiserver.meta import stamp
from k8slab.apiserver.renewals import Renewals
from k8slab.cluster.persistence.formats import FormatError
from k8slab.etcd.renewal import Renewal
from k8slab.etcd.store import Event, KeyValue, Store
from k8slab.sim.causes import Trace, Write
from k8slab.sim.clock import Clock

Record = dict[str, Any]


class History:
    """Puts a store together again, revision by revision.

    Args:
        clock: the lab's.
        trace: is told who wrote.
    """

    def __init__(self, clock: Clock, trace: Trace) -> None:
        self.clock, self.trace = clock, trace
        self._make: Any = Renewals(SimpleNamespace(clock=clock))  # they ask it for the time
        self._writes: dict[int, Record] = {}
        self._begun: dict[int, list[Record]] = {}
        self._renewed: dict[int, Renewal] = {}
        self._versions: list[KeyValue] = []
        self._current: dict[str, KeyValue] = {}
        self._open: dict[str, Renewal] = {}

    def add(self, record: Record) -> None:
        """Take a record of the kinds `write` and `renewal`."""
        if record["kind"] == "write":
            self._writes[record["revision"]] = record
        else:
            self._begun.setdefault(record["base"], []).append(record)

    def store(self, revision: int, compacted: int) -> Store:
        """The store at its newest revision. Raises FormatError where a revision is missing."""
        for number in sorted(each for each in self._writes if each <= compacted):
            self._write(number)
        for number in sorted(each for each in self._begun if each <= compacted):
            self._begin(number, compacted)
        log: list[Event | Renewal] = []
        for number in range(max(compacted, 1) + 1, revision + 1):
            renewal = self._renewed.get(number)
            if renewal is not None:
                renewal.revisions.append(number)
                log.append(renewal)
            elif number in self._writes:
                log.append(self._write(number))
            else:
                raise FormatError(f"revision {number} of its history is missing")
            self._begin(number, compacted)
        for renewal in self._open.values():
            renewal.closed = True
        return Store.restored(self.clock, revision, compacted, self._versions, log)

    def _write(self, revision: int) -> Event:
        record = self._writes[revision]
        key = record["key"]
        before = self._latest(key)
        if "time" in record:
            by, because = record["by"], tuple(record["because"])
            write = Write(revision, record["time"], by, because, record["verb"], key, record["note"])
            self.trace.writes[revision] = write
        if "object" in record:
            version = KeyValue(key, decoded(record["object"]), record["created"], revision, record["version"])
            event = Event("PUT", version, before)
            self._current[key] = version
        else:
            version = KeyValue(key, None, 0, revision, 0)
            # A deletion of a key that does not exist fills a revision that was lost (`repair`).
            before = before or KeyValue(key, "", revision, revision, 1)
            last = before.value if isinstance(before.value, str) else stamp(before.value, revision, None)
            event = Event("DELETE", version, msgspec.structs.replace(before, value=last))
            self._current.pop(key, None)
        self._versions.append(version)
        return event

    def _latest(self, key: str) -> KeyValue | None:
        """A key's version before the next write, which ends its renewals."""
        renewal = self._open.pop(key, None)
        if renewal is None:
            return self._current.get(key)
        renewal.closed = True
        return renewal.latest()

    def _begin(self, revision: int, compacted: int) -> None:
        """The renewals that go on from the version which a revision made."""
        for record in self._begun.get(revision, ()):
            key, first, period = record["key"], record["first"], record["period"]
            if key not in self._current:
                continue  # the creation of the object was lost, and `repair` has filled these revisions
            revisions = [each for each in record["revisions"] if each > compacted]
            first += (len(record["revisions"]) - len(revisions)) * period
            renewal = self._open.get(key)
            # What was kept bit by bit is one renewal again.
            if renewal is None or (renewal.period, renewal.time_of(len(renewal.revisions) + 1)) != (period, first):
                make, mark = getattr(self._make, record["of"]), (record["by"], record["verb"], record["note"])
                renewal = Renewal(self._latest(key), first, period, 0, make, mark, None)
                self._open[key] = renewal
            self._renewed |= dict.fromkeys(revisions, renewal)


def decoded(data: Record | str) -> Any:
    """An object that this release or an earlier one stored; what is not known any more is left out.

    What somebody put into etcd by hand is a text.
    """
    if isinstance(data, str):
        return data
    try:
        return fix(msgspec.convert(data, SCHEME.class_of(data["apiVersion"], data["kind"])))
    except (NoMatch, msgspec.ValidationError, TypeError):
        return fix(from_dict(data, strict=False, unstructured=True))
