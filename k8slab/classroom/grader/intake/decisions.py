"""The rows of ``decisions.csv``, in which the instructor says which paths of a learner's repository are graded."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import NamedTuple

from k8slab.classroom.grader.intake.identities import ANSWERS
from k8slab.classroom.grader.model.paths import PLUS
from k8slab.classroom.grader.model.submission import Submission, same_id
from k8slab.classroom.grader.model.warning import Cause, GradingWarning


class PathRow(NamedTuple):
    """A row of the file. ``accept`` is the instructor's answer."""

    assignment: str
    student_id: str
    accept: str
    path: str
    reason: str

    @property
    def subject(self) -> tuple[str, str]:
        """The exercise and the learner, in the form in which they are compared."""
        return same_id(self.assignment), same_id(self.student_id)

    @property
    def answer(self) -> tuple[str, ...]:
        """What the row decides, in the form in which rows are compared."""
        return *self.subject, self.path, self.accept

    def renamed(self, ids: Mapping[str, str]) -> PathRow:
        """Return the row with its learner's current ID. ``ids`` has that by `same_id` of another release's."""
        return self._replace(student_id=ids.get(same_id(self.student_id), self.student_id))


class Decisions:
    """The accepted paths among some rows."""

    def __init__(self, rows: Sequence[PathRow]) -> None:
        self._unused = [row for row in rows if ANSWERS[row.accept.casefold()]]
        self._accepted: dict[tuple[str, str], list[PathRow]] = defaultdict(list)
        for row in self._unused:
            self._accepted[row.subject].append(row)

    def has(self, exercise: str, names: Collection[str]) -> bool:
        """Return whether a path is accepted for any of some learners or groups."""
        return any((same_id(exercise), same_id(name)) in self._accepted for name in names)

    def paths(self, exercise: str, team: Sequence[Submission]) -> list[str]:
        """Return the paths that the instructor has accepted for any of the learners who share a submission."""
        students = dict.fromkeys(same_id(name) for one in team for name in (one.student, one.origin.terms.group))
        rows = [row for student in students for row in self._accepted.get((same_id(exercise), student), ())]
        self._unused = [row for row in self._unused if row not in rows]
        return list(dict.fromkeys(path.strip() for row in rows for path in _split(row.path, team[0])))

    def warnings(self, graded: Collection[str], known: Collection[str]) -> Iterator[GradingWarning]:
        """Yield a warning for each row that had no effect, unless it is for another of the ``known`` exercises."""
        for row in self._unused:
            if row.assignment in graded or row.assignment not in known:
                text = f"decisions.csv: {row.student_id} has no submission that is graded as {row.assignment}"
                yield GradingWarning(Cause.OTHER, text, (row.student_id,), "decisions.csv")


def _split(cell: str, one: Submission) -> list[str]:
    """Return the paths in a cell. The name of a learner's folder may have a plus sign too."""
    return [cell] if any(cell.removeprefix("./") in name for name, _ in one.files) else cell.split(PLUS)
