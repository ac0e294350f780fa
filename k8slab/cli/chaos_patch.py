"""``k8slab chaos --patch``: the tested change as a kustomization on top of the user's manifests."""

from __future__ import annotations

import json
import os
import re
import shlex
from collections.abc import Sequence
from contextlib import suppress
from copy import deepcopy
from pathlib import Path
from typing import Any

from k8slab import storage
from k8slab.analysis.changes import Change
from k8slab.analysis.commands import compact, json_patch
from k8slab.analysis.fields import field
from k8slab.analysis.graph import Key
from k8slab.api.documents import dump
from k8slab.demo.application import Application
from k8slab.demo.manifests import joined
from k8slab.errors import K8sLabError
from k8slab.kubectl.kustomize.kustomization import NAMES

#: Each argument of ``-f``, with the names and texts of its manifests.
Sources = Sequence[tuple[str, list[tuple[str, str]]]]


def expect_new(folder: Path) -> None:
    """Raise K8sLabError unless a folder is empty or absent, because it could hold the user's own files."""
    if folder.exists() and (not folder.is_dir() or any(folder.iterdir())):
        raise K8sLabError(f"--patch needs a new or empty folder, but {folder} exists. Delete it, or name another one.")


def write(folder: Path, change: Change, sources: Sources, namespace: str | None) -> str:
    """Write a change as a kustomization, and return a message that says what was written. Raises OSError."""
    if not change.edits:
        return f"Nothing was written to {folder}, because there is no change to make."
    files: dict[str, str] = {}
    resources = [one for name, texts in sources for one in _resources(folder, name, texts, files)]
    objects = [one for _name, texts in sources for one in Application(joined(texts)).objects]
    patches, skipped = list[dict[str, Any]](), list[str]()
    for key, values in change.edits.items():
        own = _written(objects, key)
        # An object gets no namespace if the manifests leave that to `kubectl -n`.
        has_namespace = any(field(one, "metadata.namespace") == key.namespace for one in ([own] if own else objects))
        metadata = {"name": key.name} | ({"namespace": key.namespace} if has_namespace else {})
        name = _free_name(f"{key.kind.lower()}-{key.name}", files)
        if values is not None and "apiVersion" in values:
            created = change.after(key)
            files[name] = dump({"apiVersion": created["apiVersion"], "kind": key.kind, "metadata": metadata, **created})
            resources.append(name)
        elif own is None:
            skipped.append(str(key))
        elif values is None:
            files[name] = dump(
                {"$patch": "delete", "apiVersion": own["apiVersion"], "kind": key.kind, "metadata": metadata}
            )
            patches.append({"path": name})
        else:
            files[name] = dump(json.loads(compact(json_patch(deepcopy(own), values))))
            patches.append({"path": name, "target": {"kind": key.kind, **metadata}})
    header = {"apiVersion": "kustomize.config.k8s.io/v1beta1", "kind": "Kustomization"}
    files[NAMES[0]] = dump(header | {"resources": resources, "patches": patches})
    with storage.writing_folder(folder) as temporary:
        for name, text in files.items():
            (temporary / name).parent.mkdir(exist_ok=True)
            storage.write(temporary / name, text)
    left_out = f"\nIt leaves out {', '.join(skipped)}, which your files do not define." if skipped else ""
    command = shlex.join(["kubectl", "apply", "-k", folder.as_posix(), *(("-n", namespace) if namespace else ())])
    return f"Wrote the change to {folder}. Check the report's questions and side effects, then run: {command}{left_out}"


def _resources(folder: Path, name: str, texts: list[tuple[str, str]], files: dict[str, str]) -> list[str]:
    """Return the resources for one argument. Kustomize reads no file outside its folder, so files are copied."""
    source, target = Path(name).resolve(), folder.resolve()
    if any((source / one).is_file() for one in NAMES) and not target.is_relative_to(source):
        with suppress(ValueError):  # On Windows, there is no relative path to another drive.
            return [Path(os.path.relpath(source, target)).as_posix()]
    found = []
    for path, text in (one for one in texts if Application(one[1]).objects):
        found.append(_free_name("base/" + re.sub(r"[^\w.-]+", "-", Path(path).stem).strip("-.")[-60:], files))
        files[found[-1]] = text
    return found


def _free_name(stem: str, files: dict[str, str]) -> str:
    return _free_name(f"{stem}-2", files) if f"{stem}.yaml".lower() in map(str.lower, files) else f"{stem}.yaml"


def _written(objects: list[dict[str, Any]], key: Key) -> dict[str, Any] | None:
    """Return the manifest of an object, which may have no namespace, or None."""
    named = [one for one in objects if (one.get("kind"), field(one, "metadata.name")) == (key.kind, key.name)]
    return next(
        (one for space in (key.namespace, None) for one in named if field(one, "metadata.namespace") == space), None
    )
