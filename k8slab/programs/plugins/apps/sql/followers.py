"""The replicas of a database. Each change is pushed to them immediately, so it survives the primary's failure."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import REFUSED, Answer, HTTPRequest

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.mysql import server
    from k8slab.programs.plugins.apps.sql.postgres import server as postgres

    Talk = server.Talk | postgres.Talk

MAX_HOPS = 4
MOST = 16
"""The maximum number of replicas that a server remembers. Older entries belong to deleted Pods."""


def exchange(talk: Talk, host: str, port: int, what: Mapping[str, Any]) -> Answer:
    """Send a request to another server of the same kind."""
    if talk.site.ask is None or not host or talk.request.hops >= MAX_HOPS:
        return Answer(REFUSED)
    request = HTTPRequest(
        protocol=talk.request.protocol, body=json.dumps(what), host=host, port=port, hops=talk.request.hops + 1
    )
    answer: Answer = talk.site.ask(queries.Exchange(host, port, request))
    return answer


def known(talk: Talk, path: str) -> list[tuple[str, int]]:
    """Return the address and port of each registered replica. They are stored in a file to survive a restart."""
    return [(address, port) for address, port in json.loads(talk.files.get(path) or "{}").values()]


def note(talk: Talk, path: str, name: str, port: int) -> None:
    """Register the replica that sent the request."""
    kept = json.loads(talk.files.get(path) or "{}")
    place = [talk.request.client, port]
    if kept.get(name) != place:
        others = [each for each in kept.items() if each[0] != name and each[1] != place]
        talk.write(path, json.dumps(dict([*others, (name, place)][-MOST:])))


def marks(files: Mapping[str, str]) -> dict[str, str]:
    """Return a checksum for each file."""
    return {path: hashlib.md5(text.encode()).hexdigest() for path, text in files.items()}


def lacking(own: Mapping[str, str], theirs: Mapping[str, str]) -> dict[str, str | None]:
    """Return the writes and deletions that turn files with the checksums `theirs` into the `own` files.

    >>> lacking({"a": "1", "b": "2"}, marks({"a": "1", "c": "3"}))
    {'b': '2', 'c': None}
    """
    found: dict[str, str | None] = {path: own[path] for path, mark in marks(own).items() if theirs.get(path) != mark}
    return {**found, **{path: None for path in theirs if path not in own}}
