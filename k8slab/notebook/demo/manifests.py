"""Manifest loading for `k8slab demo`, from files, URLs, folders, kustomizations and standard input."""

from __future__ import annotations

import sys
from collections.abc import Iterable
from pathlib import Path

from k8slab.base.textfile import decode, read
from k8slab.errors import K8sLabError
from k8slab.notebook.terminal.host_disk import HostDisk
from k8slab.notebook.terminal.host_network import read_manifest
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.kustomize import build
from k8slab.programs.kubectl.kustomize.kustomization import NAMES
from k8slab.programs.kubectl.manifests import files_of, is_url

CHART = "Chart.yaml"


def gather(names: Iterable[str], recursive: bool = False) -> str:
    """Return the YAML documents in files and folders, in order. `-` is standard input.

    Args:
        names: paths and URLs. A folder with a kustomization is built first, as with `kubectl apply -k`.
        recursive: also read subfolders.

    Raises K8sLabError, and OSError if a file cannot be opened.
    """
    return joined(sources(names, recursive))


def joined(files: Iterable[tuple[str, str]]) -> str:
    """Return the texts of `sources` as one manifest."""
    return "---\n".join(text.rstrip("\n") + "\n" for _name, text in files)


def sources(names: Iterable[str], recursive: bool = False) -> list[tuple[str, str]]:
    """Return the name and text of each file that `gather` reads."""
    try:
        return [one for name in names for one in _texts(name, recursive)]
    except CommandError as error:
        raise K8sLabError(error.text) from None


def _texts(name: str, recursive: bool) -> list[tuple[str, str]]:
    folder = Path(name)
    if name == "-":
        return [("standard input", decode(sys.stdin.buffer.read(), "standard input"))]
    if is_url(name):
        return [(name, read_manifest(name))]
    if not folder.is_dir():
        return [(name, read(name))]
    if (folder / CHART).is_file():
        raise K8sLabError(f"{name} is a Helm chart. Render it first: helm template {name} | k8slab demo -f -")
    if any((folder / each).is_file() for each in NAMES):
        return [(f"the output of kubectl kustomize {name}", "---\n".join(_built(name)))]
    disk = HostDisk([name])
    return [(each, disk.read(each)) for each in files_of(name, disk, recursive)]


def _built(folder: str) -> list[str]:
    from k8slab.kube.api.documents import dump

    return [dump(each) for each in build(folder, HostDisk([folder]), _warn)]


def _warn(text: str) -> None:
    print(text, file=sys.stderr)
