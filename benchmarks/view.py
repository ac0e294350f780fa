"""The live view of 100,000 Pods, in JupyterLab and headless Chromium: the first picture, and the delay of changes.

The kernel, the server and the browser share the cores. On a busy machine, only their CPU times are meaningful.
"""

from __future__ import annotations

import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from statistics import median, quantiles
from typing import Any

from benchmarks.measure import Figure, detail

PODS, NODES = 100_000, 5_000
UPDATES, SECONDS = 30, 8
CHANGED = PODS // 100
"""Pods that change in each update."""

_LAB = """
from benchmarks.view import Churn, crowd
lab = crowd()
"""
#: What the page notes: when the notebook's picture was there, and when a frame of the live one was, by its lab time.
_WATCH = """() => {
  const channel = new MessageChannel(), waiting = [];
  window.drawn = [];
  channel.port1.onmessage = () => window.drawn.push([waiting.shift(), performance.timeOrigin + performance.now()]);
  new MutationObserver(([{target}]) => { waiting.push(Number(target.dataset.time)); channel.port2.postMessage(0); })
    .observe(document.body, {subtree: true, attributes: true, attributeFilter: ["data-time"]});
  const look = () => document.querySelector("[data-k8slab-kept] svg")
    ? (window.still = performance.timeOrigin + performance.now()) : requestAnimationFrame(look);
  look();
}"""
_RUN = """index => { const { commands, shell } = window.jupyterapp;
  shell.currentWidget.content.activeCellIndex = index;
  commands.execute("notebook:run-cell");
  return performance.timeOrigin + performance.now(); }"""


def crowd(pods: int = PODS, nodes: int = NODES) -> Any:
    """A lab of many running Pods, written into its store as a rollout would leave them."""
    from k8slab import Lab

    small = Lab(workers=1)
    small.kubectl("create deployment web --image=nginx", echo=False)
    small.run("30s")
    (one,), node = small.list("pods", namespace="default"), small.get("node/worker-1")
    lab = Lab(workers=0, components=["kube-apiserver"])
    names = [f"worker-{number}" for number in range(1, nodes + 1)]
    for name in names:
        _put(lab, f"/registry/minions/{name}", node.replace(metadata=node.metadata.replace(name=name, uid=name)))
    for number in range(pods):
        name = f"{one.metadata.name[:-5]}{number:05}"
        placed = one.spec.replace(nodeName=names[number % nodes])
        pod = one.replace(metadata=one.metadata.replace(name=name, uid=name), spec=placed)
        _put(lab, f"/registry/pods/default/{name}", pod)
    return lab


def _put(lab: Any, key: str, value: Any) -> None:
    lab.cluster.trace.record(lab.cluster.store.put(key, value).mod_revision, key, "update")


class Churn:
    """Pods that become ready and unready, some in each update; ``began`` has when, by lab time."""

    def __init__(self, lab: Any) -> None:
        self.began: dict[int, float] = {}
        self._lab, self._turn = lab, 0
        self._pods = [(kv.key, kv.value) for kv in lab.cluster.store.range("/registry/pods/default/")]
        lab.clock.call_after(1, self._change)

    def _change(self) -> None:
        clock = self._lab.clock
        self.began[clock.now] = 1000 * time.time()
        start = self._turn * CHANGED % len(self._pods)
        is_off = self._turn * CHANGED // len(self._pods) % 2 == 0
        for key, pod in self._pods[start : start + CHANGED]:
            _put(self._lab, key, pod.replace(status=pod.status.replace(conditions=())) if is_off else pod)
        self._turn += 1
        clock.call_after(1_000_000 // UPDATES, self._change)


def figures() -> Iterator[Figure]:
    """Measure the first picture, and the delay from a change to its frame."""
    from playwright.sync_api import sync_playwright

    from tests.browser.jupyter import CHROMIUM, FLAGS, Notebook, Server, write_notebook

    if not Path(CHROMIUM).exists():
        print(f"skipped: no Chromium at {CHROMIUM} (set the variable CHROMIUM to its path)")
        return
    folder = Path(tempfile.mkdtemp(prefix="k8slab-bench-"))
    write_notebook(folder / "view.ipynb", _LAB, "view = lab.view()\nview", "churn = Churn(lab)\nlab.play()")
    server = Server(folder)
    try:
        with sync_playwright() as playwright:
            browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
            notebook = Notebook(browser, server, "view.ipynb")
            yield from _measured(notebook, Clocks(notebook, server))
    finally:
        server.close()


class Clocks:
    """The CPU seconds that each part has used: the kernel, JupyterLab's server, the page's main thread."""

    def __init__(self, notebook: Any, server: Any) -> None:
        import psutil

        self._notebook, self._server = notebook, psutil.Process(server.process.pid)
        self._browser = notebook.context.new_cdp_session(notebook.page)
        self._browser.send("Performance.enable", {"timeDomain": "threadTicks"})

    def read(self) -> dict[str, float]:
        """By part."""
        found = {one["name"]: one["value"] for one in self._browser.send("Performance.getMetrics")["metrics"]}
        server = self._server.cpu_times()
        return {
            "kernel": self._notebook.ask("__import__('time').process_time()"),
            "server": server.user + server.system,
            "page": found["TaskDuration"],
            "page scripts": found["ScriptDuration"],
            "page layout": found["LayoutDuration"] + found["RecalcStyleDuration"],
        }


def _measured(notebook: Any, clocks: Clocks) -> Iterator[Figure]:
    page = notebook.page
    page.evaluate(_RUN, 0)
    page.wait_for_function(
        "() => window.jupyterapp.shell.currentWidget.content.widgets[0].model.executionState === 'idle'",
        timeout=300_000,
    )
    page.evaluate(_WATCH)
    before = clocks.read()
    start = page.evaluate(_RUN, 1)
    page.wait_for_function("() => window.drawn.length && window.still", timeout=120_000)
    still, live = page.evaluate("() => [window.still, window.drawn[0][1]]")
    page.wait_for_timeout(6000)
    ready = clocks.read()
    page.evaluate(_RUN, 2)
    page.wait_for_timeout(1000 * SECONDS)
    after = clocks.read()
    notebook.run("lab.pause()")
    began = {int(at): when for at, when in notebook.ask("churn.began").items()}
    took = sorted(_delays(began, page.evaluate("() => window.drawn")))
    detail(f"first picture of {PODS:,} Pods on {NODES:,} nodes", (still - start) / 1000, "s")
    yield Figure(f"first live frame of {PODS:,} Pods on {NODES:,} nodes", (live - start) / 1000, "s")
    for part in ready:
        detail(f"both pictures, {part}", ready[part] - before[part], "s CPU")
    delay = f"from a change to its frame, at {UPDATES} × {CHANGED:,} changes/s"
    detail(f"{delay}: median", median(took), "ms")
    yield Figure(f"{delay}: 95th percentile", quantiles(took, n=20)[-1], "ms")
    detail("updates shown per second", len(took) / SECONDS)
    for part in after:
        detail(f"one update, {part}", 1000 * (after[part] - ready[part]) / len(took), "ms CPU")


def _delays(began: dict[int, float], drawn: list[list[float]]) -> list[float]:
    """From each change to the first frame that shows it."""
    found, frames = [], iter(drawn)
    at, when = next(frames)
    for changed in sorted(began):
        while at < changed:
            following = next(frames, None)
            if following is None:
                return found
            at, when = following
        found.append(when - began[changed])
    return found
