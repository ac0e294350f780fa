"""Each learner's standing in an assignment, computed from the gradebook with the functions that grading uses."""

from __future__ import annotations

import hashlib
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

import msgspec

from k8slab.classroom.grader.model.late_penalty import Rule, refund
from k8slab.classroom.grader.model.origin import Origin, Terms
from k8slab.classroom.grader.model.result import NOT_SUBMITTED, UNDECIDED, Result
from k8slab.classroom.grader.model.submission import file_stem, same_id
from k8slab.classroom.grader.record import resubmissions, values
from k8slab.classroom.grader.record.assignment_total import total_of
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.definitions import outline_of
from k8slab.classroom.grader.record.instructions import as_entry, read_instructions
from k8slab.classroom.grader.record.manual_points import ByHand, Entry
from k8slab.classroom.grader.record.marks import complete
from k8slab.classroom.grader.record.tables import manual_rows
from k8slab.classroom.grader.record.values import Automatic, Definition, Mark, Published, Version

#: The states of a learner's work. The marks of ungraded and undecided work are withheld.
MISSING, UNGRADED, WAITING, UNPUBLISHED, PUBLISHED = "missing", "not graded", "undecided", "unpublished", "published"
_NO_TERMS = Terms()


@dataclass(slots=True)
class Part:
    """A learner's work on one exercise: the hub's version that counts, their own deadline, and the grade."""

    exercise: str
    version: Version | None
    late: Rule | None
    automatic: Automatic | None
    result: Result | None = None
    needs_grading: bool = False
    has_later_version: bool = False

    @property
    def is_late(self) -> bool:
        """Whether the work that counts came after the learner's deadline."""
        if self.version:
            return self.late is not None and self.late.days_late(self.version.time) > 0
        return bool(self.result and self.result.origin.late)


@dataclass(slots=True)
class Standing:
    """A learner's standing. ``result`` is the assignment's grade, and ``digest`` changes with its feedback."""

    learner: str
    name: str
    parts: list[Part]
    result: Result | None
    published: Published | None
    warnings: list[str]
    state: str = MISSING
    digest: str = ""

    @property
    def is_late(self) -> bool:
        """Whether any exercise was late."""
        return any(part.is_late for part in self.parts)

    @property
    def grade(self) -> Result | Published | None:
        """What has the learner's points, or None if there are none or they are withheld."""
        if self.state == PUBLISHED:
            return self.published
        return self.result if self.state == UNPUBLISHED else None

    @property
    def withheld(self) -> str:
        """The reason why the mark cannot be published, or ""."""
        if self.state == UNGRADED:
            return "a download, a hand-in or a decision is newer than the last grading"
        return (self.result.doubt or self.result.message) if self.state == WAITING and self.result else ""

    @property
    def versions(self) -> list[str]:
        """The folders of the hub's versions that count."""
        return [part.version.folder for part in self.parts if part.version]


def counted_version(versions: Sequence[Version], late: Rule | None) -> Version | None:
    """Return the newest version that can earn points, or else the newest."""
    if len(versions) < 2:
        return versions[0] if versions else None
    return max(versions, key=lambda one: (not (late and late.takes_all(one.time)), one.time))


def cutoff_text(late: Rule | None, terms: Terms) -> str:
    """Return a learner's cutoff as `Automatic` stores it."""
    cutoff = late.with_terms(terms).cutoff if late else None
    return f"{cutoff.timestamp():.0f}" if cutoff else "none"


def read_learners(book: Gradebook, enrolled: Iterable[str] = ()) -> dict[str, str]:
    """Return the names of the gradebook's learners by ID. ``enrolled`` are further logins, such as a hub's users."""
    return dict.fromkeys(enrolled, "") | {key.learner: name for key, name in book.all(values.LEARNER).items()}


