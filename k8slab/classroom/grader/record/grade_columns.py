"""The column that each assignment has in a learning system's gradebook."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from k8slab.classroom.grader.lms.columns import column_for, is_titled, same_column
from k8slab.classroom.grader.lms.exports import Column
from k8slab.classroom.grader.lms.roster import Roster
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook
from k8slab.classroom.grader.record.values import Definition


class GradeColumns:
    """Finds an assignment's column in any list. ``chosen`` has the instructor's choices, by assignment."""

    def __init__(
        self, book: Gradebook, definitions: Sequence[Definition], chosen: Mapping[str, str] | None = None
    ) -> None:
        self.definitions = definitions
        self.chosen = {key.subject: title for key, title in book.all(values.COLUMN).items()} | dict(chosen or {})
        uploads = sorted(book.all(values.UPLOAD).items(), key=lambda one: one[1].number)
        self._of_own_lists = {key.subject: one.only_column for key, one in uploads if one.only_column}

    def title_in(self, roster: Roster, definition: Definition, *, is_own_list: bool = False) -> str:
        """Return the title of a list's column for an assignment, or "".

        That is the only column of the assignment's own list, or the chosen one, or the one with the assignment's
        title, or the one that an earlier list of its own had. Only an exact title replaces a choice.
        """
        assignment, chosen = definition.assignment, self.chosen.get(definition.assignment.name)
        if is_own_list and len(roster.layout.grades) == 1:
            return roster.layout.grades[0].title
        if chosen and (column := same_column(roster, chosen)):
            return column.title
        column = self._titled(roster, definition) or self._of_own_list(roster, definition)
        if column is None or (chosen and not is_titled(column, assignment.title)):
            return ""
        return "" if any(same_column(roster, title) == column for title in self.chosen.values()) else column.title

    def _titled(self, roster: Roster, definition: Definition) -> Column | None:
        assignment = definition.assignment
        others = [one.assignment.title for one in self.definitions if one.assignment.name != assignment.name]
        return column_for(roster, [assignment.title, assignment.name], others)

    def _of_own_list(self, roster: Roster, definition: Definition) -> Column | None:
        """Return the column that was the only one in a list of the assignment, unless it has another's title."""
        earlier = [self._of_own_lists[one] for one in definition.subjects if one in self._of_own_lists]
        column = same_column(roster, earlier[-1]) if earlier else None
        return column if column and all(self._titled(roster, one) != column for one in self.definitions) else None
