"""A one-time hint for learners who wait for a Pod while the lab's clock is paused."""

from __future__ import annotations

import re
from typing import Any

from k8slab.base.i18n import N_, _

HINT = N_(
    'Lab time is paused, so nothing changes while you wait. To let time pass, run lab.run("30s") or press '
    "Play on the board."
)
#: A row of ``kubectl get`` for an object that has just started: a transitional status, or an age of 0s.
_IN_TRANSIT = re.compile(r"^\S+ .* (?:ContainerCreating|PodInitializing|Init:\d+/\d+|Terminating|0s)(?: |$)", re.M)


class PausedClock:
    """A notebook hook that tells the learner once that lab time is paused.

    It prints after the first cell that shows a just-started object and then lets no time pass.
    """

    def __init__(self, shell: Any) -> None:
        self._seen: tuple[Any, float] | None = None
        self._told = False
        shell.events.register("post_run_cell", self._after_cell)

    def note(self, lab: Any, output: str) -> None:
        """Record the lab time if kubectl's output shows an object that is just starting or terminating."""
        if not self._told and "AGE" in output and _IN_TRANSIT.search(output):
            self._seen = (lab, lab.now)

    def _after_cell(self, result: Any = None) -> None:
        if self._seen is None:
            return
        (lab, time), self._seen = self._seen, None
        # A cell that lets time pass by itself needs no hint.
        knows = result is not None and re.search(r"lab\.run\(|--watch", result.info.raw_cell or "")
        if lab.now == time and not lab.playing and not knows:
            self._told = True
            print(f"\n{_(HINT)}")
