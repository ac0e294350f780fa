"""The repositories of Kubernetes packages on a node. Each minor version has its own."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from k8slab.base.kubernetes_version import MINOR

SOURCES = "/etc/apt/sources.list"
SOURCE_LIST = f"{SOURCES}.d/kubernetes.list"
INDEX = "/var/lib/apt/lists/kubernetes"
"""A file with the minor versions that `apt-get update` last found. Without it, apt knows the lab's own."""


def configured(files: Mapping[str, Any]) -> list[int]:
    """Return the minor versions whose repositories are in apt's source lists.

    >>> configured({SOURCE_LIST: "deb https://pkgs.k8s.io/core:/stable:/v1.30/deb/ /"})
    [30]
    """
    lists = [path for path in files if path == SOURCES or re.fullmatch(rf"{SOURCES}\.d/[^/]+\.(list|sources)", path)]
    pattern = r"(?m)^[^#\n]*core:/stable:/v1\.(\d{1,3})/deb"
    return sorted({int(minor) for path in lists for minor in re.findall(pattern, str(files[path]))})


def indexed(files: Mapping[str, Any]) -> list[int]:
    """Return the minor versions whose packages apt knows, oldest first."""
    return [int(minor) for minor in re.findall(r"\b[0-9]{1,3}\b", str(files.get(INDEX, "")))] or [MINOR]
