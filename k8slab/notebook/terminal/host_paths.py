"""The resolution of paths on the user's real computer, for `host_disk` and `untrusted_access`."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from pathlib import Path

#: The result of `real_path` for a name that no file can have.
INVALID = Path()
_working_directory = ContextVar("working_directory", default="")


@contextmanager
def relative_to(folder: str | Path) -> Iterator[None]:
    """Resolve the relative paths of a block's commands in a folder. Unlike `chdir`, this affects no other thread."""
    token = _working_directory.set(os.fspath(folder))
    try:
        yield
    finally:
        _working_directory.reset(token)


def located(path: str) -> str:
    """Return a path as the operating system needs it, which does not know the folder of `relative_to`."""
    return os.path.join(_working_directory.get(), path)


def absolute_path(path: str) -> Path:
    """Return the absolute path, with its links unresolved."""
    return Path(os.path.abspath(located(path)))


def real_path(path: str) -> Path:
    """Return the absolute path without links, or `INVALID` if no file can have this name."""
    path = located(path)
    try:
        # On Windows, resolving a network path connects to its server.
        return Path(os.path.abspath(path) if is_remote(path) else os.path.realpath(path))
    except (OSError, ValueError):
        return INVALID


def home_directory() -> Path:
    """Return the user's home directory."""
    return real_path(os.path.expanduser("~"))


def is_remote(path: str | Path) -> bool:
    """Return whether a path is on a Windows network, where merely looking for it connects to its server."""
    return os.name == "nt" and os.path.abspath(path).startswith("\\\\")
