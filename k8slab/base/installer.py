"""The command for installing k8slab's extras with the installer (pip, pipx or uv) that installed k8slab."""

from __future__ import annotations

import re
import shutil
import sys
from importlib import metadata
from importlib.util import find_spec
from pathlib import Path


def install_command(requirement: str) -> str:
    """Return a command line that adds a requirement, such as ``k8slab[grading]``, to this environment.

    It names the extra's packages, because a package called k8slab in an index would be somebody else's.
    """
    packages = " ".join(f'"{one}"' for one in _packages(requirement) or [requirement.replace("k8slab", ".", 1)])
    python = f'"{sys.executable}"' if " " in sys.executable else sys.executable
    if Path(sys.prefix, "pipx_metadata.json").exists():
        return f"pipx runpip {Path(sys.prefix).name} install {packages}"
    # `make lab` may have used a uv that is not on the PATH. Its environment has pip.
    uses_uv = _installer() == "uv" and (shutil.which("uv") or not find_spec("pip"))
    if uses_uv or Path(sys.prefix, "uv-receipt.toml").exists():
        return f"uv pip install --python {python} {packages}"
    return f"{python} -m pip install {packages}"


def _packages(requirement: str) -> list[str]:
    """Return the requirements that an extra of k8slab adds; none if k8slab runs from source."""
    extras = re.fullmatch(r"k8slab\[(.*)\]", requirement)
    if extras is None:
        return [requirement]
    try:
        lines = metadata.requires("k8slab") or []
    except metadata.PackageNotFoundError:
        return []
    marker = re.compile(rf"extra == .({extras[1].replace(',', '|')})\b")
    return [one for line in lines if marker.search(line) for one in _packages(line.partition(";")[0].strip())]


def is_installable(error: BaseException | None) -> bool:
    """Tell whether an import failed because a package is missing.

    Installing does not help if a library cannot be loaded, or if this platform lacks a part of the standard library.
    """
    if not isinstance(error, ModuleNotFoundError):
        return False
    return (error.name or "").partition(".")[0] not in {"k8slab", *sys.stdlib_module_names}


def _installer() -> str:
    try:
        return (metadata.distribution("k8slab").read_text("INSTALLER") or "").strip()
    except metadata.PackageNotFoundError:
        return ""
