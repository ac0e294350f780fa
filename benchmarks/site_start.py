"""The browser site's start: the time from a click to a lesson's text and live board, the download, and the memory.

``python -m benchmarks.site_start OTHER`` alternates with the site in the folder OTHER, and prints the ratios. It exits
with 1 unless the text is readable within a fifth of the time to the board, and the board is no later than OTHER's.
The page and its kernel use every core, so the times mean something only on an idle machine.
"""

from __future__ import annotations

import argparse
import gzip
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from statistics import median
from typing import Any

import psutil

from benchmarks.measure import Figure, sized
from lite.serve import Handler, server

ROOT = Path(__file__).parents[1]
SITE = ROOT / "dist/lite"
LESSON = "notebooks/index.html?path=lessons/01-first-cluster.ipynb"
LAPTOP = {"width": 1366, "height": 768}
READING_MILLISECONDS = sized(10_000, 1_000)
KERNEL = """() => window.jupyterapp?.shell.currentWidget?.sessionContext?.session?.kernel?.status === "idle" """
_RUN_FIRST_CELL = """() => { const { commands, shell } = window.jupyterapp;
  const { content } = shell.currentWidget;
  content.activeCellIndex = content.widgets.findIndex(cell => cell.model.type === "code");
  commands.execute("notebook:run-cell"); }"""
_BOARD = """() => document.querySelector("#k8slab-dock .k8slab-legend")?.textContent.includes("nodes Ready")"""
#: Notes the time after the first frame that shows the lesson's title uncovered, in a preview or in the notebook.
_WATCH_TEXT = """requestAnimationFrame(function look() {
  const title = document.querySelector("h1"), box = title?.getBoundingClientRect();
  if (!title?.contains(document.elementFromPoint(box.x + 5, box.y + box.height / 2))) requestAnimationFrame(look);
  else setTimeout(() => { window.textShownAt = Date.now(); }); })"""
_FIRST = "first lesson up to its {}, {} cache"
TEXT_SHARE = 1 / 5
_PATH = "window.jupyterapp?.shell.currentWidget?.context?.path"


class Counting(Handler):
    """A handler that records the files that it sends."""

    sent: list[Path] = []

    def copyfile(self, source: Any, outputfile: Any) -> None:
        """Send a file."""
        Counting.sent.append(Path(source.name))
        super().copyfile(source, outputfile)


@contextmanager
def visit(site: Path) -> Iterator[tuple[Any, str]]:
    """Serve a site, and yield a new browser with an empty cache and the site's address."""
    from playwright.sync_api import sync_playwright

    from tests.browser.jupyter import CHROMIUM, FLAGS

    with server(site, handler=Counting) as serving, sync_playwright() as playwright:
        threading.Thread(target=serving.serve_forever, daemon=True).start()
        context = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS).new_context(viewport=LAPTOP)
        context.set_default_timeout(120_000)
        Counting.sent.clear()
        yield context, f"http://127.0.0.1:{serving.server_port}/"
        serving.shutdown()


def measure(site: Path, lessons: int = 2) -> dict[tuple[str, str], float]:
    """Open some lessons in a row with an empty cache, then the first again. The keys are names and units."""
    with visit(site) as (context, address):
        page = context.new_page()
        found = _open(page, address + LESSON, "empty")
        sent = [path.read_bytes() for path in Counting.sent]
        for number in range(2, lessons + 1):
            page, seconds = _follow_next(page)
            found.setdefault(("the next lesson, after reading for ten seconds", "s"), seconds)
            if lessons > 2 and number in (2, lessons):
                page.wait_for_timeout(READING_MILLISECONDS)
                found[f"the browser's memory after {number} lessons", "MiB"] = _memory(page)
        page.wait_for_timeout(READING_MILLISECONDS)
        for tab in context.pages:
            tab.close()
        found |= _open(context.new_page(), address + LESSON, "full")
    found["downloaded for the first lesson", "MB"] = sum(map(len, sent)) / 1e6
    compressed = sum(min(len(content), len(gzip.compress(content, 6))) for content in sent)
    return found | {("the same from a server that compresses", "MB"): compressed / 1e6}


