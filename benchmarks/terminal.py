"""The terminal's latency in JupyterLab and in the browser site: key to echo, and Enter to the frame with the output.

The kernel and the browser share the cores, so measure on an idle machine.
"""

from __future__ import annotations

import subprocess
import tempfile
import threading
from collections.abc import Iterator
from pathlib import Path
from statistics import median
from typing import Any

from benchmarks.keys import time_key
from benchmarks.measure import Figure, detail, sized
from benchmarks.site_start import ROOT, SITE
from lite.serve import server

EXERCISE = "dead-scheduler"
REPEAT = sized(15, 1)


def figures() -> Iterator[Figure]:
    """Open an exercise in the workbench, in JupyterLab and in the site, and type in its terminal."""
    from playwright.sync_api import sync_playwright

    from k8slab.course.structure.release import release
    from tests.browser.jupyter import CHROMIUM, FLAGS, Notebook, Server
    from tests.lite.learner import Learner

    if not Path(CHROMIUM).exists():
        print(f"skipped: no Chromium at {CHROMIUM} (set the variable CHROMIUM to its path)")
        return
    with sync_playwright() as playwright, tempfile.TemporaryDirectory(prefix="k8slab-bench-") as folder:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
        release(ROOT / "exercises" / EXERCISE, Path(folder))
        jupyter = Server(Path(folder))
        try:
            notebook = Notebook(browser, jupyter, f"{EXERCISE}/exercise.ipynb")
            yield from _measure(notebook.page, "JupyterLab")
            notebook.close()
        finally:
            jupyter.close()
        subprocess.run([ROOT / "lite/build"], check=True)
        with server(SITE) as serving:
            threading.Thread(target=serving.serve_forever, daemon=True).start()
            learner = Learner(browser, f"http://127.0.0.1:{serving.server_port}/")
            learner.open(f"exercises/{EXERCISE}/exercise.ipynb")
            yield from _measure(learner.page, "the site")
            serving.shutdown()


def _measure(page: Any, where: str) -> Iterator[Figure]:
    from tests.browser.terminal import Workbench

    terminal = Workbench(page).terminal
    echoes, answers = [], []
    for _ in range(REPEAT):
        terminal.press("Control+l")
        terminal.keyboard.insert_text("kubectl get pod")
        terminal.wait_for(r"\A.*pod\Z")
        echoes.append(time_key(terminal, "s", "pods"))
        answers.append(time_key(terminal, "Enter", "Pending").milliseconds)
        terminal.wait_for_prompt()
    detail(f"from a key to its echo, in {where}", median(time for time, _ in echoes), "ms")
    detail("kernel replies before an echo", sum(replies for _, replies in echoes))
    yield Figure(f"`kubectl get pods`, from Enter to the output, in {where}", median(answers), "ms")
    detail("the kernel's first command", answers[0], "ms")
