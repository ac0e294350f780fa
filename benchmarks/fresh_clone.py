"""A fresh copy of a commit, and the environment of a new user who runs `make` in it."""

from __future__ import annotations

import os
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

ROOT = Path(__file__).parents[1]
#: These variables would give the copy this checkout's package or uv, or the options of `make bench`.
_NOT_INHERITED = ("MAKEFLAGS", "PYTHONPATH", "UV", "VIRTUAL_ENV")


@contextmanager
def fresh_clone(commit: str) -> Iterator[tuple[Path, dict[str, str]]]:
    """Yield the folder of a commit's files, and an environment with empty caches and no uv on the PATH."""
    with tempfile.TemporaryDirectory() as name:
        (tree := Path(name, "k8slab")).mkdir()
        archive = subprocess.run(["git", "archive", commit], cwd=ROOT, capture_output=True, check=True)
        subprocess.run(["tar", "x"], cwd=tree, input=archive.stdout, check=True)
        environment = {key: value for key, value in os.environ.items() if key not in _NOT_INHERITED}
        for cache in ("PIP_CACHE_DIR", "UV_CACHE_DIR", "npm_config_cache", "XDG_CACHE_HOME"):
            environment[cache] = os.path.join(name, cache)
        environment["PATH"] = os.pathsep.join(_without_uv(Path(folder), name) for folder in os.get_exec_path())
        yield tree, environment


def _without_uv(folder: Path, temporary: str) -> str:
    """Return a folder of the PATH, or, if it has uv, a new folder with links to its other programs."""
    if not (folder / "uv").exists():
        return str(folder)
    links = tempfile.mkdtemp(dir=temporary)
    for program in folder.absolute().iterdir():
        if program.name != "uv":
            Path(links, program.name).symlink_to(program)
    return links
