"""Atomic writes of the files in a learner's copy of the course."""

from __future__ import annotations

import os
import time  # noqa: TID251 - another process holds the file in real time
from contextlib import suppress
from pathlib import Path


def write_atomically(path: Path, data: bytes) -> None:
    """Replace a file's content. If that fails, for example on a full disk, the file is unchanged. Raises OSError."""
    beside = path.with_name(f".{path.name}.{os.getpid()}.tmp")
    try:
        beside.write_bytes(data)
        # Windows refuses to replace a file while another process, such as the home page's server, is reading it.
        for _attempt in range(20):
            with suppress(PermissionError):
                return os.replace(beside, path)
            time.sleep(0.01)
        return os.replace(beside, path)
    finally:
        beside.unlink(missing_ok=True)
