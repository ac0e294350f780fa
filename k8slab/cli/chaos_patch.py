"""``k8slab chaos --patch``: the tested change as a kustomization on top of the user's manifests."""

from __future__ import annotations

import json
import os
import re
import shlex
from collections.abc import Iterable, Sequence
from contextlib import suppress
from copy import deepcopy
from pathlib import Path
from typing import Any

from k8slab.base import storage
from k8slab.errors import K8sLabError
from k8slab.explain.analysis.changes import Change
from k8slab.explain.analysis.commands import compact, json_patch
from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.graph import Key
from k8slab.kube.api.documents import dump
from k8slab.notebook.demo.application import Application
from k8slab.notebook.demo.manifests import joined
from k8slab.programs.kubectl.kustomize.kustomization import NAMES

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
    overlay = _Overlay(folder, sources)
    for questions, part in change.by_questions().items():
        overlay.add(part, questions)
    with storage.writing_folder(folder) as temporary:
        for name, text in (overlay.files | {NAMES[0]: overlay.kustomization()}).items():
            (temporary / name).parent.mkdir(exist_ok=True)
            storage.write(temporary / name, text)
    command = shlex.join(["kubectl", "apply", "-k", folder.as_posix(), *(("-n", namespace) if namespace else ())])
    lines = [f"Wrote the change to {folder}. Check the report's questions and side effects, then run: {command}"]
    if overlay.optional:
        lines.append(f"Before you apply it, answer the question at the top of {', '.join(overlay.optional)}.")
    if overlay.skipped:
        lines.append(f"It leaves out {', '.join(dict.fromkeys(overlay.skipped))}, which your files do not define.")
    return "\n".join(lines)


class _Overlay:
    """The files of a kustomization that changes the user's manifests.

    Attributes:
        optional: The names of the files that depend on a question.
        skipped: The objects that cannot be changed, because the manifests do not define them.
    """

    def __init__(self, folder: Path, sources: Sources) -> None:
        self.files: dict[str, str] = {}
        self.optional: list[str] = []
        self.skipped: list[str] = []
        self._resources = [one for name, texts in sources for one in _resources(folder, name, texts, self.files)]
        self._objects = [deepcopy(one) for _name, texts in sources for one in Application(joined(texts)).objects]
        self._patches: list[dict[str, Any]] = []

    def kustomization(self) -> str:
        """Return the text of `kustomization.yaml`."""
        header = {"apiVersion": "kustomize.config.k8s.io/v1beta1", "kind": "Kustomization"}
        return dump(header | {"resources": self._resources, "patches": self._patches})

    def add(self, change: Change, questions: Sequence[str]) -> None:
        """Add a file for each object of a change. With questions, each file starts with a comment that states them."""
        names = []
        for key, values in change.edits.items():
            stem = f"{key.kind.lower()}-{key.name}"
            if questions:
                stem = f"question-{stem}{_field_suffix(values or {})}"
            name = _free_name(stem, self.files)
            if (document := self._include(name, change, key, bool(questions))) is not None:
                self.files[name] = dump(document)
                names.append(name)
        if questions:
            self.optional += names
            lines = [*questions, f"If the answer is no, remove {' and '.join(names)} from {NAMES[0]}."]
            for name in names:
                self.files[name] = "".join(f"# {line}\n" for line in lines) + self.files[name]

    def _include(self, name: str, change: Change, key: Key, is_optional: bool) -> Any:
        """List a file as a resource or a patch, and return its content. Return None if its object is not defined."""
        values, own = change.edits[key], _written(self._objects, key)
        # An object gets no namespace if the manifests leave that to `kubectl -n`.
        namespaces = [field(one, "metadata.namespace") for one in ([own] if own else self._objects)]
        metadata = {"name": key.name} | ({"namespace": key.namespace} if key.namespace in namespaces else {})
        if values is not None and "apiVersion" in values:
            created = {"apiVersion": values["apiVersion"], "kind": key.kind, "metadata": metadata, **change.after(key)}
            self._resources.append(name)
            self._objects.append(created)
            return created
        if own is None:
            self.skipped.append(str(key))
            return None
        if values is None:
            self._patches.append({"path": name})
            return {"$patch": "delete", "apiVersion": own["apiVersion"], "kind": key.kind, "metadata": metadata}
        self._patches.append({"path": name, "target": {"kind": key.kind, **metadata}})
        # `json_patch` adds new fields to its argument, and later patches must not rely on those of an optional one.
        return json.loads(compact(json_patch(deepcopy(own) if is_optional else own, values)))


def _field_suffix(paths: Iterable[str]) -> str:
    """Return the name of the first changed field for a file name, such as `-replicas`; "" for a whole object."""
    return next((f"-{path.rpartition('.')[2].lower()}" for path in paths if "." in path), "")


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
