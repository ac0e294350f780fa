"""The kubeconfig format: clusters, users, and the named contexts that pair them.

Format: https://kubernetes.io/docs/reference/config-api/kubeconfig.v1/. Follows `clientcmd` of client-go.
"""

from __future__ import annotations

import base64
import posixpath
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.kube.api.decoding import NO_KIND, TYPE_META, corrupt_base64, go_kind

with lazy_imports(globals()):
    from k8slab.programs.kubectl import goyaml
    from k8slab.programs.kubectl.failure import CommandError

Entry = dict[str, Any]
OWN = "OWN"
"""A placeholder for the lab's own certificates and key, which are computed only when they are read."""
SECTIONS = {"clusters": "cluster", "users": "user", "contexts": "context"}
"""The lists in the file, each with the key under which an item stores its content."""
FILES = {
    "certificate-authority": "certificate-authority-data",
    "client-certificate": "client-certificate-data",
    "client-key": "client-key-data",
}
"""The fields that name a file, each with the field that holds the content inline instead."""
TYPES = {"clusters": "Cluster", "users": "AuthInfo", "contexts": "Context"}
"""The Go type name of each list's entries."""
TEXTS = frozenset(("server", "token", "username", "password", "cluster", "user", "namespace", *FILES))
_HIDDEN = {**dict.fromkeys(FILES.values(), "DATA+OMITTED"), "token": "REDACTED", "password": "REDACTED"}


@dataclass
class Kubeconfig:
    """The contents of a kubeconfig. `current` may name a context that does not exist."""

    clusters: dict[str, Entry] = field(default_factory=dict)
    users: dict[str, Entry] = field(default_factory=dict)
    contexts: dict[str, Entry] = field(default_factory=dict)
    current: str = ""

    def section(self, name: str) -> dict[str, Entry]:
        """Return the entries of one of `SECTIONS`, by name."""
        found: dict[str, Entry] = getattr(self, name)
        return found

    def change(self, section: str, name: str, given: Entry) -> bool:
        """Create or update an entry, and return whether it is new. A value of None removes the field."""
        entries = self.section(section)
        new = name not in entries
        merged = {**entries.get(name, {}), **given}
        entries[name] = {key: value for key, value in merged.items() if value is not None}
        return new

    def minified(self, context: str) -> Kubeconfig:
        """Return a kubeconfig reduced to one context. Raises CommandError if the context or its cluster is missing."""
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
        """Return a copy with the secrets redacted, as `kubectl config view` shows it."""
        return self._with(_HIDDEN.get)

    def revealed(self, own: Callable[[str], str]) -> Kubeconfig:
        """Return a copy with each `OWN` placeholder replaced by `own(field name)`."""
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
        """Return the kubeconfig as plain data, in the field order of the Go type."""
        lists = {
            section: [{"name": name, kind: _complete(section, entry)} for name, entry in self._sorted(section)] or None
            for section, kind in SECTIONS.items()
        }
        return {"kind": "Config", "apiVersion": "v1", **lists, "current-context": self.current}

    def _sorted(self, section: str) -> Iterator[tuple[str, Entry]]:
        yield from sorted(self.section(section).items())


def _complete(section: str, entry: Entry) -> Entry:
    """Add empty values for the fields that are always printed: a context's cluster and user, and a cluster's server."""
    usual = {"clusters": ("server",), "contexts": ("cluster", "user")}.get(section, ())
    return {**dict.fromkeys(usual, ""), **entry}


def parse(text: str, path: str) -> Kubeconfig:
    """Parse a kubeconfig. Raises CommandError, with `path` in the message, if it is invalid."""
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
                # If a name appears twice, the first entry wins.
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
    """Decode base64 data. Raises CommandError with Go's message."""
    text = str(data)
    if text == OWN:
        return b""
    if (place := corrupt_base64(text)) is not None:
        raise CommandError(f"{trouble}illegal base64 data at input byte {place}")
    return base64.b64decode(text)


def encoded(data: bytes) -> str:
    """Encode data as base64 for a kubeconfig."""
    return base64.b64encode(data).decode()


def beside(config: str, path: str) -> str:
    """Resolve a path in a kubeconfig relative to the kubeconfig's directory."""
    return posixpath.normpath(posixpath.join(posixpath.dirname(config), path)) if config else path
