"""A kubeconfig: clusters, users, and the contexts that join one of each under a name.

Format: https://kubernetes.io/docs/reference/config-api/kubeconfig.v1/. Follows `clientcmd` of client-go.
"""

from __future__ import annotations

import base64
import posixpath
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

from k8slab.api.decoding import NO_KIND, TYPE_META, corrupt_base64, go_kind
from k8slab.lazy import lazy_imports

with lazy_imports(globals()):
    from k8slab.kubectl import goyaml
    from k8slab.kubectl.failure import CommandError

Entry = dict[str, Any]
OWN = "OWN"
"""Stands for the lab's own certificates and key, which are worked out only when somebody wants to read them."""
SECTIONS = {"clusters": "cluster", "users": "user", "contexts": "context"}
"""The lists of the file, and what each item calls its content."""
FILES = {
    "certificate-authority": "certificate-authority-data",
    "client-certificate": "client-certificate-data",
    "client-key": "client-key-data",
}
"""Fields that name a file, and those that hold its content instead."""
TYPES = {"clusters": "Cluster", "users": "AuthInfo", "contexts": "Context"}
"""What Go calls the items' content."""
TEXTS = frozenset(("server", "token", "username", "password", "cluster", "user", "namespace", *FILES))
_HIDDEN = {**dict.fromkeys(FILES.values(), "DATA+OMITTED"), "token": "REDACTED", "password": "REDACTED"}


@dataclass
class Kubeconfig:
    """What a kubeconfig says; `current` may name a context that is not there."""

    clusters: dict[str, Entry] = field(default_factory=dict)
    users: dict[str, Entry] = field(default_factory=dict)
    contexts: dict[str, Entry] = field(default_factory=dict)
    current: str = ""

    def section(self, name: str) -> dict[str, Entry]:
        """One of `SECTIONS`, by entries' names."""
        found: dict[str, Entry] = getattr(self, name)
        return found

    def change(self, section: str, name: str, given: Entry) -> bool:
        """Make an entry or change what is given of it (None: take the field away); whether it is new."""
        entries = self.section(section)
        new = name not in entries
        merged = {**entries.get(name, {}), **given}
        entries[name] = {key: value for key, value in merged.items() if value is not None}
        return new

    def minified(self, context: str) -> Kubeconfig:
        """Only what one context needs. Raises CommandError for one that is not there, or whose cluster is not."""
        if context not in self.contexts:
            raise CommandError(f"cannot locate context {context}")
        entry = self.contexts[context]
        chosen = Kubeconfig(contexts={context: entry}, current=context)
        for section, kind in (("clusters", "cluster"), ("users", "user")):
            name, known = entry.get(kind), self.section(section)
            if name and name not in known:
                raise CommandError(f"cannot locate {kind} {name}")
            if name:
                chosen.section(section)[name] = known[name]
        return chosen

    def hidden(self) -> Kubeconfig:
        """The same without its secrets, as `kubectl config view` shows it."""
        return self._with(_HIDDEN.get)

    def revealed(self, own: Callable[[str], str]) -> Kubeconfig:
        """The same with the lab's own data in place of `OWN`; `own` gets the field's name."""
        return self._with(lambda key, value: own(key) if value == OWN else value)

    def _with(self, change: Callable[[str, Any], Any]) -> Kubeconfig:
        made = Kubeconfig(contexts=self.contexts, current=self.current)
        for section in ("clusters", "users"):
            made.section(section).update(
                {
                    name: {key: change(key, value) for key, value in entry.items()}
                    for name, entry in self.section(section).items()
                }
            )
        return made

    def data(self) -> Entry:
        """As plain data, in the order of the file's Go type."""
        lists = {
            section: [{"name": name, kind: _complete(section, entry)} for name, entry in self._sorted(section)] or None
            for section, kind in SECTIONS.items()
        }
        return {"kind": "Config", "apiVersion": "v1", **lists, "current-context": self.current}

    def _sorted(self, section: str) -> Iterator[tuple[str, Entry]]:
        yield from sorted(self.section(section).items())


def _complete(section: str, entry: Entry) -> Entry:
    """A context always has a cluster and a user, if empty ones; a cluster has a server."""
    usual = {"clusters": ("server",), "contexts": ("cluster", "user")}.get(section, ())
    return {**dict.fromkeys(usual, ""), **entry}


def parse(text: str, path: str) -> Kubeconfig:
    """Read a kubeconfig. Raises CommandError for a text that is none; `path` is where it was."""
    trouble = f'error loading config file "{path}": '
    try:
        content = goyaml.load(text)
    except goyaml.YamlError as error:
        raise CommandError(f"{trouble}{error}") from None
    content = {} if content is None else content
    if not isinstance(content, dict):
        why = f"json: cannot unmarshal {go_kind(content)} into Go value of type {TYPE_META}"
        raise CommandError(f"{trouble}{NO_KIND}{why}")
    found = Kubeconfig(current=str(content.get("current-context") or ""))
    for section, kind in SECTIONS.items():
        items = content.get(section) or []
        if not isinstance(items, list):
            raise _unfit(trouble, items, f"Config.{section}", f"[]v1.Named{TYPES[section]}")
        for item in items:
            entry = item.get(kind) if isinstance(item, dict) else None
            if isinstance(entry, dict):
                for key in sorted(TEXTS.intersection(entry)):
                    if not isinstance(entry[key], str | None):
                        raise _unfit(trouble, entry[key], f"{TYPES[section]}.{section}.{kind}.{key}", "string")
                # The first entry of a name counts.
                found.section(section).setdefault(str(item.get("name") or ""), entry)
    for entry in (*found.clusters.values(), *found.users.values()):
        for key in FILES.values():
            decoded(entry.get(key) or "", trouble)
    return found


def _unfit(trouble: str, value: Any, field: str, wanted: str) -> CommandError:
    return CommandError(
        f"{trouble}json: cannot unmarshal {go_kind(value)} into Go struct field {field} of type {wanted}"
    )


def decoded(data: Any, trouble: str = "") -> bytes:
    """Data of base64. Raises CommandError with Go's words."""
    text = str(data)
    if text == OWN:
        return b""
    if (place := corrupt_base64(text)) is not None:
        raise CommandError(f"{trouble}illegal base64 data at input byte {place}")
    return base64.b64decode(text)


def encoded(data: bytes) -> str:
    """Data as a kubeconfig has it."""
    return base64.b64encode(data).decode()


def beside(config: str, path: str) -> str:
    """Where a file is that a kubeconfig names: relative paths begin at the kubeconfig's folder."""
    return posixpath.normpath(posixpath.join(posixpath.dirname(config), path)) if config else path