def _open(page: Any, address: str, cache: str) -> dict[tuple[str, str], float]:
    page.add_init_script(_WATCH_TEXT)
    began = time.time()
    page.goto(address)
    _show_board(page)
    times = {"board": time.time(), "text": page.wait_for_function("window.textShownAt").json_value() / 1000}
    return {(_FIRST.format(what, cache), "s"): at - began for what, at in times.items()}


def _show_board(page: Any) -> None:
    page.wait_for_function(KERNEL, polling=20)
    page.evaluate(_RUN_FIRST_CELL)
    # A locator would wait up to half a second between two attempts.
    page.wait_for_function(_BOARD, polling=20)


def _follow_next(page: Any) -> tuple[Any, float]:
    """Read, and click the link to the next lesson. Return its page, which may be a new tab, and the time."""
    page.wait_for_timeout(READING_MILLISECONDS)
    # The guided view hides this link until the last step.
    link = page.locator("li", has_text="Next lesson").locator("a").last
    link.wait_for(state="attached")
    before, began = page.evaluate(_PATH), time.monotonic()
    link.evaluate("link => link.click()")
    while (opened := _other_notebook(page.context, before)) is None:
        page.wait_for_timeout(20)
    _show_board(opened)
    return opened, time.monotonic() - began


def _other_notebook(context: Any, before: str) -> Any:
    from playwright.sync_api import Error

    # A page that is navigating cannot answer.
    with suppress(Error):
        if context.pages[-1].evaluate(_PATH) not in (None, before):
            return context.pages[-1]
    return None


def _memory(page: Any) -> float:
    """Return the proportional set size of the browser's renderers in MiB, after a garbage collection."""
    page.request_gc()
    renderers = [one for one in psutil.Process().children(True) if "--type=renderer" in " ".join(one.cmdline())]
    return float(sum(one.memory_full_info().pss for one in renderers)) / 2**20


def figures() -> list[Figure]:
    """Build the site, and open ten lessons in a row."""
    subprocess.run([ROOT / "lite/build"], check=True)
    return [Figure(name, value, unit) for (name, unit), value in measure(SITE, lessons=sized(10, 3)).items()]


def compare(site: Path, other: Path, rounds: int = 3, lessons: int = 2) -> bool:
    """Print the medians of two sites, measured in turns, and their ratios. Return whether `site` meets the targets."""
    runs: tuple[list[dict[tuple[str, str], float]], ...] = ([], [])
    for number in range(rounds):
        # The order changes in each round, so that a drift of the machine's speed favours neither site.
        for side in (number % 2, 1 - number % 2):
            runs[side].append(measure((site, other)[side], lessons))
    for key in runs[0][0]:
        values = [[run[key] for run in side] for side in runs]
        shown = [f"{median(side):.2f} {key[1]} ({min(side):.2f} to {max(side):.2f})" for side in values]
        print(f"{key[0]}: {shown[0]}, other {shown[1]}, ratio {median(values[0]) / median(values[1]):.2f}")
    return _meets_targets(*({key[0]: median(run[key] for run in side) for key in side[0]} for side in runs))


def _meets_targets(ours: dict[str, float], theirs: dict[str, float]) -> bool:
    targets = []
    for cache in ("empty", "full"):
        text, board = _FIRST.format("text", cache), _FIRST.format("board", cache)
        targets.append((f"text / board, {cache} cache", ours[text] / ours[board], TEXT_SHARE))
        targets.append((f"board / other board, {cache} cache", ours[board] / theirs[board], 1))
    for name, ratio, limit in targets:
        print(f"{name}: {ratio:.3f}, at most {limit:g}: {'met' if ratio <= limit else 'MISSED'}")
    return all(ratio <= limit for _name, ratio, limit in targets)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(prog="python -m benchmarks.site_start", description=__doc__)
    parser.add_argument("other", type=Path, help="the folder of the site to compare dist/lite with")
    parser.add_argument("--rounds", type=int, default=3, help="visits to each site (default: %(default)s)")
    parser.add_argument("--lessons", type=int, default=2, help="lessons in each visit (default: %(default)s)")
    options = parser.parse_args()
    sys.exit(not compare(SITE, options.other, options.rounds, options.lessons))
