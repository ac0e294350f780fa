"""PostgreSQL's roles: names, passwords and attributes, stored in a file in the data directory."""

from __future__ import annotations

import base64
import json
import re
from typing import TYPE_CHECKING, Any, NamedTuple

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.postgres.server import Talk

RIGHTS = {
    "superuser": "Superuser", "noinherit": "No inheritance", "createrole": "Create role", "createdb": "Create DB",
    "nologin": "Cannot login", "replication": "Replication", "bypassrls": "Bypass RLS",
}  # fmt: skip
"""The role attributes, with the labels and in the order that `\\du` uses."""
MOST = ("superuser", "createrole", "createdb", "replication", "bypassrls")
WORDS = re.compile(r"\b(no)?(superuser|createrole|createdb|login|replication|bypassrls|inherit)\b", re.IGNORECASE)
SEALED = "SCRAM-SHA-256$4096:"
"""The prefix of a password in a dump. The rest is a reversible encoding, not a real SCRAM verifier."""


def sealed(password: str) -> str:
    """Encode a password for a dump."""
    return SEALED + base64.b16encode(password.encode()).decode()


def opened(text: str) -> str:
    """Decode a password from a dump. A plain password is returned unchanged.

    >>> opened(sealed("pw")), opened("pw")
    ('pw', 'pw')
    """
    found = re.fullmatch(rf"{re.escape(SEALED)}((?:[0-9A-F]{{2}})+)", text)
    return base64.b16decode(found[1]).decode(errors="replace") if found else text


class Role(NamedTuple):
    """A role: its password (None if none is required), its attributes, and the roles that it is a member of."""

    password: str | None = ""
    rights: tuple[str, ...] = ()
    groups: tuple[str, ...] = ()

    @property
    def told(self) -> str:
        """The role's attributes as a comma-separated list."""
        return ", ".join(text for name, text in RIGHTS.items() if name in self.rights)

    def may(self, right: str) -> bool:
        """Return whether the role has an attribute."""
        return right in self.rights

    def changed(self, text: str, password: str | None) -> Role:
        """Return a copy of the role with the attributes that a statement sets."""
        rights = dict.fromkeys(self.rights)
        for no, word in WORDS.findall(text):
            name, off = word.lower(), bool(no)
            name, off = (f"no{name}", not off) if name in ("login", "inherit") else (name, off)
            rights.pop(name, None)
            rights |= {} if off else {name: None}
        return self._replace(rights=tuple(rights), password=self.password if password is None else opened(password))


def of(talk: Talk) -> dict[str, Role]:
    """Return all roles by name."""
    found = {}
    for name, value in sorted(json.loads(talk.files[talk.roles_path]).items()):
        rights = MOST if name == talk.owner else ()
        if isinstance(value, dict):  # Roles with default attributes are stored as only a password.
            found[name] = Role(value["password"], tuple(value["rights"]), tuple(value["groups"]))
        else:
            found[name] = Role(value, rights)
    return found


def dumped(talk: Talk) -> dict[str, str]:
    """Return the encoded passwords for `pg_dumpall`. Only a superuser gets them."""
    return {name: sealed(each.password) for name, each in of(talk).items() if each.password and talk.superuser}


def save(talk: Talk, roles: dict[str, Role]) -> None:
    """Save the roles."""
    kept: dict[str, Any] = {
        name: role._asdict() if role.groups or role.rights != (MOST if name == talk.owner else ()) else role.password
        for name, role in roles.items()
    }
    talk.write(talk.roles_path, json.dumps(kept))
