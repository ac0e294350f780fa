"""Dotted property paths in a kubeconfig, as in `kubectl config set clusters.dev.server ...`.

Follows `navigation_step_parser.go` and `set.go` of kubectl.
"""

from __future__ import annotations

from typing import NamedTuple

from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.flags import read_bool
from k8slab.programs.kubectl.kubeconfig import SECTIONS, Kubeconfig, decoded, encoded

_TEXT, _FLAG, _DATA = "text", "flag", "data"
FIELDS = {
    "clusters": {
        "server": _TEXT, "tls-server-name": _TEXT, "proxy-url": _TEXT, "certificate-authority": _TEXT,
        "certificate-authority-data": _DATA, "insecure-skip-tls-verify": _FLAG, "disable-compression": _FLAG,
    },
    "users": {
        "client-certificate": _TEXT, "client-certificate-data": _DATA, "client-key": _TEXT, "client-key-data": _DATA,
        "token": _TEXT, "tokenFile": _TEXT, "username": _TEXT, "password": _TEXT, "act-as": _TEXT, "act-as-uid": _TEXT,
    },
    "contexts": {"cluster": _TEXT, "user": _TEXT, "namespace": _TEXT},
}  # fmt: skip
"""The fields of each section's entries, with their types."""
_ALONE = ("current-context", "kind", "apiVersion")


class Place(NamedTuple):
    """A property path: `field` of the entry `name` in `section`. Omitted parts are empty."""

    section: str
    name: str = ""
    field: str = ""


def place(path: str) -> Place:
    """Parse a property path. Entry names may contain dots. Raises CommandError."""
    section, *parts = path.split(".")
    if section == "preferences" or (section in _ALONE and not parts):
        return Place(section)
    if section in _ALONE:
        raise CommandError(f"unable to parse one or more field values of {path}")
    if section not in SECTIONS:
        raise CommandError(f"unable to parse {path} after [] at api.Config")
    end = next((at for at, part in enumerate(parts[1:], 1) if part in FIELDS[section]), len(parts))
    name, rest = ".".join(parts[:end]), parts[end:]
    if len(rest) > 1:
        raise CommandError(f"unable to parse one or more field values of {path}")
    return Place(section, name, "".join(rest))


def put(config: Kubeconfig, path: str, value: str, raw: bool = False) -> None:
    """Set the property at a path. With `raw`, data values are raw bytes instead of base64. Raises CommandError."""
    if not value:
        raise CommandError("you cannot use set to unset a property")
    if not path:
        raise CommandError("you must specify a property")
    section, name, field = place(path)
    if section == "current-context":
        config.current = value
    if section not in SECTIONS:
        return
    if not name:
        known = " ".join(sorted(config.section(section)))
        raise CommandError(f"can't set a map to a value: map[{known}]")
    if not field:
        raise CommandError(f"unrecognized type: {name}\nwanted: struct")
    given = _read(section, field, value, raw)
    config.change(section, name, {field: None if given is False else given})


def _read(section: str, field: str, value: str, raw: bool) -> str | bool:
    kind = FIELDS[section][field]
    if kind == _DATA:
        return encoded(value.encode()) if raw else encoded(decoded(value, "error decoding input value: "))
    if kind == _FLAG:
        try:
            return read_bool(value)
        except ValueError as error:
            raise CommandError(str(error)) from None
    return value


def clear(config: Kubeconfig, path: str) -> None:
    """Unset the property at a path. Raises CommandError."""
    section, name, field = place(path)
    if section == "current-context":
        config.current = ""
    if section not in SECTIONS:
        return
    entries = config.section(section)
    if not name:
        entries.clear()
    elif not field:
        entries.pop(name, None)
    elif name not in entries:
        raise CommandError(f"current map key `{name}` is invalid")
    else:
        config.change(section, name, {field: None})
