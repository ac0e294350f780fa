"""The review's questions about a learner's own solution: a missed idea, asked again with other values."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, NamedTuple

from k8slab.base.i18n import ENGLISH, using
from k8slab.base.sim.seed import Streams
from k8slab.course.records.missed_questions import StoredSolution
from k8slab.explain.quiz.model import LIVE_KINDS

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab
    from k8slab.notebook.lab.quiz.questions import Question


class MissedIdea(NamedTuple):
    """An idea that the learner missed in a quiz on the solution of a lesson or exercise, whose name is `step`."""

    step: str
    idea: str
    solution: StoredSolution

    @using(ENGLISH)  # The latest question is stored as English text.
    def ask_again(self, draw: str) -> tuple[Lab, Question] | None:
        """Return the solution's lab and the question that the string `draw` selects, or None if there is none.

        The question differs from the latest one, unless the idea has no other.
        """
        from k8slab.notebook.lab.quiz.questions import ask

        latest, seed = self.solution.missed[self.idea], Streams(0).stream(draw).randrange(1 << 30)
        # A repair takes longer than the review's other items, so it is the last choice.
        kinds = sorted(LIVE_KINDS, key=lambda kind: (kind == "repair", kind != latest.kind))
        # The stored lab may come from any zip or release, and no error in it may stop the review at this item.
        with suppress(Exception):
            lab, start = self.solution.open()
            for avoid in ([latest.text], []):
                for question in ask(lab, 1, seed, kinds=kinds, start=start, idea=self.idea, avoid=avoid):
                    return lab, question
        return None
