"""Client authentication by `pg_hba.conf`."""

from __future__ import annotations

import ipaddress
from typing import TYPE_CHECKING

from k8slab.programs.runtime.origin import own_address

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.postgres.server import Talk

USUAL = """# TYPE  DATABASE        USER            ADDRESS                 METHOD
local   all             all                                     trust
host    all             all             127.0.0.1/32            trust
host    all             all             ::1/128                 trust
local   replication     all                                     trust
host    replication     all             127.0.0.1/32            trust
host    replication     all             ::1/128                 trust

host all all all {}
"""
"""The file that the image's entrypoint writes, including the authentication method for remote clients."""
BITNAMI = """host     all             all             0.0.0.0/0               md5
host     all             all             ::/0                    md5
local    all             all                                     md5
host     all             all        127.0.0.1/32                 md5
host     all             all        ::1/128                      md5
"""
"""The file that Bitnami's scripts write, which always requires a password."""
PREFIX = 24
"""The prefix length of a node's Pod CIDR."""


def _near(words: list[str], client: str, own: str) -> tuple[bool, list[str]]:
    """Return whether a rule's address matches the client, and the words after the address."""
    if words[0] == "all":
        return True, words[1:]
    if words[0] in ("samehost", "samenet"):
        words = [f"{own}/{PREFIX if words[0] == 'samenet' else 32}", *words[1:]]
    text, rest = words[0], words[1:]
    if "/" not in text and rest and rest[0][:1].isdigit():
        text, rest = f"{text}/{rest[0]}", rest[1:]
    try:
        return ipaddress.ip_address(client) in ipaddress.ip_network(text, strict=False), rest
    except ValueError:
        return False, rest


def way(text: str, user: str, database: str, client: str | None, own: str = "127.0.0.1") -> str | None:
    """Return the authentication method for a client, or None if no rule matches.

    Args:
        text: the content of `pg_hba.conf`.
        user: the role.
        database: the database's name, or `replication`.
        client: the client's IP address, or None for a client in the server's own Pod.
        own: the server's IP address.

    >>> way("local all all trust\\nhost all app 10.0.0.0/8 md5", "app", "shop", "10.1.2.3")
    'md5'
    >>> way("host all all samenet md5", "app", "shop", "10.1.2.3", "10.1.2.9")
    'md5'
    >>> way("host all all all md5", "app", "replication", "10.1.2.3")
    """
    for line in text.splitlines():
        words = line.partition("#")[0].split()
        if len(words) < 4 or words[0] == "hostssl":
            continue
        databases, users = (word.replace('"', "").split(",") for word in words[1:3])
        wanted = {database, *(["all", *["sameuser"] * (user == database)] if database != "replication" else [])}
        if not wanted & {*databases} or not {"all", user} & {*users}:
            continue
        if words[0] == "local":
            if client is None:
                return words[3]
            continue
        near, rest = _near(words[3:], client or "127.0.0.1", own)
        if near and rest:
            return rest[0]
    return None


def refused(talk: Talk, client: str | None, replication: bool) -> tuple[str, str]:
    """Return a client's authentication method, and the error message if the client is rejected (or else "")."""
    path = talk.settings["hba_file"].value
    if path not in talk.files:
        return "trust" if client is None else "scram-sha-256", ""
    found = way(
        str(talk.files[path]), talk.user, "replication" if replication else talk.db, client, own_address(talk.files)
    )
    what = "replication connection from " if replication else ""
    place = f'user "{talk.user}"' + ("" if replication else f', database "{talk.db}"') + ", no encryption"
    host = f'host "{client}"' if client else 'host "[local]"'
    if found is None:
        return "", f"FATAL:  no pg_hba.conf entry for {what}{host}, {place}"
    if found == "reject":
        return "", f"FATAL:  pg_hba.conf rejects {what or 'connection for '}{host}, {place}"
    return found, ""
