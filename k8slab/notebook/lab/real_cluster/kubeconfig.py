"""Merging of kubeconfig files, and the choice of a context, as in client-go's package `clientcmd`."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path
from typing import Any, NamedTuple

from k8slab.base.i18n import _
from k8slab.notebook.lab.real_cluster.inventory import RealClusterError, listing

#: The content of a kubeconfig, and its path if it is a file.
File = tuple[dict[str, Any], Path | None]
_PATH_FIELDS = ("certificate-authority", "client-certificate", "client-key", "tokenFile")


class Context(NamedTuple):
    """A context with its cluster and user. These have no empty fields, and their paths are absolute."""

    name: str
    namespace: str
    cluster: dict[str, Any]
    user: dict[str, Any]


def choose(files: list[File], name: str | None) -> Context:
    """Return the named or the current context. The first file that has an entry wins. Raises RealClusterError."""
    contexts = _merged(files, "context")
    if not contexts:
        raise RealClusterError(_("The kubeconfig {path} has no contexts.").format(path=paths(files)))
    name = name or next(filter(None, (content.get("current-context") for content, _path in files)), "")
    if name not in contexts:
        text = _('Choose a context of the kubeconfig with context="NAME". It has these: {names}.')
        raise RealClusterError(text.format(names=listing(contexts)))
    chosen = contexts[name]
    cluster, user = (_entry(files, kind, chosen.get(kind)) for kind in ("cluster", "user"))
    return Context(name, chosen.get("namespace", "default"), cluster, user)


def paths(files: Iterable[File]) -> str:
    """Return the paths of a kubeconfig's files, for an error message."""
    return ", ".join(str(path) for _content, path in files if path)


def _entry(files: list[File], kind: str, name: str | None) -> dict[str, Any]:
    entries = _merged(files, kind)
    if name and name not in entries:
        text = _("The context refers to {name}, which is not in the kubeconfig's list `{key}`.")
        raise RealClusterError(text.format(name=listing([str(name)]), key=f"{kind}s"))
    return entries[name] if name else {}


def _merged(files: list[File], kind: str) -> dict[str, dict[str, Any]]:
    """Return the clusters, users or contexts of all files by name."""
    return {
        entry.get("name") or "": _resolved(entry.get(kind) or {}, (path.parent if path else Path()).absolute())
        for content, path in reversed(files)
        for entry in content.get(f"{kind}s") or ()
    }


def _resolved(entry: dict[str, Any], folder: Path) -> dict[str, Any]:
    """Return an entry without its empty fields, and with its paths resolved against the folder of its file."""
    found = {key: value for key, value in entry.items() if value}
    found |= {key: str(folder / found[key]) for key in _PATH_FIELDS if key in found}
    command = found.get("exec", {}).get("command") or ""
    if Path(command).name != command:  # A command without a directory is looked up in PATH.
        found["exec"] = found["exec"] | {"command": str(folder / command)}
    return found
