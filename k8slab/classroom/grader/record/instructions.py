"""The `Instructions` in a gradebook."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping

from k8slab.classroom.grader.intake.instructions import Instructions
from k8slab.classroom.grader.intake.repository_ids import Named, named_in
from k8slab.classroom.grader.lms.class_list import merged
from k8slab.classroom.grader.model.origin import Terms
from k8slab.classroom.grader.record import table_files, tables, values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.people import people_for
from k8slab.classroom.grader.record.values import Definition
from k8slab.classroom.grader.run.graded_batch import StoredResult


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


def for_grading(book: Gradebook, definitions: list[Definition]) -> Instructions:
    """Return the instructions for some assignments, with what only grading needs."""
    found = read_instructions(book, definitions)
    results = [one for _, one in sorted(book.all(values.RESULT).items())]
    found.recorded, found.people = _recorded_ids(book, results), people_for(book, None)
    if sheet := tables.imported(book, table_files.LOGINS):
        found.login_rows = [row for row in table_files.login_rows(sheet) if row.accept]
    if sheet := tables.imported(book, table_files.PATHS):
        found.path_rows = [row for row in table_files.path_rows(sheet) if row.accept]
    return found


def _recorded_ids(book: Gradebook, results: list[StoredResult]) -> list[Named]:
    """Return the IDs of all results, and those of the repositories whose results have been removed."""
    current = named_in(one.result for one in results)
    names = {(one.exercise, one.name) for one in current}
    stored = (Named(key.subject, key.item, student) for key, student in sorted(book.all(values.REPOSITORY).items()))
    return [one for one in stored if (one.exercise, one.name) not in names] + current


def _shared(extensions: Mapping[Key, Terms], groups: Mapping[str, str]) -> dict[str, Terms]:
    """Return the extension of each learner. That of one member applies to the whole group."""
    members, given = defaultdict(list), defaultdict(list)
    for learner, group in groups.items():
        members[group].append(learner)
    for key, terms in extensions.items():
        # An entry with an item is extra time in an exam or a quiz, which is personal.
        for learner in members[groups[key.learner]] if key.learner in groups and not key.item else [key.learner]:
            given[learner].append(terms)
    return {learner: merged(terms) for learner, terms in given.items()}
