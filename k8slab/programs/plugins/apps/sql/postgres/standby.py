"""PostgreSQL standbys: the primary pushes its changes to them, and they fetch any that they missed.

`pg_basebackup -R` creates a standby: it writes `standby.signal`, and the primary's address in `postgresql.auto.conf`.
"""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.sql import followers
from k8slab.programs.plugins.apps.sql.postgres.parameters import written
from k8slab.programs.runtime.admin_protocol import neighbours

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.postgres.server import Talk

SHARED = ("/base/", "/global/")
STANDBYS = "/pg_stat/standbys"
"""The file in a primary's data directory that lists its standbys."""
SIZE = 7_700_000
"""The size of an empty database, in bytes."""


def is_standby(talk: Talk) -> bool:
    """Return whether a server is a standby."""
    return f"{talk.folder}/standby.signal" in talk.files


def source(talk: Talk) -> tuple[str, int]:
    """Return the host and port of a standby's primary. The host is "" if none is configured."""
    text = written(str(talk.files.get(f"{talk.folder}/postgresql.auto.conf", ""))).get("primary_conninfo", "")
    text = text or talk.settings["primary_conninfo"].value
    words = dict(re.findall(r"(\w+)=\s*'?([^\s']*)", text))
    return words.get("host", ""), int(words.get("port") or 5432)


def asked(talk: Talk, host: str, port: int, /, **what: Any) -> dict[str, Any] | None:
    """Send a request to another server and return its reply, or None if it is unreachable."""
    answer = followers.exchange(talk, host, port, {"user": talk.owner, "db": "postgres", "local": True, **what})
    return dict(json.loads(answer.body)) if answer.status == 200 else None


def shared(talk: Talk) -> dict[str, str]:
    """Return the files that a server replicates to its standbys, by path within its data directory."""
    start = len(talk.folder)
    return {path[start:]: str(text) for path, text in talk.files.items()
            if path.startswith(talk.folder) and path[start:].startswith(SHARED)}  # fmt: skip


def everything(talk: Talk) -> dict[str, Any]:
    """Return the files for `pg_basebackup`, and create a replication slot if one is named."""
    # the client usually becomes a standby at the same address
    followers.note(talk, talk.folder + STANDBYS, talk.request.client, 5432)
    if slot := talk.asked["backup"]:
        talk.write(f"{talk.folder}/pg_replslot/{slot}/state", "")
    start, own = len(talk.folder), ("/postmaster.", "/pg_replslot/", "/standby.signal", STANDBYS)
    files = {path[start:]: str(text) for path, text in talk.files.items()
             if path.startswith(f"{talk.folder}/") and not path[start:].startswith(own)}  # fmt: skip
    return {"files": files, "size": SIZE * len(talk.databases) + sum(map(len, files.values()))}


def follow(talk: Talk) -> None:
    """Apply the primary's changes to a standby, either pushed with the request or fetched now."""
    if not is_standby(talk):
        return
    reply = talk.asked if "relay" in talk.asked else None
    if reply is None and "who" not in talk.asked:
        own = {"name": talk.site.hostname, "port": int(talk.settings["port"].value)}
        reply = asked(talk, *source(talk), fetch=followers.marks(shared(talk)), **own)
        talk.site.memory["primary"] = (reply or {}).get("name") or talk.site.memory.get("primary")
    if reply and talk.site.memory.get("primary") in (None, reply.get("name")):
        for path, text in reply.get("relay", {}).items():
            talk.write(talk.folder + path, text)


def given(talk: Talk) -> dict[str, Any]:
    """Return the changes that a standby needs, given the checksums of its files."""
    followers.note(talk, talk.folder + STANDBYS, talk.asked["name"], talk.asked["port"])
    return {"name": talk.site.hostname, "relay": followers.lacking(shared(talk), talk.asked["fetch"])}


def send(talk: Talk, files: tuple[tuple[str, str | None], ...]) -> None:
    """Push the files that a statement wrote to the standbys."""
    start = len(talk.folder)
    news = {
        path[start:]: text for path, text in files if path.startswith(talk.folder) and path[start:].startswith(SHARED)
    }
    for address, port in followers.known(talk, talk.folder + STANDBYS) if news and talk.asked.get("sql") else ():
        asked(talk, address, port, name=talk.site.hostname, relay=news)


def slot(talk: Talk) -> str:
    """Return the name of the replication slot that a standby uses on its primary."""
    text = str(talk.files.get(f"{talk.folder}/postgresql.auto.conf", ""))
    return written(text).get("primary_slot_name", "") or talk.settings["primary_slot_name"].value


def standbys(talk: Talk) -> list[tuple[str, str, str]]:
    """Return the name, address and slot of each standby of this server."""
    found = []
    places = {**dict.fromkeys(neighbours(talk.site), 5432), **dict(followers.known(talk, talk.folder + STANDBYS))}
    for address, port in places.items() if not is_standby(talk) else ():
        reply = asked(talk, address, port, who=True) if address != "127.0.0.1" else None
        if reply and reply.get("standby") and reply["name"] != talk.site.hostname:
            found.append((str(reply["name"]), address, str(reply["slot"])))
    return found
