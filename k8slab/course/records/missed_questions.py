"""The missed questions about a learner's own solutions, which `records.json` keeps for the daily review.

The review asks them days later and in another kernel, so a record has the solution's lab too, in the format of a share
link. That format is small, every later release reads it, and it is opened as untrusted input.
"""

from __future__ import annotations

from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, NamedTuple

import msgspec

from k8slab.base.i18n import ENGLISH, using
from k8slab.course.records.results import Records
from k8slab.explain.quiz.model import Kind

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab
    from k8slab.notebook.lab.quiz.questions import Question

#: The kind of the records, and the prefix of their cards. `frontend/src/extension/home/strength.ts` has it too.
KIND = "own-solution"
#: Every check reads `records.json`, so the stored labs have a limit in characters, each and together.
MAX_LAB, MAX_TOTAL = 100_000, 400_000
#: A longer question is stored without its text, so the review may repeat it.
MAX_TEXT = 8000


class Solution(NamedTuple):
    """A lab with a learner's solution, whose objects were written after the first `start` journal entries."""

    lab: Lab
    start: int


class Asked(msgspec.Struct, frozen=True):
    """The latest question about an idea."""

    kind: Kind
    text: str


class StoredSolution(msgspec.Struct, frozen=True):
    """The record of a lesson or exercise: its lab as a share link, and the latest question about each missed idea."""

    lab: str = ""
    start: Annotated[int, msgspec.Meta(ge=0)] = 0
    missed: dict[str, Asked] = {}

    def open(self) -> Solution:
        """Build the lab again. Raises K8sLabError if it is damaged, too large or from a later release."""
        from k8slab.notebook.sandbox.share_link import open_link

        return Solution(open_link(self.lab)[0], self.start)


def card_name(step: str, idea: str) -> str:
    """Return the name of a missed idea's review card."""
    return f"{KIND}/{step}/{idea}"


class MissedQuestions:
    """The missed questions in a learner's copy of the course. A *step* is the name of a lesson or an exercise."""

    def __init__(self, root: Path) -> None:
        self._records = Records(root)

    def read(self) -> dict[str, StoredSolution]:
        """Return the solutions that have a missed idea, by step, oldest first. A damaged record is left out."""
        solutions = {}
        for step, record in self._records.read(KIND).items():
            with suppress(msgspec.ValidationError):
                solutions[step] = msgspec.convert(record, StoredSolution)
        return {step: one for step, one in solutions.items() if one.missed}

    def add(self, step: str, solution: Solution, question: Question) -> bool:
        """Make a question's idea due for review. Return False if the lab is too large or needs the learner's Python."""
        from k8slab.notebook.sandbox.limits import EXTENSION_KINDS
        from k8slab.notebook.sandbox.share_link import create_link

        link = create_link(solution.lab, max_length=MAX_LAB)
        if not link or any(entry.kind in EXTENSION_KINDS for entry in solution.lab.cluster.journal):
            return False
        idea, earlier = question.item.key.idea, self.read().get(step, StoredSolution())
        self._write(step, StoredSolution(link, solution.start, earlier.missed | {idea: _asked(question)}))
        self._records.note_card(card_name(step, idea), {}, datetime.now(UTC), correct=False)  # noqa: TID251
        self._drop_oldest()
        return step in self.read()

    def note_asked(self, step: str, idea: str, question: Question) -> None:
        """Record the question that the review has asked about an idea, so that the next review asks another."""
        if stored := self.read().get(step):
            self._write(step, msgspec.structs.replace(stored, missed=stored.missed | {idea: _asked(question)}))

    def remove(self, step: str, idea: str) -> None:
        """Take an idea out of the review. A solution's lab goes with its last idea."""
        if stored := self.read().get(step):
            rest = {other: asked for other, asked in stored.missed.items() if other != idea}
            self._write(step, msgspec.structs.replace(stored, missed=rest) if rest else StoredSolution())

    def _drop_oldest(self) -> None:
        total = 0
        for step, stored in reversed(self.read().items()):
            total += len(msgspec.json.encode(stored))
            if total > MAX_TOTAL:
                # An empty record stays, because the import of a zip would bring back a deleted one.
                self._write(step, StoredSolution())

    def _write(self, step: str, stored: StoredSolution) -> None:
        self._records.write(f"{KIND}/{step}", msgspec.to_builtins(stored))


@using(ENGLISH)  # All languages share the records.
def _asked(question: Question) -> Asked:
    return Asked(question.item.prompt.kind, question.text if len(question.text) <= MAX_TEXT else "")
