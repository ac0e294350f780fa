"""The limit on open files, which also limits the server's connections."""

from __future__ import annotations

import contextlib
import sys
from typing import Any

resource: Any
try:
    import resource
except ImportError:  # Windows
    resource = None

#: The number of sockets that Python's `select` can watch on Windows. The event loop fails with more.
WINDOWS_SOCKETS = 512
#: OPEN_MAX of macOS, which refuses an unlimited soft limit.
MACOS_FILES = 10_240


def most_files() -> int:
    """Return how many files may be open, or `sys.maxsize` if there is no limit."""
    if resource is None:
        return WINDOWS_SOCKETS
    soft, _ = resource.getrlimit(resource.RLIMIT_NOFILE)
    return sys.maxsize if soft == resource.RLIM_INFINITY else int(soft)


def allow_most_files() -> None:
    """Raise the soft limit on open files as far as the system allows.

    Like a Go program, continue if the system refuses.
    """
    if resource is None:
        return
    _, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    for soft in (max(most_files(), MACOS_FILES), hard):
        with contextlib.suppress(ValueError, OverflowError, OSError):
            resource.setrlimit(resource.RLIMIT_NOFILE, (soft, hard))
