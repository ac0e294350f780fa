"""The time in ``k8slab lab`` from a click on the link to the next lesson until that lesson's board is live.

``python -m benchmarks.next_lesson OTHER_CHECKOUT`` alternates between this checkout and another one, which needs its
own ``.venv`` and a built front end. The learner reads for at least ten seconds before each click, and runs the first
code cell as soon as the notebook accepts it.
"""

from __future__ import annotations

import argparse
import json
import os
import secrets
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from statistics import median
from typing import Any

from benchmarks.measure import Figure, free_port, sized

LESSONS = sized(4, 1)
READING_SECONDS = sized(10, 1)
#: The pause between two checkouts, in which the first one's next spare kernel finishes starting.
PAUSE_SECONDS = 6
#: The script returns the seconds from its start to the end of each phase. It follows the link first, if there is one.
_OPEN_BOARD = """async (link) => {
  const { commands, shell } = window.jupyterapp;
  const [start, previous, phases] = [performance.now(), link && shell.currentWidget, {}];
  const reach = async (phase, test) => {
    while (!test()) {
      if (performance.now() - start > 120_000) throw new Error(`${location.href}: timed out before "${phase}"`);
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
    phases[phase] = (performance.now() - start) / 1000;
  };
  const boards = () => [...document.querySelectorAll(".k8slab-dock-board .k8slab-legend")];
  const oldBoards = boards();
  link?.click();
  await reach("notebook loaded", () => shell.currentWidget !== previous && shell.currentWidget?.context?.isReady);
  const { content, sessionContext } = shell.currentWidget;
  await reach("session created", () => sessionContext.isReady && sessionContext.session?.kernel);
  content.activeCellIndex = content.widgets.findIndex((cell) => cell.model.type === "code");
  const { model } = content.activeCell;
  commands.execute("notebook:run-cell");
  await reach("kernel answers", () => ["idle", "busy"].includes(sessionContext.session.kernel.status));
  await reach("first cell has output", () => model.outputs.length);
  const isLive = (board) => !oldBoards.includes(board) && board.textContent.includes("nodes Ready");
  await reach("live board", () => boards().some(isLive));
  return phases;
}"""
_SCROLL_TO_END = """() => { const { content } = window.jupyterapp.shell.currentWidget;
  return content.scrollToItem(content.widgets.length - 1); }"""


@contextmanager
def _server(python: Path) -> Iterator[str]:
    """Run ``k8slab lab`` with an interpreter on a new copy of the course, and provide the first lesson's URL."""
    with tempfile.TemporaryDirectory() as folder:
        state, token = Path(folder), secrets.token_hex()
        config = {"LabApp": {"expose_app_in_browser": True, "extension_manager": "readonly"}}
        (state / "jupyter_lab_config.json").write_text(json.dumps(config), encoding="utf-8")
        names = ("JUPYTER_CONFIG_DIR", "JUPYTER_RUNTIME_DIR", "IPYTHONDIR")
        environment = {**os.environ, **dict.fromkeys(names, folder), "JUPYTER_TOKEN": token, "K8SLAB_LANGUAGE": "en"}
        # An installed package has compiled modules, so a checkout may write them too.
        environment.pop("PYTHONDONTWRITEBYTECODE", None)
        command = [python, "-m", "k8slab.cli", "lab", "--no-browser", f"--port={free_port()}"]
        with (
            (state / "log").open("w") as log,
            subprocess.Popen(command, cwd=state, env=environment, stdout=log, stderr=log) as process,
        ):
            try:
                while " is running at" not in (text := (state / "log").read_text(encoding="utf-8")):
                    if process.poll() is not None:
                        raise RuntimeError(text)
                    time.sleep(0.1)
                url = json.loads(next(state.glob("jpserver-*.json")).read_bytes())["url"]
                yield f"{url}lab/tree/lessons/01-first-cluster.ipynb?token={token}"
            finally:
                process.terminate()


def measure(*pythons: Path) -> list[dict[str, float]]:
    """Return the median seconds to the end of each phase, for each interpreter's k8slab."""
    from playwright.sync_api import sync_playwright

    from tests.browser.jupyter import CHROMIUM, FLAGS

    with ExitStack() as stack:
        playwright = stack.enter_context(sync_playwright())
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
        samples: dict[Any, list[dict[str, float]]] = {}
        for python in pythons:
            page = browser.new_page(viewport={"width": 1366, "height": 768})
            page.set_default_timeout(120_000)
            page.goto(stack.enter_context(_server(python)))
            page.wait_for_function("window.jupyterapp?.shell.currentWidget?.context?.path.includes('01-')")
            page.evaluate(_OPEN_BOARD, None)
            samples[page] = []
        for _ in range(LESSONS):
            for page, found in samples.items():
                page.evaluate(_SCROLL_TO_END)
                item = page.locator(".jp-NotebookPanel:visible li", has_text="Next lesson:")
                link = item.locator("a").element_handle()
                # With two checkouts, each lesson is read during both pauses.
                time.sleep(READING_SECONDS if len(pythons) == 1 else PAUSE_SECONDS)
                found.append(page.evaluate(_OPEN_BOARD, link))
        browser.close()
    return [{phase: median(one[phase] for one in found) for phase in found[0]} for found in samples.values()]


def figures() -> list[Figure]:
    """Measure this checkout alone."""
    (phases,) = measure(Path(sys.executable))
    return [Figure("`k8slab lab`: from the click to the next lesson's live board", phases["live board"], "s")]


def compare(other: Path) -> None:
    """Print the medians of this checkout and another one, and their ratio."""
    ours, theirs = measure(Path(sys.executable), other.absolute() / ".venv/bin/python")
    print(f"Seconds since the click, median of {LESSONS} lessons: this checkout, and {other}")
    for phase, seconds in ours.items():
        print(f"{phase:24} {seconds:6.2f} {theirs[phase]:6.2f}")
    print(f"Ratio for the live board: {ours['live board'] / theirs['live board']:.2f}")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(prog="python -m benchmarks.next_lesson", description=__doc__)
    parser.add_argument("other", type=Path, metavar="OTHER_CHECKOUT")
    compare(parser.parse_args().other)
