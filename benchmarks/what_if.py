"""A what-if in lesson 1: the time from a value to the other history's scene, in Python and in the browser site."""

from __future__ import annotations

import subprocess
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from benchmarks.measure import Figure, number, sized, wall

MAX_SECONDS, MAX_SITE_SECONDS = 0.5, 2
REPEATS = sized(5, 1)
#: Lesson 1 up to its scene. `what_if` makes a new `Alternatives`, so that nothing is cached.
_LESSON = """
from k8slab import Lab
from k8slab.widgets.step_through import steps_data

lab = Lab(workers=3, seed=7)
lab.kubectl("create deployment hello --image=nginx --replicas=3", echo=False)
lab.run("20s")
lab.fail_node("worker-1")
lab.run("7m")
found = lab._walkthrough()
with lab.lock:
    steps_data(lab.cluster, found)

def what_if():
    from k8slab.widgets.alternatives import Alternatives, changeable_fields

    fields = [(step, one) for step, some in enumerate(changeable_fields(found)) for one in some]
    step, field = next((step, one) for step, one in fields if one["label"] == "tolerationSeconds")
    alternative = Alternatives(lab, found).alternative(step, field["target"], "30")
    assert alternative["partsAt"] and alternative["walkthrough"]["scene"]

def fork():
    lab.fork(at=lab.now)
"""


def figures() -> Iterator[Figure]:
    """Measure the first what-if, which includes its imports, and the later ones."""
    from tests.browser.jupyter import CHROMIUM

    lesson: dict[str, Any] = {}
    exec(_LESSON, lesson)
    first, later = wall(lesson["what_if"]), wall(lesson["what_if"], REPEATS)
    yield from _figures("lesson 1", first, later, wall(lesson["fork"], REPEATS), MAX_SECONDS)
    if Path(CHROMIUM).exists():
        yield from _figures("the site", *_in_site(), MAX_SITE_SECONDS)
    else:
        print(f"skipped: no Chromium at {CHROMIUM} (set the variable CHROMIUM to its path)")


def _figures(place: str, first: float, later: float, fork: float, target: float) -> Iterator[Figure]:
    yield Figure(f"the first what-if in {place}, with its scene", first, "s", f"the target is at most {target}")
    peer = f"`lab.fork(at=lab.now)`: {number(fork)} s, a ratio of {later / fork:.2f}"
    yield Figure("a later one, not cached", later, "s", peer)


def _in_site() -> tuple[float, float, float]:
    """Return the seconds of the first what-if, of a later one and of a fork, in a kernel of the site."""
    from benchmarks.lite import EXECUTE
    from benchmarks.site_start import KERNEL, LESSON, ROOT, SITE, visit

    subprocess.run([ROOT / "lite/build"], check=True)
    with visit(SITE) as (context, address):
        page = context.new_page()
        page.goto(address + LESSON)
        page.wait_for_function(KERNEL)
        page.evaluate(EXECUTE, _LESSON)
        # A learner reads the scene first, and meanwhile the lesson's own start ends.
        time.sleep(sized(5, 0))
        first = wall(lambda: page.evaluate(EXECUTE, "what_if()"))
        later = wall(lambda: page.evaluate(EXECUTE, "what_if()"), REPEATS)
        return first, later, wall(lambda: page.evaluate(EXECUTE, "fork()"), REPEATS)
