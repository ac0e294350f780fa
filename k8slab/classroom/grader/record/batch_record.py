"""The connection of a batch to its gradebook: instructions and marks come from it, and the outcome goes to it."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Protocol

from k8slab.classroom.grader.intake.batch_options import Order
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.record import earlier_batches, importing, tables, values
from k8slab.classroom.grader.record.database import Gradebook, Key, has_gradebook, local_author, open_gradebook
from k8slab.classroom.grader.record.definitions import follow_course, read_definitions
from k8slab.classroom.grader.record.instructions import Instructions, as_entry, read_instructions, read_recorded_ids
from k8slab.classroom.grader.record.manual_points import Entry
from k8slab.classroom.grader.record.storing import Outcome, new_ids, store
from k8slab.classroom.grader.run.grade import Settings


class Record(Protocol):
    """What a batch needs from a gradebook. A grader process without access to it has its own implementation."""

    def prepare(self, settings: Settings) -> Settings:
        """Return the settings with the gradebook's instructions."""

    def marks(self, coming: Sequence[Result]) -> list[Entry]:
        """Return the manual points for a batch that will have these results."""

    def store(self, outcome: Outcome, settings: Settings) -> None:
        """Take the outcome. The batch's new files are still in ``settings.pages``."""


class FolderRecord:
    """The gradebook of the grades folder that a batch belongs to. Raises K8sLabError."""

    def __init__(self, batch: Path, order: Order, is_new: bool) -> None:
        self._batch, self._order, self._is_new = batch, order, is_new
        self._folder = earlier_batches.main_folder(batch)

    def prepare(self, settings: Settings) -> Settings:
        """Return the settings with the gradebook's instructions."""
        self._of_course = settings.assignments
        instructions = Instructions()
        # A command that fails early, or only compares, must not leave a new gradebook behind.
        if has_gradebook(self._folder) or (earlier_batches.batches(self._folder) and not settings.home):
            with open_gradebook(self._folder) as book:
                importing.follow_folder(book)
                instructions = read_instructions(book, read_definitions(book))
                instructions.recorded = read_recorded_ids(book)
        defined = {*self._of_course, *(one.name for one in self._of_course.values())}
        new_rule = self._order.late if self._is_new else None
        instructions.assignments = {
            exercise: one._replace(late=new_rule or one.late)
            for exercise, one in instructions.assignments.items()
            if defined.isdisjoint([one.name, *one.weights]) and one.weights.keys() <= settings.rubrics.keys()
        }
        assignments = {**instructions.assignments, **self._of_course}
        return settings._replace(instructions=instructions, assignments=assignments, has_markers=True)

    def marks(self, coming: Sequence[Result]) -> list[Entry]:
        """Return the marks of the batch's learners, and of those who have no result in another batch."""
        if not has_gradebook(self._folder):
            return []
        subjects = {name for one in coming for name in (one.exercise, one.part_of) if name}
        with open_gradebook(self._folder) as book:
            old = [one.result for one in book.all(values.RESULT, subjects).values()]
            marks = book.all(values.MARK, subjects)
        owners: dict[str, list[str]] = {one.student: [] for one in old}
        # A roster can give a learner another ID, and `store` moves the marks only afterwards.
        owners |= {key.learner: learners for key, learners in new_ids(old, coming).items()}
        owners |= {one.student: [one.student] for one in coming}
        return [
            as_entry(key._replace(learner=learner), mark)
            for key, mark in marks.items()
            for learner in owners.get(key.learner, [key.learner])
        ]

    def store(self, outcome: Outcome, settings: Settings) -> None:
        """Store the outcome, except for the learners who have a newer submission elsewhere in the gradebook."""
        totals = [one for name, one in settings.assignments.items() if name in outcome.exercises]
        names = {*outcome.exercises, *(name for one in totals for name in one.weights)} & settings.rubrics.keys()
        outlines = {name: settings.rubrics[name].outline() for name in sorted(names)}
        summary = f"Graded {', '.join(outcome.exercises)} with k8slab {'grade' if self._is_new else 'regrade'}"
        with open_gradebook(self._folder) as book:
            follow_course(book, self._of_course, outlines, outcome.exercises)
            with book.change(local_author(), summary):
                store(book, outcome, values.COMMAND, [] if self._is_new else self._leave_out_newer(book, outcome))
                for exercise in outcome.exercises if self._is_new and self._order.late else ():
                    if one := settings.instructions.assignments.get(exercise):
                        book.put(values.ASSIGNMENT, Key(one.name), values.Definition(one, values.PAGE))
                book.set_note(importing.batch_note(settings.pages), "graded")
                if self._batch == self._folder:
                    book.set_note(tables.NEWEST_BATCH, "/".join(outcome.exercises))

    def _leave_out_newer(self, book: Gradebook, outcome: Outcome) -> list[Key]:
        """Remove the results that newer ones have replaced from a regrade's outcome, and return what it replaces."""
        newer = earlier_batches.replaced_in(self._batch)
        stored = book.all(values.RESULT, outcome.exercises)
        newer |= {(key.subject, key.learner) for key, one in stored.items() if one.source == values.PAGE}
        outcome.results = [one for one in outcome.results if (one.result.exercise, one.result.student) not in newer]
        before = {(one.exercise, one.student or one.learner) for one in earlier_batches.results_in(self._batch)}
        return [Key(*one) for one in before - newer]
