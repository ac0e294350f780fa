"""A replay of lesson 1's node failure: its size, and the time until its board is shown, beside the live embed."""

from __future__ import annotations

import subprocess
from collections.abc import Iterator
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from benchmarks.measure import Figure, number, sized
from benchmarks.site_start import ROOT, SITE, visit
from k8slab import Lab

ROUNDS = sized(3, 1)
MAX_KILOBYTES, MAX_SHARE = 500, 0.1
EMBED = '<!doctype html><meta charset="utf-8"><body><script src="site/k8slab.js" data-lab="new.k8slab"></script>'
#: Notes the time after the first frame that shows a drawn board with its nodes. It counts from the navigation's start.
_WATCH_BOARD = """window.boardShownAt = new Promise((resolve, reject) => {
  setTimeout(() => reject(new Error("no board was shown within two minutes")), 120_000);
  requestAnimationFrame(function look() {
    const board = document.querySelector(".k8slab-view[data-time] .k8slab-legend");
    if (!board?.textContent.includes("nodes Ready")) requestAnimationFrame(look);
    else setTimeout(() => resolve(performance.now())); }); })"""


def node_failure() -> Lab:
    """Return the lab of lesson 1, up to the replacement of the failed node's Pods."""
    lab = Lab(workers=3, seed=7)
    lab.kubectl("create deployment hello --image=nginx:1.29 --replicas=3", echo=False)
    lab.run("10s")
    lab.kubectl("delete pods --field-selector spec.nodeName=worker-1", echo=False)
    lab.run("30s")
    lab.fail_node("worker-2")
    lab.run("70s")
    lab.run("6m")
    return lab


def figures() -> Iterator[Figure]:
    """Open the replay and the embed in turn, each in a new browser with an empty cache."""
    subprocess.run([ROOT / "lite/build"], check=True)
    with TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "site").symlink_to(SITE)
        (folder / "embed.html").write_text(EMBED, "utf-8")
        # A new lab has no history to replay, so the embed shows its board as early as it can.
        Lab().save(folder / "new.k8slab")
        node_failure().export(folder / "replay.html")
        size = (folder / "replay.html").stat().st_size / 1000
        yield Figure("lesson 1's node failure as a replay", size, "kB", f"the target is at most {MAX_KILOBYTES}")
        rounds = [[_seconds(folder, page) for page in ("replay.html", "embed.html")] for _round in range(ROUNDS)]
    replay, embed = map(median, zip(*rounds, strict=True))
    peer = f"the live embed: {number(embed)} s; the ratio is {number(replay / embed)}, and the target {MAX_SHARE}"
    yield Figure("the replay up to its board, empty cache", replay, "s", peer)


def _seconds(folder: Path, name: str) -> float:
    with visit(folder) as (context, address):
        page = context.new_page()
        page.add_init_script(_WATCH_BOARD)
        page.goto(address + name)
        # A replay's content security policy refuses the script of `wait_for_function`.
        milliseconds: float = page.evaluate("window.boardShownAt")
    return milliseconds / 1000
