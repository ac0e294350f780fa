"""The folder that pages load Python from: Pyodide's core, and packages."""

from __future__ import annotations

import gzip
import hashlib
import json
import re
import shutil
import subprocess
import zipfile
from pathlib import Path
from typing import Any

import deflate
from packaging.utils import canonicalize_name

from lite import tree
from lite.packages import LATER

HERE = Path(__file__).parent
LIBRARY = "python_stdlib.zip"
LOCK = "pyodide-lock.json"
#: The modules that load Python. None ends in `.mjs`, which some servers send with a type that browsers refuse.
MODULES = ("pyodide.js", "python.js", "snapshot.js", "worker.js")
#: A learner may type any command, but runs few of the servers that containers can be.
RARE = (
    "k8slab.programs.plugins.apps.",
    "k8slab.programs.plugins.addons.",
    "k8slab.programs.plugins.nodetools.",
    "k8slab.programs.plugins.commands.network.",
)
#: No notebook in a browser needs these packages.
UNUSED = (
    "k8slab.cli",
    "k8slab.notebook.demo",
    *(f"k8slab.course.{name}" for name in ("publishing", "translation")),
    "k8slab.notebook.lab.real_cluster",
)


def fetch(into: Path) -> Path:
    """Install Pyodide with npm, unless it is there; returns its folder."""
    asked = json.loads((HERE / "package.json").read_text(encoding="utf-8"))["dependencies"]["pyodide"]
    found = into / "node_modules/pyodide"
    if not found.is_dir() or json.loads((found / "package.json").read_text(encoding="utf-8"))["version"] != asked:
        into.mkdir(parents=True, exist_ok=True)
        shutil.copy(HERE / "package.json", into)
        options = ("--no-package-lock", "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error")
        subprocess.run(["npm", "install", "--prefix", into, *options], check=True)
    return found


def run_inside(pyodide: Path, program: Path, **folders: Path) -> None:
    """Run a Python program in Pyodide under Node; it finds each folder below the root, by its name here."""
    mounts = [f"{name}={folder}" for name, folder in folders.items()]
    subprocess.run(["node", HERE / "inside.mjs", pyodide, program, *mounts], check=True)


def assemble(pyodide: Path, archives: Path, into: Path, **tour: Path) -> None:
    """Put the folder together that pages load Python from; `tour` are the folders that `tour.py` finds."""
    shutil.rmtree(into, ignore_errors=True)
    into.mkdir(parents=True)
    wheels = {path: _entry(path) for path in sorted(archives.glob("*.whl"))}
    later = {path: entry for path, entry in wheels.items() if entry["name"] in LATER}
    for path in later:
        shutil.copy(path, into)
    lock = json.loads((pyodide / LOCK).read_text(encoding="utf-8"))
    lock["packages"] = {entry["name"]: entry for entry in later.values()}
    (into / LOCK).write_text(json.dumps(lock, separators=(",", ":")), encoding="utf-8")
    shutil.copy(pyodide / "pyodide.mjs", into / "core.js")
    # Node.js needs this file to load the scripts as modules.
    (into / "package.json").write_text('{"type": "module"}\n', encoding="utf-8")
    for name in ("pyodide.asm.mjs", "pyodide.asm.wasm"):
        (into / f"{name}.bin").write_bytes(tree.packed((pyodide / name).read_bytes()))
    files = tree.read(archives / LIBRARY, [path for path in wheels if path not in later])
    shutil.copy(HERE / "python/python.js", into)
    tree.write(files, set(map(tree.module, files)), into, level=1)
    run_inside(pyodide, HERE / "tour.py", site=into, **tour)
    used = set(json.loads((tour["out"] / "used.json").read_text("utf-8")))
    own = {
        name for name in map(tree.module, files) if name.startswith("k8slab.") and not name.startswith(RARE + UNUSED)
    }
    tree.write(files, used | own, into)
    # libdeflate writes the same gzip format 3 to 4% smaller than zlib, and every first visit downloads these files.
    for path in into.glob("*.bin"):
        path.write_bytes(deflate.gzip_compress(gzip.decompress(path.read_bytes()), 12))


def finish(into: Path, worker: str) -> None:
    """Write the scripts that load Python. `worker` is the address of the kernel's."""
    for name in MODULES:
        (into / name).write_text((HERE / "python" / name).read_text("utf-8").replace("@worker@", worker), "utf-8")


def _entry(path: Path) -> dict[str, Any]:
    """What a lock file says of a wheel."""
    with zipfile.ZipFile(path) as wheel:
        names = wheel.namelist()
        about = wheel.read(next(name for name in names if name.endswith(".dist-info/METADATA"))).decode()
    modules = {re.sub(r"\.pyc?$", "", name.split("/")[0]) for name in names if name.endswith((".py", ".pyc", ".so"))}
    return {
        "name": canonicalize_name(re.findall(r"^Name: (.+)$", about, re.M)[0]),
        "version": re.findall(r"^Version: (.+)$", about, re.M)[0],
        "file_name": path.name,
        "install_dir": "site",
        "package_type": "package",
        "sha256": hashlib.sha256(path.read_bytes()).hexdigest(),
        "imports": sorted(modules),
        "depends": [],  # each is fetched when it is imported
        "unvendored_tests": False,
    }
