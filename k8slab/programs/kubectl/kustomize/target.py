"""The kustomize build of a directory: read its kustomization, load its resources, and transform them in order."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable
from typing import Any

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.base.textfile import decode
from k8slab.programs.kubectl import seen_secrets
from k8slab.programs.kubectl.disk import Disk
from k8slab.programs.kubectl.failure import CommandError, system_reason
from k8slab.programs.kubectl.kustomize import changes, generators, kustomization, references
from k8slab.programs.kubectl.kustomize.items import Item, Items, read_documents
from k8slab.programs.kubectl.kustomize.kustomization import Kustomization, SortOptions
from k8slab.programs.kubectl.kustomize.patches import apply_patch, apply_patches
from k8slab.programs.kubectl.kustomize.replacements import replace
from k8slab.programs.kubectl.kustomize.sorting import sort
from k8slab.programs.kubectl.manifests import refuse_placeholder

Warn = Callable[[str], None]
_ABSOLUTE = re.compile(r"[/\\]|[A-Za-z]:[/\\]")
_LOCAL = "config.kubernetes.io/local-config"


def build(path: str, disk: Disk, warn: Warn, order: str = "legacy", confined: bool = True) -> list[dict[str, Any]]:
    """Build the objects that `kubectl kustomize PATH` prints.

    Args:
        path: the directory with the kustomization file.
        disk: the disk that has the folder.
        warn: called with a warning for each deprecated field.
        order: `legacy` or `fifo`, used if the file specifies no order.
        confined: reject files outside the directory of the kustomization that names them.

    Raises CommandError.
    """
    if not disk.exists(path):
        _refuse_remote(path)
    folder = _Folder(path, warn, confined, disk.with_bases(path, confined))
    items = folder.build(Items())
    generators.add_hashes(items)
    references.follow(items)
    sort(items, folder.wanted.sort_options or SortOptions(order=order))
    for item in items:
        seen_secrets.note(item.object)
    return [item.object for item in items if not _is_local(item)]


def _is_local(item: Item) -> bool:
    """Return whether an object is marked as local configuration, which is left out of the output."""
    annotations = item.metadata.get("annotations") or {}
    return annotations.get(_LOCAL) not in (None, "false")


class _Folder:
    """A directory with a kustomization file. `above` lists the directories that included it."""

    def __init__(self, path: str, warn: Warn, confined: bool, disk: Disk, above: tuple[str, ...] = ()) -> None:
        self.root, self.warn, self.confined = disk.resolve(path), warn, confined
        self.disk = disk
        self._open(path)
        for each in above:
            if self._contains(each):
                raise CommandError(f"cycle detected: candidate root '{self.root}' contains visited root '{each}'")
        self.above = (*above, self.root)
        self.wanted = self._kustomization()

    def _contains(self, path: str) -> bool:
        return f"{path}/".startswith(self.root.rstrip("/") + "/")

    def _open(self, path: str) -> None:
        """Refuse a path that is not a directory. Reading it also detects the paths that the grader hides."""
        if self.disk.refusal(path):
            raise CommandError(f"must build at directory: {_missing(path, self.disk)}")
        try:
            self.disk.read_bytes(path)
        except (IsADirectoryError, PermissionError):
            return
        except OSError:
            raise CommandError(f"must build at directory: not a valid directory: {_missing(path, self.disk)}") from None
        raise CommandError(f"must build at directory: '{path}': file is not directory")

    def _kustomization(self) -> Kustomization:
        names = [name for name in kustomization.NAMES if self._is_file(posixpath.join(self.root, name))]
        if not names:
            raise CommandError(
                "unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' "
                f"in directory '{self.root}'"
            )
        if len(names) > 1:
            raise CommandError(f"Found multiple kustomization files under: {self.root}")
        return kustomization.read(decode(self.read(names[0]), names[0]), self.root, self.warn)

    def _is_file(self, path: str) -> bool:
        return self.disk.exists(path) and not self.disk.is_directory(path)

    def read(self, path: str) -> bytes:
        """Read a file in or below this directory. Raises CommandError."""
        full = self.disk.resolve(posixpath.join(self.root, path))
        is_outside = self.confined and not self._contains(full)
        if not self.disk.exists(full) and not (is_outside and self.disk.refusal(full)):
            raise CommandError(_missing(full, self.disk))
        if self.disk.is_directory(full):
            raise CommandError(f"'{full}' must resolve to a file")
        if is_outside:
            raise CommandError(f"security; file '{full}' is not in or below '{self.root}'")
        try:
            return self.disk.read_bytes(full)
        except OSError as error:
            raise CommandError(f"open {full}: {system_reason(error)}") from None

    def build(self, items: Items) -> Items:
        """Add this directory's objects to `items`, and transform all of them as the kustomization specifies."""
        wanted = self.wanted
        for path in wanted.resources:
            self._take(items, path)
        for kind, made in (("ConfigMap", wanted.config_map_generator), ("Secret", wanted.secret_generator)):
            for each in made:
                generators.generate(items, kind, each, wanted.generator_options, self)
        for path in wanted.components:
            self._component(items, path)
        self._change(items)
        return items

    def _change(self, items: Items) -> None:
        wanted = self.wanted
        apply_patches(items, wanted, self)
        changes.apply_all(items, wanted)
        for patch in wanted.patches_json6902:
            apply_patch(items, patch, self)
        for replica in wanted.replicas:
            changes.set_replicas(items, replica)
        for image in wanted.images:
            changes.set_image(items, image)
        for replacement in wanted.replacements:
            replace(items, replacement, self)

    def _take(self, items: Items, path: str) -> None:
        """Add the objects of a file, or of another directory with a kustomization."""
        _refuse_remote(path)
        full = self.disk.resolve(posixpath.join(self.root, path))
        if self.disk.is_directory(full):
            self._take_folder(items, path)
            return
        text = decode(self._load(path, full), path)
        refuse_placeholder(text, path)
        try:
            found = read_documents(text)
        except CommandError as error:
            raise CommandError(f"accumulating resources from '{path}': {error.text} in File: {path}") from None
        try:
            items.add(_item(each) for document in found for each in _flat(document))
        except CommandError as error:
            raise _no_folder(f"accumulating resources from '{path}': {error.text}", full, self.disk) from None

    def _load(self, path: str, full: str) -> bytes:
        try:
            return self.read(path)
        except CommandError as error:
            raise _no_folder(f"accumulating resources from '{path}': {error.text}", full, self.disk) from None

    def _inner(self, path: str) -> _Folder:
        if _ABSOLUTE.match(path):
            raise CommandError(f"new root '{path}' cannot be absolute")
        return _Folder(posixpath.join(self.root, path), self.warn, self.confined, self.disk, self.above)

    def _take_folder(self, items: Items, path: str) -> None:
        try:
            inner = self._inner(path)
            if inner.wanted.kind == "Component":
                raise CommandError(f"expected kind != 'Component' for path '{inner.root}'")
            items.add(inner.build(Items()))
        except CommandError as error:
            raise CommandError(f"accumulating resources from '{path}': {error.text}") from None

    def _component(self, items: Items, path: str) -> None:
        """Apply a Component, which adds to and transforms the existing objects."""
        _refuse_remote(path)
        try:
            inner = self._inner(path)
            if inner.wanted.kind != "Component":
                raise CommandError(f"expected kind 'Component' for path '{inner.root}' but got '{inner.wanted.kind}'")
            inner.build(items)
        except CommandError as error:
            raise CommandError(f"accumulating components from '{path}': {error.text}") from None


