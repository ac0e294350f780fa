"""What all pages of a scene share: the readers of the cluster, and the timers and faults that outlast a step."""

from __future__ import annotations

from k8slab.base.i18n import _
from k8slab.base.sim.activity import Subject
from k8slab.base.sim.waits import WAITS
from k8slab.engine.cluster.faults.fault_table import inverse_calls
from k8slab.explain.views.scene.cards import Cards
from k8slab.explain.views.scene.machines import Runtime
from k8slab.explain.views.scene.model import (
    Timer,
)
from k8slab.explain.views.scene.moments import Moment
from k8slab.explain.views.scene.past import Past
from k8slab.explain.views.scene.verdicts import explanations
from k8slab.explain.walkthrough.model import FAULT, Occurrence
from k8slab.explain.walkthrough.names import duration_name


class Story:
    """What all pages share."""

    def __init__(self, past: Past, moments: list[Moment]) -> None:
        self.past, self.moments = past, moments
        self.cards, self.runtime = Cards(past), Runtime(past, moments)
        self.explanations = explanations(past, moments)
        self.start = min(one.before for one in moments)
        self._waits = [(one.index, each) for one in moments for each in one.occurrences if each.what in WAITS]

    def timers(self, moment: Moment) -> dict[Subject, Timer]:
        """Return the timers that run at a moment, among those that the story has told."""
        found = {}
        for index, wait in self._waits:
            if index <= moment.index and wait.until and (index == moment.index or moment.time < wait.until):
                # A wait that was cancelled has been shortened, but its timer was set for the whole time.
                deadline = wait.planned or wait.until
                if wait.time <= moment.time < deadline:
                    text = _(WAITS[wait.what].countdown).format(time=duration_name(deadline - moment.time))
                    found[wait.subject] = Timer((deadline - moment.time) / (deadline - wait.time), text)
        return found

    def faults(self, moment: Moment) -> list[Occurrence]:
        """Return the story's faults that are in effect at a moment, and the moment's own."""
        nodes = [one.metadata.name for one in self.past.all("Node", "", moment.revision)]
        active: list[tuple[Occurrence, list[tuple[str, ...]]]] = []
        for fault in (one.first for one in self.moments[: moment.index + 1] if one.first.actor == FAULT):
            verb, targets = fault.details["verb"], fault.details["targets"]
            active = [one for one in active if verb != "heal" and (verb, *targets) not in one[1]]
            if (undoing := inverse_calls(verb, targets, nodes)) or fault is moment.first:
                active.append((fault, undoing))
        return [fault for fault, _undoing in active]
