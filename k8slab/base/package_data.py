"""Lookup of the files that are installed with k8slab: catalogues, manifests, templates and translations."""

from __future__ import annotations

from importlib import import_module
from pathlib import Path

from k8slab.errors import K8sLabError


class MissingDataError(K8sLabError):
    """The installation lacks one of its own files."""


def locate(package: str, name: str = "") -> Path:
    """Return a file or folder of a package, or without a name the package's own folder. Raises MissingDataError.

    A path from `__file__` would depend on where the calling module is, and would be wrong after that module moves.
    """
    # `importlib.resources` finds the same folder, but importing it would slow down every start.
    path = Path(import_module(package).__path__[0], name)
    if not path.exists():
        raise MissingDataError(f"the installation is incomplete, because {path} is missing: install k8slab again")
    return path
