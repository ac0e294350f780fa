"""The browser site's first page, incidents and exams. `site_start` measures its lessons."""

from __future__ import annotations

import subprocess
import time
from collections.abc import Iterator
from typing import Any

from benchmarks.measure import Figure, sized
from benchmarks.site_start import KERNEL, LESSON, ROOT, SITE, visit

#: The board sets `data-time` when it has painted. The time counts from the start of the top page's navigation.
_WATCH_REPLAY = """new MutationObserver(() => (top.paintedAt ??= top.performance.now()))
  .observe(document, { subtree: true, attributeFilter: ["data-time"] })"""
EXECUTE = """async code => {
  const { content } = await jupyterapp.shell.currentWidget.sessionContext.session.kernel.requestExecute({ code }).done;
  if (content.status !== "ok") throw new Error(content.evalue); }"""


def figures() -> Iterator[Figure]:
    """Open the first page with an empty cache, and then incidents and an exam."""
    subprocess.run([ROOT / "lite/build"], check=True)
    with visit(SITE) as (context, address):
        for measure in (_first_page, _practice):
            page = context.new_page()
            yield from measure(page, address)
            page.close()


def _practice(page: Any, address: str) -> list[Figure]:
    """Measure how long incidents and exam tasks take in a page whose kernel has started."""
    from tests.browser.practice import Practice

    page.goto(address + LESSON)
    page.wait_for_function(KERNEL)
    times = []
    for seed in sized((1, 2, 3), (1,)):
        began = time.monotonic()
        page.evaluate(EXECUTE, f"from k8slab.course import Incident\nIncident(seed={seed}, level={seed}).lab.now")
        times.append(time.monotonic() - began)
    found = [Figure(f"the slowest of {len(times)} incidents, in a started kernel", max(times), "s")]
    page.goto(f"{address}tree/index.html?practice=cka&seed=7")
    exam, times = Practice(page), []
    exam.shows("Start the exam")
    for button in ("Start the exam", *["Next →"] * sized(16, 1)):
        began = time.monotonic()
        exam.press(button)
        exam.terminal.wait_for_prompt()
        times.append(time.monotonic() - began)
    return [*found, Figure(f"the slowest of {len(times)} exam tasks, from the click to the prompt", max(times), "s")]


def _first_page(page: Any, address: str) -> list[Figure]:
    """Measure the first page's replay, its live board, and the node failure."""
    page.add_init_script(_WATCH_REPLAY)
    began = time.monotonic()
    page.goto(address)
    page.wait_for_function("document.querySelector('#demo').dataset.python === 'ready'")
    live = time.monotonic()
    page.click("#demo-button")
    page.wait_for_function(
        "document.querySelector('[data-state=live] #demo-title')?.textContent.includes('ready again')"
    )
    return [
        Figure("first page: replay, cold", page.evaluate("window.paintedAt") / 1000, "s"),
        Figure("first page: live board, cold", live - began, "s"),
        Figure("first page: from the click to the healed cluster", time.monotonic() - live, "s"),
    ]
