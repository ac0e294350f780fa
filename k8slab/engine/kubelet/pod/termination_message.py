"""A container's termination message, and the file that the kubelet mounts for it."""

from __future__ import annotations

import posixpath
from typing import Any

from k8slab.kube.api import core_v1 as core
from k8slab.programs.runtime.numbers_text import valid_utf8

DEFAULT_PATH = "/dev/termination-log"
FILE_BYTES, LOG_BYTES, LOG_LINES, POD_BYTES = 4096, 2048, 80, 12 * 1024


def path_of(spec: core.Container) -> str:
    """Return the full path of a container's termination message file."""
    return posixpath.join("/", spec.terminationMessagePath or DEFAULT_PATH)


def read(spec: core.Container, process: Any, code: int, now: int, containers: int) -> str:
    """Return the end of the file, or that of the log with FallbackToLogsOnError.

    The Pod's limit for all messages is divided equally among its `containers`.
    """
    data = _bytes(str(process.files_at(now).get(path_of(spec), "")))[-FILE_BYTES:]
    if not data and code and spec.terminationMessagePolicy == "FallbackToLogsOnError":
        text = "".join(line + "\n" for _, line in process.logs(now)[-LOG_LINES:])
        data = _bytes(text[:-1] if process.ends_mid_line(now) else text)[-LOG_BYTES:]
    return data[: POD_BYTES // containers].decode("utf-8", "replace")


def _bytes(text: str) -> bytes:
    return valid_utf8(text).encode()
