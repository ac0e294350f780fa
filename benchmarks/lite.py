"""The lab in a browser tab: how long until the first board is drawn, and how much is fetched for it.

Kernel and page share the cores with everything else: on busy ones only the size says something.
"""

from __future__ import annotations

import gzip
import subprocess
import threading
import time
from pathlib import Path
from typing import Any

from benchmarks.measure import Figure
from lite.serve import Handler, server

ROOT = Path(__file__).parents[1]
SITE = ROOT / "dist/lite"
LESSON = "notebooks/index.html?path=lessons/01-first-cluster.ipynb"
TALL = {"width": 1240, "height": 2000}
"""A board is drawn when it can be seen."""
_KERNEL = """() => window.jupyterapp?.shell.currentWidget?.sessionContext?.session?.kernel?.status === "idle" """
_FIRST_BOARD = """() => { const { commands, shell } = window.jupyterapp;
  const { content } = shell.currentWidget;
  content.activeCellIndex = content.widgets.findIndex(cell => cell.model.type === "code");
  commands.execute("notebook:run-cell"); }"""


class Counting(Handler):
    """Notes what was sent."""

    sent: list[Path] = []

    def copyfile(self, source: Any, outputfile: Any) -> None:
        """Send a file."""
        Counting.sent.append(Path(source.name))
        super().copyfile(source, outputfile)


def figures() -> list[Figure]:
    """Open the first lesson twice with the same browser, the first time with nothing in its cache."""
    from playwright.sync_api import sync_playwright

    from tests.browser.jupyter import CHROMIUM, FLAGS

    subprocess.run([ROOT / "lite/build"], check=True)
    found: list[Figure] = []
    with server(SITE, handler=Counting) as serving, sync_playwright() as playwright:
        threading.Thread(target=serving.serve_forever, daemon=True).start()
        context = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS).new_context(viewport=TALL)
        for name, target in (("cold", "< 9"), ("warm", "< 7")):
            Counting.sent.clear()
            kernel, board = _opened(context.new_page(), f"http://127.0.0.1:{serving.server_port}/{LESSON}")
            found.append(Figure(f"kernel ready, {name}", kernel, "s"))
            found.append(Figure(f"first board, {name}", board, "s", target))
            size = sum(path.stat().st_size for path in Counting.sent)
            found.append(Figure(f"fetched, {name}", size / 1e6, "MB", "< 20"))
            found.append(Figure(f"the same from a server that compresses, {name}", _compressed() / 1e6, "MB"))
        serving.shutdown()
    return found


def _compressed() -> int:
    """Bytes that a server sends which compresses what gets smaller that way, as most do."""
    return sum(min(path.stat().st_size, len(gzip.compress(path.read_bytes(), 6))) for path in Counting.sent)


def _opened(page: Any, address: str) -> tuple[float, float]:
    """Seconds until the kernel is ready, and until the board is drawn."""
    page.set_default_timeout(120_000)
    began = time.monotonic()
    page.goto(address)
    page.wait_for_function(_KERNEL)
    kernel = time.monotonic() - began
    page.evaluate(_FIRST_BOARD)
    page.locator(".k8slab-legend").get_by_text("nodes Ready").first.wait_for()
    board = time.monotonic() - began
    page.close()
    return kernel, board
