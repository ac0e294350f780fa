"""The live view of 100,000 Pods, in JupyterLab and headless Chromium: the first picture, and the delay of changes.

An earlier release is measured in the same run, with its own front end and extension.
The kernel, the server and the browser share the cores. On a busy machine, only their CPU times are meaningful.
"""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from statistics import median, quantiles
from typing import Any

from benchmarks.measure import Figure, detail, sized
from benchmarks.release import beside, notebooks
from k8slab.widgets.static_fallback import QUIET

VERSION, COMMIT = "1.2.0", "86e49256"
PODS, NODES = sized((100_000, 5_000), (200, 10))
ROUNDS, SECONDS = sized((7, 4), (1, 1))
UPDATES = 30
CHANGED = PODS // 100
"""Pods that change in each update."""

_SIZE = f"{PODS:,} Pods on {NODES:,} nodes"
_FIRST_FRAME = f"first live frame of {_SIZE}"
_DELAY = f"from a change to its frame, at {UPDATES} × {CHANGED:,} changes/s"
_MEDIAN, _SLOW = f"{_DELAY}: median", f"{_DELAY}: 95th percentile"
_PUBLISHED = (_FIRST_FRAME, _MEDIAN, _SLOW, "one update, page styling", "one update, page layout")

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
    """Measure the first picture, and the delay from a change to its frame. The two trees take turns."""
    from tests.browser.jupyter import CHROMIUM

    if not Path(CHROMIUM).exists():
        print(f"skipped: no Chromium at {CHROMIUM} (set the variable CHROMIUM to its path)")
        return
    with notebooks(VERSION, COMMIT, _LAB, "view = lab.view()\nview", "churn = Churn(lab)") as opened:
        ours, theirs = boards = [Board(*one) for one in opened]
        for board in boards:
            board.open()
        for turn in range(ROUNDS):
            for board in reversed(boards) if turn % 2 else boards:
                board.play()
    for (name, unit), values in ours.measured.items():
        figure = beside(VERSION, name, unit, values, theirs.measured[name, unit])
        if name in _PUBLISHED:
            yield figure
        else:
            detail(name, figure.value, f"{unit} ({figure.peer})")


class Board:
    """The live view of one tree. ``measured`` has the values of each figure, by its name and unit."""

    def __init__(self, notebook: Any, server: Any) -> None:
        import psutil

        self.measured: dict[tuple[str, str], list[float]] = defaultdict(list)
        self._notebook, self._page = notebook, notebook.page
        self._server = psutil.Process(server.process.pid)
        self._kernel = psutil.Process(notebook.ask("__import__('os').getpid()"))
        self._browser = notebook.context.new_cdp_session(notebook.page)
        self._browser.send("Performance.enable", {"timeDomain": "threadTicks"})

    def open(self) -> None:
        """Create the lab, and measure its first pictures."""
        page = self._page
        page.evaluate(_RUN, 0)
        page.wait_for_function(
            "() => window.jupyterapp.shell.currentWidget.content.widgets[0].model.executionState === 'idle'",
            timeout=300_000,
        )
        page.evaluate(_WATCH)
        before = self._cpu()
        start = page.evaluate(_RUN, 1)
        page.wait_for_function("() => window.drawn.length && window.still", timeout=120_000)
        still, live = page.evaluate("() => [window.still, window.drawn[0][1]]")
        self._settle()
        self.measured[f"first picture of {_SIZE}", "s"].append((still - start) / 1000)
        self.measured[_FIRST_FRAME, "s"].append((live - start) / 1000)
        for part, used in self._cpu().items():
            self.measured[f"both pictures, {part}", "s CPU"].append(used - before[part])
        page.evaluate(_RUN, 2)

    def play(self) -> None:
        """Let the Pods change for some seconds, and measure the delay and the CPU time of an update."""
        self._page.evaluate("() => { window.drawn.length = 0; }")
        before = self._cpu()
        self._notebook.run("churn.began.clear(); lab.play()")
        self._page.wait_for_timeout(1000 * SECONDS)
        self._page.wait_for_function("() => window.drawn.length > 2")
        after = self._cpu()
        self._notebook.run("lab.pause()")
        self._settle()
        began = {int(at): when for at, when in self._notebook.ask("churn.began").items()}
        took = _delays(began, self._page.evaluate("() => window.drawn"))
        self.measured[_MEDIAN, "ms"].append(median(took))
        self.measured[_SLOW, "ms"].append(quantiles(took, n=20)[-1])
        self.measured["updates shown", "per second"].append(len(took) / SECONDS)
        for part, used in after.items():
            self.measured[f"one update, {part}", "ms CPU"].append(1000 * (used - before[part]) / len(took))

    def _settle(self) -> None:
        """Wait until the kernel has saved its still picture, so that it takes no CPU time from the other tree."""
        self._page.wait_for_timeout(1000 * QUIET)
        while self._kernel.cpu_percent(interval=0.5) > 10:
            pass

    def _cpu(self) -> dict[str, float]:
        """Return the CPU seconds so far of the kernel, of JupyterLab's server, and of the page's main thread."""
        found = {one["name"]: one["value"] for one in self._browser.send("Performance.getMetrics")["metrics"]}
        return {
            "kernel": sum(self._kernel.cpu_times()[:2]),
            "server": sum(self._server.cpu_times()[:2]),
            "page": found["TaskDuration"],
            "page scripts": found["ScriptDuration"],
            "page styling": found["RecalcStyleDuration"],
            "page layout": found["LayoutDuration"],
        }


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
