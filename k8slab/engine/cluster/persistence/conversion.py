"""`k8slab convert`: upgrades labs and data directories from earlier releases to the current format."""

from __future__ import annotations

import importlib.util
import shutil
from collections.abc import Callable
from pathlib import Path

from k8slab.base import storage
from k8slab.engine.cluster.extensions.components import Library
from k8slab.engine.cluster.persistence import savedlab
from k8slab.engine.cluster.persistence.database import FILE
from k8slab.engine.cluster.persistence.directory import DataDirectory
from k8slab.engine.cluster.persistence.private_files import DataDirectoryError
from k8slab.errors import K8sLabError

PARTS = ("plugins", "schedulers", "controllers", "webhooks")


class ConversionError(K8sLabError):
    """A conversion is not possible. The message says why."""


def convert(old: Path, new: Path, code: Path | None, say: Callable[[str], None]) -> int:
    """Convert a saved lab, a data directory, or a directory of them. The originals are not changed.

    Args:
        old, new: the source and destination paths. `new` must not exist yet.
        code: a Python file that defines `plugins`, `schedulers`, `controllers` or `webhooks` as `Lab.load` takes them.
        say: prints a line.

    Returns the number of failed conversions. Raises ConversionError if there is nothing to convert.
    """
    if not old.exists():
        raise ConversionError(f'the path "{old}" does not exist')
    if new.exists():
        raise ConversionError(f'"{new}" already exists: choose a new path, or remove it')
    library = _library(code)
    if old.is_file() or (old / FILE).exists():
        _convert(old, new, library)
        say(f"{old} -> {new}")
        return 0
    found = [path for path in sorted(old.iterdir()) if (path / FILE).exists() or path.suffix == ".k8slab"]
    if not found:
        raise ConversionError(f'"{old}" has no saved labs (*.k8slab) and no data directories')
    failed = 0
    new.mkdir(parents=True)
    for path in found:
        try:
            _convert(path, new / path.name, library)
            say(f"{path} -> {new / path.name}")
        except (K8sLabError, OSError) as error:
            failed += 1
            say(f"{path}: not converted: {error}")
    return failed


def _convert(old: Path, new: Path, library: Library) -> None:
    if old.is_file():
        savedlab.write(savedlab.read(old, library), new)
        return
    with storage.writing_folder(new) as staged:
        shutil.copytree(old, staged, dirs_exist_ok=True)
        try:
            DataDirectory(staged, library).close()
        except DataDirectoryError as error:
            raise type(error)(str(error).replace(str(staged), str(old))) from None


def _library(code: Path | None) -> Library:
    if code is None:
        return Library()
    spec = importlib.util.spec_from_file_location(code.stem, code)
    if spec is None or spec.loader is None or not code.is_file():
        raise ConversionError(f'"{code}" is not a Python file')
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return Library(**{name: getattr(module, name, ()) for name in PARTS})
