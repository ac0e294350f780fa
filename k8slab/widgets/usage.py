"""Messages with the nodes' CPU and memory usage and the overloaded Pods, for the live board and for replays.

``{"k": "usage", "from", "nodes", "overloaded"}`` replaces what the front end knows from the lab time ``from`` on:

* ``nodes``: ``{name: [[time, millicores, MiB], ...]}``; a row with only a time means that the usage is unknown
* ``overloaded``: ``{"namespace/name": [[time, 1], [time], ...]}``; a row with only a time ends the overload

Each row holds until the next one. The feed's messages carry the same object as ``usage``.
"""

from __future__ import annotations

from typing import Any

from k8slab.engine.cluster.metrics.usage_history import NODE, Change, Key

#: The steps in which the board shows usage: 10 millicores, and a tenth of a GiB.
CPU_STEP, MEMORY_STEP = 10, 2**30 / 10


def usage_between(cluster: Any, start: int, end: int) -> dict[str, Any]:
    """Return the message with the usage from ``start`` to ``end`` (lab times in microseconds).

    Its size follows the number of visible changes. The caller holds the lab's lock.
    """
    series: dict[Key, list[list[int]]] = {}
    history = getattr(cluster, "usage", None)  # the feed needs only a store, so this is optional
    for change in history.changes(start, end) if history else ():
        rows, shown = series.setdefault(change.key, []), _shown(change)
        if shown != (rows[-1][1:] if rows else []):
            rows.append([change.time, *shown])
    message: dict[str, Any] = {"k": "usage", "from": start, "nodes": {}, "overloaded": {}}
    for (kind, name), rows in series.items():
        if rows:
            message["nodes" if kind == NODE else "overloaded"][name] = rows
    return message


def _shown(change: Change) -> list[int]:
    if change.value is None:
        return []
    if change.key[0] != NODE:
        return [1]
    cpu, memory = change.value
    return [(cpu + CPU_STEP // 2) // CPU_STEP * CPU_STEP, round(round(memory / MEMORY_STEP) * MEMORY_STEP / 2**20)]


class UsageFeed:
    """The part of a live view's feed that sends usage, and only when it has changed."""

    def __init__(self, cluster: Any, start: int) -> None:
        self._cluster = cluster
        self._since = start
        self._inputs = len(cluster.journal)
        self._sent: dict[tuple[str, str], list[int]] = {}  # the last row of each series, without its time

    @property
    def behind(self) -> bool:
        """True if an input, such as new traffic, has changed the usage since the last message."""
        if self._inputs != len(self._cluster.journal) and not self._has_news(self._message(self._cluster.clock.now)):
            self._inputs = len(self._cluster.journal)
        return self._inputs != len(self._cluster.journal)

    def take(self, until: int) -> dict[str, Any]:
        """Return the field to add to a message of the lab time ``until``, or no field if nothing has changed."""
        message = self._message(until)
        has_news = self._has_news(message)
        self._since, self._inputs = until, len(self._cluster.journal)
        self._sent = {key: rows[-1][1:] for key, rows in _series(message).items() if rows[-1][1:]}
        return {"usage": message} if has_news else {}

    def _message(self, until: int) -> dict[str, Any]:
        return usage_between(self._cluster, self._since, until)

    def _has_news(self, message: dict[str, Any]) -> bool:
        return _series(message) != {key: [[self._since, *row]] for key, row in self._sent.items()}


def _series(message: dict[str, Any]) -> dict[tuple[str, str], list[list[int]]]:
    return {(part, name): rows for part in ("nodes", "overloaded") for name, rows in message[part].items()}
