"""PostgreSQL's roles: names, passwords and what they may do, in a file of the server's directory."""

from __future__ import annotations

import base64
import json
import re
from typing import TYPE_CHECKING, Any, NamedTuple

if TYPE_CHECKING:
    from k8slab.apps.sql.postgres.server import Talk

RIGHTS = {
    "superuser": "Superuser", "noinherit": "No inheritance", "createrole": "Create role", "createdb": "Create DB",
    "nologin": "Cannot login", "replication": "Replication", "bypassrls": "Bypass RLS",
}  # fmt: skip
"""What a role may do, as `\\du` tells it, in its order."""
MOST = ("superuser", "createrole", "createdb", "replication", "bypassrls")
WORDS = re.compile(r"\b(no)?(superuser|createrole|createdb|login|replication|bypassrls|inherit)\b", re.IGNORECASE)
SEALED = "SCRAM-SHA-256$4096:"
"""How a password begins in a dump. What follows is no real verifier: the server that restores it reads it back."""


def sealed(password: str) -> str:
    """A password as a dump has it."""
    return SEALED + base64.b16encode(password.encode()).decode()


def opened(text: str) -> str:
    """The password that a statement sets.

    >>> opened(sealed("pw")), opened("pw")
    ('pw', 'pw')
    """
    found = re.fullmatch(rf"{re.escape(SEALED)}((?:[0-9A-F]{{2}})+)", text)
    return base64.b16decode(found[1]).decode(errors="replace") if found else text


class Role(NamedTuple):
    """A role: its password (None: none is asked for), what it may do, and the roles whose member it is."""

    password: str | None = ""
    rights: tuple[str, ...] = ()
    groups: tuple[str, ...] = ()

    @property
    def told(self) -> str:
        """Its attributes in a list."""
        return ", ".join(text for name, text in RIGHTS.items() if name in self.rights)

    def may(self, right: str) -> bool:
        """Whether it has a right."""
        return right in self.rights

    def changed(self, text: str, password: str | None) -> Role:
        """The role with the attributes that a statement names."""
        rights = dict.fromkeys(self.rights)
        for no, word in WORDS.findall(text):
            name, off = word.lower(), bool(no)
            name, off = (f"no{name}", not off) if name in ("login", "inherit") else (name, off)
            rights.pop(name, None)
            rights |= {} if off else {name: None}
        return self._replace(rights=tuple(rights), password=self.password if password is None else opened(password))


def of(talk: Talk) -> dict[str, Role]:
    """All roles by name."""
    found = {}
    for name, value in sorted(json.loads(talk.files[talk.roles_path]).items()):
        rights = MOST if name == talk.owner else ()
        if isinstance(value, dict):  # others have a password alone
            found[name] = Role(value["password"], tuple(value["rights"]), tuple(value["groups"]))
        else:
            found[name] = Role(value, rights)
    return found


def dumped(talk: Talk) -> dict[str, str]:
    """The passwords that `pg_dumpall` gets, if a superuser runs it."""
    return {name: sealed(each.password) for name, each in of(talk).items() if each.password and talk.superuser}


def save(talk: Talk, roles: dict[str, Role]) -> None:
    """Keep the roles."""
    kept: dict[str, Any] = {
        name: role._asdict() if role.groups or role.rights != (MOST if name == talk.owner else ()) else role.password
        for name, role in roles.items()
    }
    talk.write(talk.roles_path, json.dumps(kept))
