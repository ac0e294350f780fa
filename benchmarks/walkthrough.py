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
#: Press the button, and return the milliseconds until the frame after the scene is in the page.
_PRESS = """() => new Promise(done => {
  const start = performance.now();
  const look = () => document.querySelector("dialog[open] .k8slab-scene text")
    ? setTimeout(() => done(performance.now() - start)) : requestAnimationFrame(look);
  document.querySelector(".k8slab-step-through").click();
  look();
})"""
#: Press Next, and return the frames per second of the motion that follows.
_MOVE = """() => new Promise(done => {
  const times = [];
  const look = now => document.querySelector(".k8slab-scene.is-moving")
    ? times.push(now) && requestAnimationFrame(look) : done(1000 * (times.length - 1) / (times.at(-1) - times[0]));
  document.querySelector(".k8slab-next").click();
  requestAnimationFrame(look);
})"""
MAX_OPENING, MIN_FRAME_RATE = 0.3, 50


def figures() -> Iterator[Figure]:
    """Measure a rollout beside the release, and then a first press of **Step through** and its steps."""
    from tests.browser.jupyter import CHROMIUM

    with tempfile.TemporaryDirectory() as name:
        release = Release(VERSION, COMMIT, Path(name))
        yield release.compare(f"rolling out {PODS:,} Pods on {NODES} nodes", _rollout, REPEATS)
        if not Path(CHROMIUM).exists():
            print(f"skipped: no Chromium at {CHROMIUM} (set the variable CHROMIUM to its path)")
            return
        seconds, rates = _stepping(Path(name))
    yield Figure("opening the scene of lesson 1's node failure", seconds, "s", f"the target is at most {MAX_OPENING}")
    yield Figure("its slowest step", min(rates), "frames/s", f"the target is at least {MIN_FRAME_RATE}")


def _rollout(tree: Path, folder: Path) -> float:
    return float(python(tree, folder, "-c", _ROLLOUT))


def _stepping(folder: Path) -> tuple[float, list[float]]:
    """Return the seconds from the first press of **Step through** in JupyterLab to its scene, and the frame rates."""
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
            seconds = float(notebook.page.evaluate(_PRESS)) / 1000
            moves = sized(notebook.page.locator(".k8slab-walkthrough > ol > li").count() - 1, 1)
            return seconds, [float(notebook.page.evaluate(_MOVE)) for _move in range(moves)]
    finally:
        server.close()
