"""The assignments of a gradebook. Each has one source: ``course.toml`` if that defines it, or else its page."""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable, Mapping
from typing import Any

from k8slab.classroom.grader.checks.rubric import Outline
from k8slab.classroom.grader.intake.assignment_rules import Assignment
from k8slab.classroom.grader.intake.drafts import Drafts, described
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook, Key, Kind
from k8slab.classroom.grader.record.values import Definition
from k8slab.errors import K8sLabError

#: What was decided about the mark in an assignment.
_OF_MARKS: tuple[Kind[Any], ...] = values.PUBLISHED, values.ACCEPTED, values.REPLACE
_OF_QUIZ: tuple[Kind[Any], ...] = values.QUIZ, values.QUIZ_ATTEMPT, values.QUIZ_POINTS


def read_definitions(book: Gradebook, with_work: Iterable[str] | None = None) -> list[Definition]:
    """Return the assignments by deadline. An exercise ``with_work`` that is in none counts as an assignment too."""
    found = list(book.all(values.ASSIGNMENT).values())
    if with_work is None:
        kinds = values.RUN, values.VERSION, values.PUBLISHED, values.UPLOAD, values.MARK
        with_work = [subject for kind in kinds for subject in book.subjects(kind) if subject]
    for name in set(with_work) - {subject for one in found for subject in one.subjects}:
        found.append(Definition(Assignment(name, outline_of(book, name).title, {name: None})))
    return sorted(found, key=_order)


def find_definition(book: Gradebook, name: str) -> Definition:
    """Return the assignment with a name, or else the only one with that title. Raises K8sLabError."""
    if stored := book.get(values.ASSIGNMENT, Key(name)):
        return stored
    definitions = read_definitions(book)
    found = [one for one in definitions if one.assignment.name == name]
    found = found or [one for one in definitions if name and one.assignment.title == name]
    if len(found) == 1:
        return found[0]
    names = ", ".join(one.assignment.name for one in definitions)
    raise K8sLabError(
        f"the gradebook has no assignment {name!r}: {f'choose one of {names}' if names else 'create one'}"
    )


def _order(one: Definition) -> tuple[float, str, str]:
    late = one.assignment.late
    return late.moment.timestamp() if late else math.inf, one.assignment.title, one.assignment.name


def outline_of(book: Gradebook, exercise: str) -> Outline:
    """Return an exercise's outline. It has no checks if the gradebook has never seen them."""
    return book.get(values.EXERCISE, Key(exercise)) or Outline(exercise)


def follow_course(
    book: Gradebook,
    assignments: Mapping[str, Assignment],
    outlines: Mapping[str, Outline],
    covered: Collection[str],
    drafts: Drafts | None = None,
) -> None:
    """Copy the outlines and the assignments of a course, which replace all others that share an exercise or a name.

    The course's earlier assignments are removed if they have one of the ``covered`` exercises. The assigned
    ``drafts`` keep their outlines, so that their marks stay in the totals.
    """
    current = {one.name: Definition(one, values.COURSE) for one in assignments.values()}
    with book.change(values.COURSE, "Read the course's assignments and exercises", is_fixed=True):
        for key, old in book.all(values.ASSIGNMENT).items():
            replaced = {*assignments, *(covered if old.source == values.COURSE else ())}
            if key.subject not in current and replaced.intersection(old.assignment.weights):
                book.put(values.ASSIGNMENT, key, None)
                _pass_on(book, old)
                if successors := [assignments[name].name for name in old.assignment.weights if name in assignments]:
                    _move_marks(book, old.assignment, successors[0])
        for name, definition in current.items():
            book.put(values.ASSIGNMENT, Key(name), definition)
            _adopt_quiz(book, definition.assignment)
        outlines = dict(outlines)
        assigned = {name for one in read_definitions(book) for name in one.assignment.weights} if drafts else ()
        for name, reason in (drafts or {}).items():
            if name in assigned:
                outlines[name] = (outlines.get(name) or outline_of(book, name))._replace(draft=described(name, reason))
        for name, outline in outlines.items():
            book.put(values.EXERCISE, Key(name), outline)


def _pass_on(book: Gradebook, old: Definition) -> None:
    """Give the extensions, groups and uploads of a replaced assignment to its exercises, where they still count."""
    kinds: tuple[Kind[Any], ...] = values.EXTENSION, values.EXCUSED, values.GROUP, values.UPLOAD
    for kind in kinds if old.assignment.has_total else ():
        for key, value in book.all(kind, [old.assignment.name]).items():
            book.put(kind, key, None)
            for exercise in old.assignment.weights:
                book.put(kind, key._replace(subject=exercise), value)


def _move_marks(book: Gradebook, old: Assignment, successor: str) -> None:
    """Give the adjustments and published marks of a total, and any quiz, to the assignment that takes its place."""
    kinds: tuple[Kind[Any], ...] = values.MARK, values.WEIGHT, values.COLUMN, *_OF_MARKS
    for kind in (*kinds, *_OF_QUIZ) if old.has_total else _OF_QUIZ:
        _move(book, kind, old.name, successor)


def replace_definition(book: Gradebook, old: Definition, new: Definition) -> None:
    """Store an assignment's new settings within a change. Its entries follow it to another name or exercise."""
    before, after = old.assignment.name, new.assignment.name
    if before != after:
        book.put(values.ASSIGNMENT, Key(before), None)
    book.put(values.ASSIGNMENT, Key(after), new)
    kinds: tuple[Kind[Any], ...] = values.WEIGHT, values.COLUMN, *(_OF_MARKS if before in new.subjects else ())
    for kind in (*kinds, *_OF_QUIZ):
        _move(book, kind, before, after)
    if len(names := _with_quiz(book, new.assignment)) > 1:
        raise K8sLabError(f"{' and '.join(names)} each have a supervised quiz: remove one on its Supervision tab first")
    _adopt_quiz(book, new.assignment)
    kinds = values.EXTENSION, values.EXCUSED, values.GROUP
    for subject in (one for one in old.subjects if one not in new.subjects):
        for kind in kinds:
            _move(book, kind, subject, new.subjects[0])


def _with_quiz(book: Gradebook, assignment: Assignment) -> list[str]:
    """List the names under which an assignment or its exercises have a quiz, the assignment's own first."""
    return [name for name in dict.fromkeys((assignment.name, *assignment.weights)) if book.get(values.QUIZ, Key(name))]


def _adopt_quiz(book: Gradebook, assignment: Assignment) -> None:
    """Give an assignment without a quiz the one that an exercise had while it was in no assignment."""
    for name in _with_quiz(book, assignment)[:1]:
        for kind in _OF_QUIZ:
            _move(book, kind, name, assignment.name)


def _move(book: Gradebook, kind: Kind[Any], subject: str, successor: str) -> None:
    """Move the entries of a kind to another subject, except where that has its own."""
    for key, value in book.all(kind, [subject]).items():
        if book.get(kind, moved := key._replace(subject=successor)) is None:
            book.put(kind, moved, value)
            book.put(kind, key, None)