def _no_folder(problem: str, path: str, disk: Disk) -> CommandError:
    """Return kustomize's error for a resource that is neither a readable file nor a directory."""
    if refusal := disk.refusal(path):
        return CommandError(problem if refusal in problem else f"{problem}: {refusal}")
    lost = f"not a valid directory: {_missing(path, disk)}"
    why = f"'{path}': file is not directory" if disk.exists(path) else lost
    return CommandError(f"accumulating resources: accumulation err='{problem}': must build at directory: {why}")


def _flat(document: Any) -> list[Any]:
    """Return the items of a `List`, or the document itself."""
    inner = document.get("items") if isinstance(document, dict) else None
    return inner if isinstance(inner, list) and str(document.get("kind")).endswith("List") else [document]


def _item(document: Any) -> Item:
    if not isinstance(document, dict) or not isinstance(document.get("metadata"), dict):
        raise CommandError("missing Resource metadata")
    if not document["metadata"].get("name") and not document["metadata"].get("generateName"):
        raise CommandError(f"missing metadata.name in object of kind {document.get('kind')}")
    return Item(document)


def _missing(path: str, disk: Disk) -> str:
    if refusal := disk.refusal(path):
        return f"'{path}': {refusal}"
    return f"evalsymlink failure on '{path}' : lstat {disk.resolve(path)}: no such file or directory"


def _refuse_remote(path: str) -> None:
    """Raise CommandError for a remote base or file: `https://...`, `git@...`, `github.com/...?ref=v1`."""
    if "://" in path or path.startswith(("git@", "github.com/", "git::")) or "?ref=" in path:
        advice = not_simulated(
            "k8slab: remote resources are not simulated. Download the files with `curl -LO`, and list their names"
        )
        raise CommandError(f"accumulating resources from '{path}': {advice}")
