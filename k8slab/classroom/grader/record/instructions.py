"""What instructors have entered on the gradebook's pages, in the form in which grading uses it."""

from __future__ import annotations

import csv
import io
from collections import defaultdict
from collections.abc import Mapping

from msgspec import Struct

from k8slab.classroom.grader.intake.assignment_rules import Assignment
from k8slab.classroom.grader.intake.repository_ids import Named, named_in
from k8slab.classroom.grader.lms.class_list import merged
from k8slab.classroom.grader.model.origin import Terms
from k8slab.classroom.grader.model.plaintext import as_text
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.manual_points import PLACE, Entry
from k8slab.classroom.grader.record.values import Definition, Mark


class Instructions(Struct):
    """Assignments by exercise; extensions, groups and paths by exercise and learner; logins by learner.

    ``recorded`` is from `read_recorded_ids`. Only grading needs it.
    """

    assignments: dict[str, Assignment] = {}
    extensions: dict[str, dict[str, Terms]] = {}
    groups: dict[str, dict[str, str]] = {}
    paths: dict[str, dict[str, list[str]]] = {}
    logins: dict[str, dict[str, bool]] = {}
    recorded: list[Named] = []

    def terms(self, exercise: str, learner: str, from_roster: Terms) -> Terms:
        """Return a learner's terms from the rosters together with their extension in the gradebook."""
        extension = self.extensions.get(exercise, {}).get(learner)
        return merged([from_roster, extension]) if extension else from_roster

    def decided(self, exercise: str, learner: str, has_variants: bool) -> str:
        """Return a text that changes whenever a decision changes that needs the learner's work to be graded again."""
        paths, group = self.paths.get(exercise, {}).get(learner), self.groups.get(exercise, {}).get(learner)
        logins = sorted(self.logins.get(learner, {}).items()) if has_variants else []
        return repr((paths, group, logins)) if paths or group or logins else ""

    def roster(self, learners: list[str], *, with_extensions: bool = False) -> str:
        """Return the groups as a file for ``--roster``. It also lists the ``learners``, so that none is unknown."""
        rows = [["login", "assignment", "group", "extension", "penalty"]]
        rows += [[learner, "", "", "", ""] for learner in learners]
        for exercise, groups in self.groups.items():
            rows += [[learner, exercise, group, "", ""] for learner, group in groups.items()]
        for exercise, extensions in self.extensions.items() if with_extensions else ():
            for learner, terms in extensions.items():
                rows += [
                    [learner, exercise, "", until, "waived" * terms.is_waived] for until in terms.extensions or [""]
                ]
        csv.writer(text := io.StringIO()).writerows(map(as_text, row) for row in rows)
        return text.getvalue()


def read_instructions(book: Gradebook, definitions: list[Definition]) -> Instructions:
    """Return the instructions for some assignments."""
    found = Instructions()
    for definition in definitions:
        groups = {key.learner: group for key, group in book.all(values.GROUP, definition.subjects).items()}
        extensions = _shared(book.all(values.EXTENSION, definition.subjects), groups)
        for exercise in definition.assignment.weights:
            found.extensions[exercise], found.groups[exercise] = extensions, groups
            found.paths[exercise] = {key.learner: paths for key, paths in book.all(values.PATHS, [exercise]).items()}
            if definition.source == values.PAGE:
                found.assignments[exercise] = definition.assignment
    for key, is_theirs in book.all(values.LOGIN).items():
        found.logins.setdefault(key.learner, {})[key.item] = is_theirs
    return found


def read_recorded_ids(book: Gradebook) -> list[Named]:
    """Return the IDs of all results, and those of the repositories whose results have been removed."""
    current = named_in(one.result for _, one in sorted(book.all(values.RESULT).items()))
    names = {(one.exercise, one.name) for one in current}
    stored = (Named(key.subject, key.item, student) for key, student in sorted(book.all(values.REPOSITORY).items()))
    return [one for one in stored if (one.exercise, one.name) not in names] + current


def _shared(extensions: Mapping[Key, Terms], groups: Mapping[str, str]) -> dict[str, Terms]:
    """Return the extension of each learner. That of one member applies to the whole group."""
    members, given = defaultdict(list), defaultdict(list)
    for learner, group in groups.items():
        members[group].append(learner)
    for key, terms in extensions.items():
        for learner in members[groups[key.learner]] if key.learner in groups else [key.learner]:
            given[learner].append(terms)
    return {learner: merged(terms) for learner, terms in given.items()}


def as_entry(key: Key, mark: Mark) -> Entry:
    """Return a mark as a row of manual points."""
    return Entry(PLACE, key.subject, key.learner, key.item, mark.points, mark.comment)
