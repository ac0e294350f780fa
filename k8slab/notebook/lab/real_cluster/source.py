"""Reading the argument of `Lab.from_cluster`: a dump from `kubectl get`, or a kubeconfig."""

from __future__ import annotations

import os
import re
from itertools import pairwise
from os.path import expanduser
from pathlib import Path
from typing import Any

import msgspec

from k8slab.base import textfile
from k8slab.base.i18n import _
from k8slab.kube.api.documents import DocumentError, explain, load_printed, split
from k8slab.notebook.lab.real_cluster.inventory import Inventory, RealClusterError

_NEXT_JSON = re.compile(r"(?<=\})\s*\n(?=\{)")
#: The start of an object. kubectl sorts the keys, so one such as `addressType` comes before `apiVersion`.
_NEXT_YAML = re.compile(r"^(?:a[a-o]\w+: \w+\n)?apiVersion:", re.MULTILINE)


def read(source: Any) -> tuple[list[Any], Path | None]:
    """Parse a dump or kubeconfig, and return its documents and its path (None if it is no file).

    The source is a file, a string or a command's output. Raises RealClusterError.
    """
    source = getattr(source, "stdout", source)
    if not source or not isinstance(source, str | Path):
        raise RealClusterError(_("Name the file of a kubeconfig or a dump. There is no default."))
    path = None if isinstance(source, str) and ("\n" in source or source[0] == "{") else Path(expanduser(source))
    name = str(path or _("The dump"))
    try:
        text = textfile.read(path) if path else str(source)
        documents = [load(part) for document in split(text) for part in _parts(document)]
    except OSError as error:
        raise RealClusterError(_("{name} cannot be read: {error}").format(name=name, error=error.strerror)) from None
    except DocumentError as error:
        raise RealClusterError(
            _("{name} is not YAML or JSON: {error}").format(name=name, error=explain(error, text))
        ) from None
    return [document for document in documents if document is not None], path


def read_all(source: Any) -> list[tuple[list[Any], Path | None]]:
    """Parse a source as `read` does, or each file of a list such as the value of KUBECONFIG.

    As in kubectl, the files of a list that are missing or empty are skipped.
    """
    is_path = isinstance(source, str) and "\n" not in source and not source.startswith("{")
    if not is_path or os.pathsep not in source or os.path.exists(expanduser(source)):
        return [read(source)]
    files = [read(name) for name in source.split(os.pathsep) if os.path.exists(expanduser(name))]
    for documents, path in files:
        if documents and not is_kubeconfig(documents):
            raise RealClusterError(_("{name} is in a list of kubeconfigs, but is not one.").format(name=path))
    return [file for file in files if file[0]] or [read(source)]


def _parts(document: str) -> list[str]:
    """Split output that was appended with `>>` or printed by `jq`. A parser would keep only one of its values."""
    if document.lstrip().startswith("{"):
        return _NEXT_JSON.split(document)
    starts = [found.start() for found in _NEXT_YAML.finditer(document)]
    return [document[start:end] for start, end in pairwise([0, *starts[1:], len(document)])]


def load(text: str) -> Any:
    """Parse a JSON or YAML document. Raises DocumentError."""
    try:
        return msgspec.json.decode(text)
    except (msgspec.DecodeError, RecursionError, UnicodeError):
        return load_printed(text)


def is_kubeconfig(documents: list[Any]) -> bool:
    """Check whether the documents of a file are a kubeconfig."""
    if len(documents) != 1 or not isinstance(documents[0], dict):
        return False
    keys = ("clusters", "contexts", "users", "current-context")
    return documents[0].get("kind") in ("Config", None) and (
        "kind" in documents[0] or any(key in documents[0] for key in keys)
    )


def from_dump(documents: list[Any]) -> Inventory:
    """Return the objects of a dump. Raises RealClusterError."""
    inventory = Inventory()
    objects = [item for document in documents for item in _items(document)]
    for data in objects:
        if not isinstance(data, dict) or not all(isinstance(data.get(key), str) for key in ("apiVersion", "kind")):
            raise RealClusterError(
                _(
                    "This is neither a kubeconfig nor a complete dump: an entry has no apiVersion or kind. "
                    "Save the whole output of `kubectl get nodes,all -A -o yaml`."
                )
            )
        inventory.add(data)
    if not inventory.of("Node", "Pod"):
        text = _("The dump has no Nodes and no Pods. Save the output of `kubectl get nodes,all -A -o yaml`.")
        raise RealClusterError(text)
    return inventory


def _items(document: Any) -> list[Any]:
    """Return the objects of a document. The items of a PodList do not repeat their apiVersion and kind."""
    if isinstance(document, list):
        return document
    if not isinstance(document, dict) or not str(document.get("kind")).endswith("List"):
        return [document]
    shared = {"apiVersion": document.get("apiVersion"), "kind": str(document["kind"]).removesuffix("List") or None}
    items = document.get("items") or []
    return [shared | item if isinstance(item, dict) else item for item in items] if isinstance(items, list) else [items]
