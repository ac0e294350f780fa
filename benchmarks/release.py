"""A release from git's history, as the peer of this checkout."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from statistics import median
from typing import Any

from benchmarks.measure import Figure, number, with_bytecode

ROOT = Path(__file__).parents[1]
SETTINGS = "k8slab/kernel/settings"


class Release:
    """The package of a commit, unpacked in a working folder. Both it and this checkout get cached bytecode.

    ``more`` names further folders to unpack.
    """

    def __init__(self, version: str, commit: str, folder: Path, *more: str) -> None:
        self.version, self.folder, self.tree = version, folder, folder / "release"
        self.tree.mkdir()
        archive = subprocess.run(["git", "archive", commit, "k8slab", *more], cwd=ROOT, capture_output=True, check=True)
        subprocess.run(["tar", "x"], cwd=self.tree, input=archive.stdout, check=True)
        for tree in (ROOT, self.tree):
            python(tree, folder, "-m", "compileall", "-q", str(tree / "k8slab"))

    def compare(self, name: str, measure: Callable[[Path, Path], float], repeats: int = 3) -> Figure:
        """Measure both trees in turn, and compare their medians. ``measure`` takes a tree and the working folder."""
        pairs = [(measure(ROOT, self.folder), measure(self.tree, self.folder)) for _ in range(repeats)]
        return beside(self.version, name, "s CPU", *zip(*pairs, strict=True))


def beside(version: str, name: str, unit: str, ours: Sequence[float], theirs: Sequence[float]) -> Figure:
    """Return the median of this checkout's measurements, with its ratio to the median of a release's."""
    now, then = median(ours), median(theirs)
    ratio = f", a ratio of {now / then:.2f}" if then else ""
    return Figure(name, now, unit, f"k8slab {version}: {number(then)} {unit}{ratio}")


@contextmanager
def notebooks(version: str, commit: str, *cells: str) -> Iterator[list[tuple[Any, Any]]]:
    """Open a notebook with these cells in the JupyterLab of this checkout, and in that of a release.

    Yields each one's `Notebook` and `Server`, this checkout's first. Each has its own front end, extension and browser.
    """
    from playwright.sync_api import sync_playwright

    from tests.browser.jupyter import CHROMIUM, FLAGS, Notebook, write_notebook

    with tempfile.TemporaryDirectory(prefix="k8slab-bench-") as name, ExitStack() as stack:
        release = Release(version, commit, Path(name), "frontend")
        playwright, opened = stack.enter_context(sync_playwright()), []
        for tree in (ROOT, release.tree):
            subprocess.run([sys.executable, tree / "frontend/build.py"], check=True, stdout=subprocess.DEVNULL)
            # Otherwise the first tree's view would compile the widget libraries for both.
            python(tree, release.folder, "-c", "import ipykernel, k8slab; k8slab.Lab().view()")
            folder = Path(tempfile.mkdtemp(dir=name))
            write_notebook(folder / "bench.ipynb", *cells)
            server = _server(tree, folder, release.folder / "bytecode")
            stack.callback(server.close)
            browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
            stack.callback(browser.close)
            notebook = Notebook(browser, server, "bench.ipynb")
            _require_tree(notebook, tree)
            opened.append((notebook, server))
        yield opened


def _server(tree: Path, folder: Path, bytecode: Path) -> Any:
    """Start JupyterLab with the package and the extension of a tree, and with this checkout's benchmarks."""
    from tests.browser.jupyter import Server

    class TreeServer(Server):
        def _environment(self) -> dict[str, str]:
            settings = str(tree / SETTINGS)
            own = {"JUPYTER_PATH": settings, "JUPYTER_CONFIG_PATH": settings, "PYTHONPYCACHEPREFIX": str(bytecode)}
            environment = super()._environment() | own | {"PYTHONPATH": f"{tree}{os.pathsep}{ROOT}"}
            environment.pop("PYTHONDONTWRITEBYTECODE", None)
            return environment

    return TreeServer(folder)


def _require_tree(notebook: Any, tree: Path) -> None:
    """Raise RuntimeError if the installed k8slab has taken the place of a tree's package or extension."""
    package = Path(notebook.ask("__import__('k8slab').__file__"))
    manifest = json.loads((tree / SETTINGS / "labextensions/k8slab/package.json").read_text(encoding="utf-8"))
    script = manifest["jupyterlab"]["_build"]["load"]
    page_config = notebook.page.locator("#jupyter-config-data").text_content()
    if package.parents[1] != tree or script not in page_config:
        raise RuntimeError(f"JupyterLab does not run the package and the extension in {tree}")


def python(tree: Path, folder: Path, *arguments: str) -> str:
    """Run Python in a folder with the package of a tree, and return its standard output."""
    environment = with_bytecode(str(folder / "bytecode")) | {"PYTHONPATH": os.fspath(tree)}
    command = [sys.executable, *arguments]
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False).stdout