class Standings:
    """All that a gradebook has on one assignment. ``learners`` is from `read_learners`."""

    def __init__(self, book: Gradebook, definition: Definition, learners: dict[str, str]) -> None:
        self.definition, self.assignment = definition, definition.assignment
        exercises = list(self.assignment.weights)
        self.outlines = {name: outline_of(book, name) for name in exercises}
        self.instructions = read_instructions(book, [definition])
        self.results = book.all(values.RESULT, exercises)
        self.runs = book.all(values.RUN, exercises)
        self.graded_inputs = {name for run in self.runs.values() for name in run.inputs}
        uploads = book.all(values.UPLOAD, definition.subjects).values()
        self._has_unread_work = any(not one.is_roster and one.digest not in self.graded_inputs for one in uploads)
        self._published = {key.learner: one for key, one in book.all(values.PUBLISHED, [self.assignment.name]).items()}
        self.versions: dict[Key, list[Version]] = defaultdict(list)
        for key, version in book.all(values.VERSION, exercises).items():
            self.versions[Key(key.subject, key.learner)].append(version)
        self.marks: dict[str, dict[Key, Mark]] = defaultdict(dict)
        for key, mark in book.all(values.MARK, definition.subjects).items():
            self.marks[key.learner][key] = mark
        self._rows: dict[str, list[Entry]] = defaultdict(list)
        for row in manual_rows(book, definition.subjects):
            self._rows[same_id(row.student)].append(row)

        self.groups = {
            key.learner: group for key, one in self.results.items() if (group := one.result.origin.terms.group)
        }
        self.groups |= self.instructions.groups[exercises[0]]
        self._members: dict[str, list[str]] = defaultdict(list)
        for learner, group in self.groups.items():
            self._members[group].append(learner)
        with_work = [*(key.learner for key in (*self.results, *self.versions)), *self.marks, *self._published]
        self.names = dict.fromkeys([*with_work, *self.groups], "") | learners
        known = set(map(same_id, (*self.names, *self._members))) if self._rows else set()
        self._only_in_table = {rows[0].student: "" for name, rows in self._rows.items() if name not in known}
        self.names |= self._only_in_table

    @property
    def maximum(self) -> float:
        """The assignment's points. Without its hidden checks, they are those of uploaded feedback, or 0."""
        known = sum(weight or self.outlines[name].points for name, weight in self.assignment.weights.items())
        return known or max((one.max_score or 0 for one in self._published.values()), default=0)

    @property
    def late(self) -> Rule | None:
        """The class's deadline, which may come from the option of a command."""
        return self._rule(next(iter(self.results.values()), None))

    def all(self) -> list[Standing]:
        """Return the standing of every learner, by name."""
        return [self.of(one) for one in sorted(self.names, key=lambda one: ((self.names[one] or one).casefold(), one))]

    def team(self, learner: str) -> list[str]:
        """Return the members of a learner's group, or the learner alone."""
        return self._members[self.groups[learner]] if learner in self.groups else [learner]

    def table_rows(self, learner: str) -> list[Entry]:
        """Return the rows of ``by-hand.csv`` for a learner or their group."""
        if not self._rows:
            return []
        names = dict.fromkeys(map(same_id, filter(None, (learner, self.groups.get(learner)))))
        rows = (row for name in names for row in self._rows.get(name, ()))
        # Two logins, such as `a b` and `a_b`, can be the same ID when it is typed loosely.
        rows = (
            row for row in rows if row.student not in self.names or row.student in (learner, self.groups.get(learner))
        )
        return sorted(rows, key=lambda row: int(row.place.rpartition(" ")[2]))

    def of(self, learner: str) -> Standing:
        """Return a learner's standing."""
        marks = self.marks.get(learner, {})
        rows = [*self.table_rows(learner), *(as_entry(key, mark) for key, mark in marks.items())]
        parts = [self._part(exercise, learner) for exercise in self.outlines]
        first = next((part.automatic for part in parts if part.automatic), None)
        by_hand = ByHand(rows, first.unlimited, (), first.before_penalty) if first else ByHand(rows)
        for part in parts:
            part.result = self._result(part, learner, by_hand, has_others=first is not None)
        results = {part.exercise: part.result for part in parts if part.result}
        result = next(iter(results.values()), None)
        if results and self.assignment.has_total:
            by_hand.apply(result := total_of(self.assignment, results, self.outlines))
        warnings = by_hand.warnings() if rows else []
        standing = Standing(learner, self.names.get(learner, ""), parts, result, self._published.get(learner), warnings)
        standing.digest = _digest([result, *results.values()] if result.parts else [result]) if result else ""
        standing.state = _state(standing, self._has_unread_work)
        standing.warnings += self._warnings(standing)
        return standing

    def _warnings(self, one: Standing) -> Iterator[str]:
        marks = self.marks.get(one.learner, {})
        if any(mark.submission != submission_of(one.parts, key.subject) for key, mark in marks.items()):
            yield "Manual points or comments were given for other work than what counts now. They still apply"
        for part in one.parts:
            if part.has_later_version:
                yield f"A newer version of {part.exercise} is too late for any points. An extension can make it count"
            if part.late and part.automatic and part.automatic.has_old_time:
                yield "The work seems to have changed, but its time has not. Add the current worksheet, and grade again"
        if one.published and not one.published.digest:
            yield "The published mark is from another computer. A mark from here replaces it and its manual points"
        if one.learner in self._only_in_table:
            yield "Only by-hand.csv names this learner. Check that the ID is right"

    def _rule(self, automatic: Automatic | None) -> Rule | None:
        if automatic and automatic.late and self.definition.source != values.PAGE:
            return automatic.late
        return self.assignment.late

    def _part(self, exercise: str, learner: str) -> Part:
        automatic = self.results.get(Key(exercise, learner))
        terms = self.instructions.terms(exercise, learner, automatic.result.origin.terms if automatic else _NO_TERMS)
        rule = self._rule(automatic)
        late = rule.with_terms(terms) if rule else None
        team = self.team(learner) if learner in self.instructions.groups[exercise] else [learner]
        versions = [one for member in team for one in self.versions.get(Key(exercise, member), ())]
        part = Part(
            exercise, counted_version(versions, late), late, automatic and resubmissions.counted(automatic, late)
        )
        is_newest = part.automatic is automatic and not (
            part.version and part.version.time < max(one.time for one in versions)
        )
        part.has_later_version = not is_newest
        if part.version:
            is_new_member = not automatic and Key(exercise, part.version.login) in self.results
            part.needs_grading = is_new_member or part.version.folder not in self.graded_inputs
        if automatic:
            decided = self.instructions.decided(exercise, learner, automatic.result.login is not None)
            has_new_cutoff = bool(automatic.cutoff) and automatic.cutoff != cutoff_text(rule, terms)
            part.needs_grading |= automatic.decided != decided or has_new_cutoff
        return part

    def _result(self, part: Part, learner: str, by_hand: ByHand, has_others: bool) -> Result | None:
        if part.automatic:
            result: Result | None = self._submitted(part.automatic, learner)
        else:
            result = self._not_submitted(part.exercise, learner, by_hand, has_others) if by_hand.entries else None
        if result:
            result.part_of = self.assignment.name if self.assignment.has_total else ""
            complete(result, self.outlines[part.exercise].criteria, self._rule(part.automatic), by_hand)
        return result

    def _submitted(self, automatic: Automatic, learner: str) -> Result:
        """Return a copy of a stored result, with the learner's present extension."""
        result = automatic.result.copy()
        if automatic.is_imported and (self._rule(automatic) or self.definition.source == values.PAGE):
            refund(result)
        mark = self.marks.get(learner, {}).get(Key(result.exercise, learner)) if result.verdict == "error" else None
        if mark and mark.points is not None and not mark.submission:
            # The marker saw that the grader had failed, so their points decide the grade.
            result.verdict = UNDECIDED
        terms = self.instructions.terms(result.exercise, learner, result.origin.terms)
        result.origin = msgspec.structs.replace(result.origin, terms=terms)
        return result

    def _not_submitted(self, exercise: str, learner: str, by_hand: ByHand, has_others: bool) -> Result | None:
        """Return the result to which a learner's manual points apply, if there are any for an exercise without work."""
        outline = self.outlines[exercise]
        # Points for the total need one result, for which the first exercise serves.
        stands_in = not has_others and exercise == next(iter(self.outlines))
        if not stands_in and not any(row.assignment.casefold() == exercise.casefold() for row in by_hand.entries):
            return None
        listed = by_hand.checks_named(learner, exercise, self.assignment.name)
        return Result(
            exercise=exercise,
            learner=file_stem(learner),
            student=learner,
            origin=Origin(name=self.names.get(learner, "")),
            verdict=NOT_SUBMITTED,
            max_score=sum(one.points for one in outline.checks),
            tests=[one.without_points() for one in outline.checks if listed & {one.name, one.title}],
        )


def submission_of(parts: Sequence[Part], subject: str) -> str:
    """Return what identifies a learner's graded work in an exercise, or in the whole assignment."""
    chosen = [part for part in parts if part.exercise == subject] or parts
    return " ".join(part.automatic.result.submission_sha256[:16] for part in chosen if part.automatic)


def _digest(results: Sequence[Result]) -> str:
    shown = [
        (one.score, one.max_score, one.verdict, one.submission_sha256, one.flags, one.comments, one.tests)
        for one in results
    ]
    return hashlib.blake2b(msgspec.json.encode(shown), digest_size=10).hexdigest()


def _state(one: Standing, has_unread_work: bool) -> str:
    result, published = one.result, one.published
    if published and not published.digest and not result and published.is_for(one.versions):
        return PUBLISHED
    if any(part.needs_grading for part in one.parts):
        return UNGRADED
    if result is None:
        return UNGRADED if has_unread_work else MISSING
    if result.doubt or result.verdict in (UNDECIDED, "error"):
        return WAITING
    is_current = published and published.digest == one.digest and published.is_for(one.versions)
    return PUBLISHED if is_current else UNPUBLISHED
