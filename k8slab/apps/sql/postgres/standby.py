"""Standbys of PostgreSQL: they are sent what changes on their primary, and fetch what they have missed.

`pg_basebackup -R` makes one: the file `standby.signal`, and where its primary is in `postgresql.auto.conf`.
"""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING, Any

from k8slab.apps.sql import followers
from k8slab.apps.sql.postgres.parameters import written
from k8slab.runtime.admin_protocol import neighbours

if TYPE_CHECKING:
    from k8slab.apps.sql.postgres.server import Talk

SHARED = ("/base/", "/global/")
STANDBYS = "/pg_stat/standbys"
"""Where in its directory a primary keeps who follows it."""
SIZE = 7_700_000
"""Bytes of an empty database."""


def is_standby(talk: Talk) -> bool:
    """Whether a server only follows another."""
    return f"{talk.folder}/standby.signal" in talk.files


def source(talk: Talk) -> tuple[str, int]:
    """Where a standby's primary is; without a name where nothing says so."""
    text = written(str(talk.files.get(f"{talk.folder}/postgresql.auto.conf", ""))).get("primary_conninfo", "")
    text = text or talk.settings["primary_conninfo"].value
    words = dict(re.findall(r"(\w+)=\s*'?([^\s']*)", text))
    return words.get("host", ""), int(words.get("port") or 5432)


def asked(talk: Talk, host: str, port: int, /, **what: Any) -> dict[str, Any] | None:
    """What another server says; None where it cannot be reached."""
    answer = followers.exchange(talk, host, port, {"user": talk.owner, "db": "postgres", "local": True, **what})
    return dict(json.loads(answer.body)) if answer.status == 200 else None


def shared(talk: Talk) -> dict[str, str]:
    """The files that a server shares with its standbys, by their place in its directory."""
    start = len(talk.folder)
    return {path[start:]: str(text) for path, text in talk.files.items()
            if path.startswith(talk.folder) and path[start:].startswith(SHARED)}  # fmt: skip


def everything(talk: Talk) -> dict[str, Any]:
    """What `pg_basebackup` takes; with a name it makes a slot."""
    followers.note(talk, talk.folder + STANDBYS, talk.request.client, 5432)  # most become standbys where they are
    if slot := talk.asked["backup"]:
        talk.write(f"{talk.folder}/pg_replslot/{slot}/state", "")
    start, own = len(talk.folder), ("/postmaster.", "/pg_replslot/", "/standby.signal", STANDBYS)
    files = {path[start:]: str(text) for path, text in talk.files.items()
             if path.startswith(f"{talk.folder}/") and not path[start:].startswith(own)}  # fmt: skip
    return {"files": files, "size": SIZE * len(talk.databases) + sum(map(len, files.values()))}


def follow(talk: Talk) -> None:
    """Take over what has changed on the primary: what it sends, or else what it says when it is asked."""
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
    """What a standby lacks, which has files with these marks."""
    followers.note(talk, talk.folder + STANDBYS, talk.asked["name"], talk.asked["port"])
    return {"name": talk.site.hostname, "relay": followers.lacking(shared(talk), talk.asked["fetch"])}


def send(talk: Talk, files: tuple[tuple[str, str | None], ...]) -> None:
    """Tell the standbys of what a statement has written."""
    start = len(talk.folder)
    news = {
        path[start:]: text for path, text in files if path.startswith(talk.folder) and path[start:].startswith(SHARED)
    }
    for address, port in followers.known(talk, talk.folder + STANDBYS) if news and talk.asked.get("sql") else ():
        asked(talk, address, port, name=talk.site.hostname, relay=news)


def slot(talk: Talk) -> str:
    """The slot of its primary that a standby uses."""
    text = str(talk.files.get(f"{talk.folder}/postgresql.auto.conf", ""))
    return written(text).get("primary_slot_name", "") or talk.settings["primary_slot_name"].value


def standbys(talk: Talk) -> list[tuple[str, str, str]]:
    """Names, addresses and slots of the servers beside this one that follow it."""
    found = []
    places = {**dict.fromkeys(neighbours(talk.site), 5432), **dict(followers.known(talk, talk.folder + STANDBYS))}
    for address, port in places.items() if not is_standby(talk) else ():
        reply = asked(talk, address, port, who=True) if address != "127.0.0.1" else None
        if reply and reply.get("standby") and reply["name"] != talk.site.hostname:
            found.append((str(reply["name"]), address, str(reply["slot"])))
    return found
