"""Walkthroughs: what they cost, beside the last release without them."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from pathlib import Path

from benchmarks.measure import Figure, sized
from benchmarks.release import Release, python

VERSION, COMMIT = "1.2.0", "86e49256"
REPEATS = sized(7, 1)
NODES, PODS = sized((50, 1500), (2, 10))
#: The program that prints the CPU time of the rollout, after the imports and the start of the lab.
_ROLLOUT = f"""
import time
from k8slab import Lab

lab = Lab(workers={NODES})
start = time.process_time()
lab.kubectl("create deployment web --image=nginx:1.29 --replicas={PODS}", echo=False)
lab.run("2m")
assert lab.get("deployment/web").status.readyReplicas == {PODS}
print(time.process_time() - start)
"""
#: Press the button, and return the milliseconds until the frame after the first step is in the page.
_PRESS = """() => new Promise(done => {
  const start = performance.now();
  const look = () => document.querySelector(".k8slab-sentence").textContent
    ? setTimeout(() => done(performance.now() - start)) : requestAnimationFrame(look);
  document.querySelector(".k8slab-step-through").click();
  look();
})"""


def figures() -> Iterator[Figure]:
    """Measure a rollout beside the release, and then a first press of **Step through**."""
    from tests.browser.jupyter import CHROMIUM

    with tempfile.TemporaryDirectory() as name:
        release = Release(VERSION, COMMIT, Path(name))
        yield release.compare(f"rolling out {PODS:,} Pods on {NODES} nodes", _rollout, REPEATS)
        if not Path(CHROMIUM).exists():
            print(f"skipped: no Chromium at {CHROMIUM} (set the variable CHROMIUM to its path)")
            return
        yield Figure("opening the walkthrough of lesson 1's node failure", _opening(Path(name)), "s")


def _rollout(tree: Path, folder: Path) -> float:
    return float(python(tree, folder, "-c", _ROLLOUT))


def _opening(folder: Path) -> float:
    """Return the seconds from the first press of **Step through** in JupyterLab to its first step."""
    from playwright.sync_api import sync_playwright

    from tests.browser.jupyter import CHROMIUM, FLAGS, Notebook, Server, write_notebook

    write_notebook(folder / "steps.ipynb", "from benchmarks.replay import node_failure\nnode_failure().view()")
    server = Server(folder)
    try:
        with sync_playwright() as playwright:
            notebook = Notebook(playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS), server, "steps.ipynb")
            notebook.run_all()
            notebook.page.get_by_role("button", name="Step through").wait_for()
            # A reader looks at the board first, and meanwhile the kernel saves its replay.
            notebook.page.wait_for_timeout(5000)
            return float(notebook.page.evaluate(_PRESS)) / 1000
    finally:
        server.close()
