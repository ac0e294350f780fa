"""Simulation code and command lines leave the real disk, and its path syntax, to a few named modules."""

import re
from pathlib import Path

import k8slab

PACKAGE = Path(k8slab.__file__).parent
ABOVE_THE_TERMINAL = ("cli", "kernel", "classroom", "course", "notebook/demo", "notebook/lab")
# `os.path` is `ntpath` on Windows, while nodes and containers always have Linux paths.
MAY_USE_OS_PATH = {
    "notebook/terminal/host_disk.py",
    "notebook/terminal/host_paths.py",
    "notebook/terminal/untrusted_access.py",
    "programs/runtime/host_barrier.py",
    "engine/cluster/cache/disk.py",
    "engine/serve/metrics.py",
    "base/storage/files.py",
    "base/storage/folders.py",
    "base/storage/work_file.py",
    "programs/plugins/apps/python/stdlib/modules.py",  # names the module that it simulates
}
MAY_OPEN_FILES = {
    "notebook/terminal/host_disk.py",
    "notebook/terminal/host_paths.py",
    "notebook/terminal/untrusted_access.py",  # checks a scenario's paths for the host disk
    "notebook/terminal/editor.py",  # a temporary file for the user's own KUBE_EDITOR
    "notebook/terminal/host_network.py",  # reads only the variable K8SLAB_DOWNLOADS
    "programs/helm/charts.py",  # the bundled charts
}


def modules_with(pattern, packages):
    paths = (path for package in packages for path in (PACKAGE / package).rglob("*.py") if "frozen" not in path.parts)
    found = (path for path in paths if re.search(pattern, path.read_text(encoding="utf-8"), re.MULTILINE))
    return {path.relative_to(PACKAGE).as_posix() for path in found}


def test_only_modules_for_the_real_disk_use_os_path():
    found = modules_with(r"\bos\.(path|sep)\b|^\s*from os import", ["."])
    assert {name for name in found if not name.startswith(ABOVE_THE_TERMINAL)} == MAY_USE_OS_PATH


def test_command_lines_open_real_files_only_through_the_host_disk():
    pattern = r"\bpathlib\b|textfile\.read|(?<![\w.])(?<!def )open\(|\bos\.(?!strerror)[a-z]+\b|import (shutil|glob)"
    packages = ("programs/kubectl", "programs/helm", "notebook/terminal", "explain/hints")
    assert modules_with(pattern, packages) == MAY_OPEN_FILES
