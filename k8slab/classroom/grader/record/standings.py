"""Each learner's standing in an assignment, computed from the gradebook: what counts, the mark, and its state."""

from __future__ import annotations

import hashlib
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property

import msgspec

from k8slab.classroom.grader.intake.people import Proposal
from k8slab.classroom.grader.model.late_penalty import Rule, counting_version, cutoff_text
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.model.submission import same_id
from k8slab.classroom.grader.model.warning import Cause, GradingWarning
from k8slab.classroom.grader.record import attention, resubmissions, tables, values
from k8slab.classroom.grader.record.attention import Concern
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.excuses import read_excused
from k8slab.classroom.grader.record.leftovers import Leftover, find_leftovers
from k8slab.classroom.grader.record.manual_points import PLACE, ByHand, ManualRow
from k8slab.classroom.grader.record.marks import MarkRules, mark_of, total_mark
from k8slab.classroom.grader.record.people import merged_ids, read_proposals
from k8slab.classroom.grader.record.quiz_points import QuizPoints
from k8slab.classroom.grader.record.values import Definition, Published, Version
from k8slab.classroom.grader.run.graded_batch import StoredResult
from k8slab.course.exercises.learner_values import identity

#: The states of a learner's work. The marks of ungraded and undecided work are withheld.
MISSING, UNGRADED, WAITING, UNPUBLISHED, PUBLISHED = "missing", "not graded", "undecided", "unpublished", "published"
EXCUSED = "excused"
WHY_UNGRADED = "a download, a hand-in or a decision is newer than the last grading"


@dataclass(slots=True)
class Part:
    """A learner's work on one exercise: the hub's version that counts, their own deadline, and the grade."""

    exercise: str
    version: Version | None
    late: Rule | None
    stored: StoredResult | None
    result: Result | None = None
    needs_grading: bool = False
    has_later_version: bool = False
    #: Whether the exercise is a draft whose points would count against a learner without a result.
    awaits_checks: bool = False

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
    warnings: list[GradingWarning]
    concerns: list[Concern] = field(default_factory=list)
    state: str = MISSING
    digest: str = ""
    leftovers: list[Leftover] = field(default_factory=list)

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
    def is_withheld(self) -> bool:
        """Whether the mark cannot be published yet."""
        return self.state in (UNGRADED, WAITING)

    @property
    def why_withheld(self) -> str:
        """The reasons for which the mark cannot be published yet, or ""."""
        if self.state == UNGRADED:
            return WHY_UNGRADED
        return ". ".join(one.warning.text.rstrip(".") for one in self.concerns) if self.state == WAITING else ""

    @property
    def can_be_accepted(self) -> bool:
        """Whether there are concerns, and the mark could stand in spite of them all."""
        return bool(self.concerns) and all(one.id for one in self.concerns)

    @property
    def versions(self) -> list[str]:
        """The folders of the hub's versions that count."""
        return [part.version.folder for part in self.parts if part.version]


def counted_version(versions: Sequence[Version], late: Rule | None) -> Version | None:
    """Return the version on a hub that counts, or None if there is none."""
    return counting_version(sorted(versions, key=_time), _time, late) if versions else None


def _time(version: Version) -> datetime:
    return version.time


def read_learners(book: Gradebook, enrolled: Iterable[str] = ()) -> dict[str, str]:
    """Return the names of the gradebook's learners by ID. ``enrolled`` are further logins, such as a hub's users."""
    merged = merged_ids(book)
    further = {login: "" for login in enrolled if login not in merged}
    return further | {key.learner: name for key, name in book.all(values.LEARNER).items()}


class Standings:
    """All that a gradebook has on one assignment. ``learners`` is from `read_learners`."""

    def __init__(self, book: Gradebook, definition: Definition, learners: dict[str, str]) -> None:
        self.definition, self.assignment = definition, definition.assignment
        exercises = list(self.assignment.weights)
        self._book, self.rules = book, MarkRules(book, [definition])
        self.outlines, self.instructions, self.marks = self.rules.outlines, self.rules.instructions, self.rules.points
        self.results = book.all(values.RESULT, exercises)
        self.runs = book.all(values.RUN, exercises)
        self.graded_inputs = {name for run in self.runs.values() for name in run.inputs}
        uploads = book.all(values.UPLOAD, definition.subjects).values()
        unread = [one for one in uploads if not one.is_roster and one.digest not in self.graded_inputs]
        self._has_unread_work = bool(unread)
        # A separation also leaves downloads unread, but only a new one can have newer work of the other learners.
        graded = [number for key, number in book.all_changed(values.RUN, exercises).items() if key.item == values.PAGE]
        self._has_new_download = any(one.number >= max(graded, default=0) for one in unread)
        self._published = book.all(values.PUBLISHED, [self.assignment.name])
        self.versions: dict[Key, list[Version]] = defaultdict(list)
        # A version keeps the login that it was handed in with, also after a merge.
        merged = merged_ids(book)
        for key, version in book.all(values.VERSION, exercises).items():
            self.versions[Key(key.subject, merged.get(key.learner, key.learner))].append(version)
        self._rows: dict[str, list[ManualRow]] = defaultdict(list)
        for row in tables.manual_rows(book, definition.subjects):
            self._rows[same_id(row.student)].append(row)
        self._row_changes = tables.row_changes(book) if self._rows else {}
        self._is_whole_batch = set(book.note(tables.NEWEST_BATCH).split("/")) <= {*exercises}
        self.withdrawn = book.learners(values.WITHDRAWN)
        self.excused = read_excused(book, definition.subjects)
        self._accepted: dict[str, set[str]] = defaultdict(set)
        for key, ids in book.all(values.ACCEPTED, definition.subjects).items():
            self._accepted[key.learner].update(ids)

        #: The groups that were set on the assignment's page. Their members share versions and extensions.
        self.page_groups = self.instructions.groups[exercises[0]]
        with_work = (key.learner for key in (*self.results, *self.versions, *self._published))
        self.quiz = QuizPoints.read(book, self.assignment.name)
        in_quiz = self.quiz.learners if self.quiz else []
        self.names = dict.fromkeys([*with_work, *in_quiz, *self.marks, *self.page_groups, *self.excused], "") | learners
        known = set(map(same_id, (*self.names, *self._members))) if self._rows else set()
        self._only_in_table = {rows[0].student: "" for name, rows in self._rows.items() if name not in known}
        self.names |= self._only_in_table

    @property
    def proposals(self) -> list[Proposal]:
        """The open proposals about the learners of the class."""
        return [one for one in read_proposals(self._book) if one.learner not in self.withdrawn]

    @cached_property
    def groups(self) -> dict[str, str]:
        """The group of each learner who has one, from the page or else from a list."""
        listed = {key.learner: group for key, one in self.results.items() if (group := one.result.origin.terms.group)}
        return listed | self.page_groups

    @cached_property
    def _members(self) -> dict[str, list[str]]:
        members = defaultdict(list)
        for learner, group in self.groups.items():
            members[group].append(learner)
        return members

    @cached_property
    def changed_groups(self) -> set[tuple[str, str]]:
        """The exercises with those groups of the page in which a present or former member has to be graded again."""
        results = self.results.items() if self.page_groups else ()
        outdated = [(key, one) for key, one in results if self._has_new_decision(key, one)]
        graded_as = {(key.subject, one.result.origin.terms.group) for key, one in outdated}
        present = {(key.subject, self.page_groups.get(key.learner, "")) for key, _ in outdated}
        return {(exercise, group) for exercise, group in graded_as | present if group}

    def _has_new_decision(self, key: Key, stored: StoredResult) -> bool:
        return stored.decided != self.instructions.decided(key.subject, key.learner, stored.result.login is not None)

    @property
    def maximum(self) -> float:
        """The assignment's points. Without its hidden checks, they are those of uploaded feedback, or 0."""
        known = sum(weight or self.outlines[name].points for name, weight in self.assignment.weights.items())
        known += self.quiz.settings.points if known and self.quiz else 0
        return known or max((one.max_score or 0 for one in self._published.values()), default=0)

    @property
    def late(self) -> Rule | None:
        """The class's deadline, which may come from the option of a command."""
        return self.rules.deadline(next(iter(self.outlines)), next(iter(self.results.values()), None))

    def all(self, *, with_withdrawn: bool = False) -> list[Standing]:
        """Return the standing of every learner, by name."""
        learners = (one for one in self.names if with_withdrawn or one not in self.withdrawn)
        return [self.of(one) for one in sorted(learners, key=lambda one: ((self.names[one] or one).casefold(), one))]

    def team(self, learner: str) -> list[str]:
        """Return the members of a learner's group, or the learner alone."""
        return self._members[self.groups[learner]] if learner in self.groups else [learner]

    def table_rows(self, learner: str) -> list[ManualRow]:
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
        parts = [self._part(exercise, learner) for exercise in self.outlines]
        first = next((part.stored for part in parts if part.stored), None)
        # A row without an assignment gives no mark in each assignment of a batch, only in those that have work.
        rows = [row for row in self.table_rows(learner) if row.assignment or first or self._is_whole_batch]
        rows += self.rules.page_rows(learner)
        options = first or next(iter(self.results.values()), None)
        by_hand = ByHand(rows, options.unlimited, options.before_penalty) if options else ByHand(rows)
        is_in_quiz = self.quiz is not None and learner in self.quiz.learners
        for part in parts:
            # Points for the total or the quiz need one result, for which the first exercise serves.
            stands_in = (rows or is_in_quiz) and not first and part is parts[0]
            if part.stored:
                part.result = mark_of(part.stored, self.rules, by_hand)
            elif stands_in or any(row.assignment.casefold() == part.exercise.casefold() for row in rows):
                absent = self.rules.without_submission(part.exercise, learner, self.names.get(learner, ""))
                part.result = mark_of(absent, self.rules, by_hand)
        results = {part.exercise: part.result for part in parts if part.result}
        result = next(iter(results.values()), None)
        if results and self.assignment.has_total:
            result = total_mark(results, self.rules, by_hand)
        if result and self.quiz:
            self.quiz.add_to(result, learner)
        warnings = by_hand.warnings(but=by_hand.without_check()) if rows else []
        published = self._published.get(Key(self.assignment.name, learner))
        standing = Standing(learner, self.names.get(learner, ""), parts, result, published, warnings)
        standing.digest = _digest([result, *results.values()] if result.parts else [result]) if result else ""
        if learner in self.excused:
            standing.result, standing.digest, standing.state = None, "", EXCUSED
            return standing
        if not any(part.needs_grading for part in parts):
            accepted = self._accepted.get(learner, ())
            # A row without an assignment may be for a check in another assignment of its batch.
            unused = [row for row in by_hand.without_check() if row.assignment or self._is_whole_batch]
            standing.leftovers = find_leftovers(self._book, unused, results, self.outlines, accepted)
            standing.concerns = [
                one
                for one in self._concerns(standing, by_hand)
                if one.id not in accepted and (learner, one.id) not in self._accepted_names
            ]
        standing.state = _state(standing, self._has_unread_work)
        if standing.state == UNPUBLISHED and self._has_new_download:
            standing.state = UNGRADED
        standing.warnings += (GradingWarning(Cause.OTHER, text, (learner,)) for text in self._remarks(standing))
        return standing

    def verdict(self, one: Standing, key: Key) -> str:
        """Return the verdict that a marker sees for a check, an exercise or the assignment."""
        return attention.verdict_of(
            {part.exercise: part.stored for part in one.parts}, self.outlines, key.subject, key.item
        )

    def _concerns(self, one: Standing, by_hand: ByHand) -> Iterator[Concern]:
        if one.result:
            yield from self._unconfirmed_matches(one.result, one.learner)
            yield from self.quiz.concerns(one.learner) if self.quiz else ()
        for part in one.parts:
            if part.result:
                yield from attention.unsettled(part.result, part.stored, by_hand.rows_for(part.result))
            if part.result and part.stored:
                yield from attention.unknown_penalty(part.result, part.stored, part.late, by_hand.rows)
                if part.stored.is_login_unlisted or one.learner in self._warned_of_login[part.exercise]:
                    yield from attention.unlisted_login(part.result, self._login_answer(one.learner, part.result))
            if one.result and not part.stored and (draft := self.outlines[part.exercise].draft):
                yield Concern(GradingWarning(Cause.NOT_GRADED, draft, (one.learner,)))
        yield from (Concern(leftover.warning) for leftover in one.leftovers)
        for row in (row for row in by_hand.rows if row.points is not None and row not in by_hand.without_check()):
            key = Key(row.assignment, one.learner, row.check)
            if before := self._verdict_at_entry(one, row, key):
                yield from attention.changed_verdict(row, self._title(key), before, self.verdict(one, key))

    def _unconfirmed_matches(self, mark: Result, learner: str) -> Iterator[Concern]:
        for member in self.team(learner) if self._guesses else ():
            for guess in self._guesses.get(member, ()):
                results = [self.results[key] for name in self.outlines if (key := Key(name, member)) in self.results]
                yield from attention.unconfirmed_match(mark, guess, results)

    @cached_property
    def _guesses(self) -> dict[str, list[Proposal]]:
        found = defaultdict(list)
        for one in self.proposals:
            found[one.learner].append(one)
        return found

    @cached_property
    def _warned_of_login(self) -> dict[str, set[str]]:
        """The learners with an unlisted login by exercise, for the runs that stored this fact as a warning."""
        found: dict[str, set[str]] = defaultdict(set)
        for key, run in self.runs.items():
            for warning in run.warnings:
                if warning.kind == Cause.UNLISTED_LOGIN:
                    found[key.subject].update(warning.learners)
        return found

    @cached_property
    def _login_answers(self) -> dict[tuple[str, str], bool | None]:
        return tables.login_answers(self._book)

    def _login_answer(self, learner: str, mark: Result) -> bool | None:
        """Return what ``identities.csv`` says about the login of a mark, for its learner or a teammate."""
        keys = ((same_id(member), identity(mark.login or "")) for member in self.team(learner))
        return next((self._login_answers[key] for key in keys if key in self._login_answers), None)

    def _verdict_at_entry(self, one: Standing, row: ManualRow, key: Key) -> str:
        """Return the verdict for which manual points were given, or "" if no result is newer than they are."""
        is_row = row.place != PLACE
        if not is_row and (seen := self.marks[one.learner][key].verdict):
            return seen
        # A table's row has no verdict, and stored manual points may lack one, so it comes from the history.
        entered = self._row_changes[row.place] if is_row else self._mark_changes[key]
        keys = [Key(part.exercise, one.learner) for part in one.parts]
        if all(self._result_changes.get(each, 0) <= entered for each in keys):
            return ""
        results = {}
        for part, each in zip(one.parts, keys, strict=True):
            versions = self._book.versions(values.RESULT, each)
            stored = next((value for number, value in reversed(versions) if number <= entered), None)
            if stored is None and is_row:
                # A table can be filled in before the work is graded.
                stored = next((value for number, value in versions if number > entered and value), None)
            results[part.exercise] = stored and resubmissions.counted(stored, part.late)
        return attention.verdict_of(results, self.outlines, key.subject, key.item)

    @cached_property
    def _accepted_names(self) -> set[tuple[str, str]]:
        return attention.accepted_names(self._book)

    @cached_property
    def _mark_changes(self) -> dict[Key, int]:
        return self._book.all_changed(values.MARK, self.rules.subjects)

    @cached_property
    def _result_changes(self) -> dict[Key, int]:
        return self._book.all_changed(values.RESULT, self.outlines)

    def _title(self, key: Key) -> str:
        """Return the title of what manual points are for."""
        if not key.item:
            return self.outlines[key.subject].title if key.subject in self.outlines else self.assignment.title
        outlines = [self.outlines[key.subject]] if key.subject in self.outlines else self.outlines.values()
        items = (item for outline in outlines for item in (*outline.checks, *outline.criteria))
        return next((item.title for item in items if item.name == key.item), key.item)

    def _remarks(self, one: Standing) -> Iterator[str]:
        marks = self.marks.get(one.learner, {})
        if any(mark.submission != submission_of(one.parts, key.subject) for key, mark in marks.items()):
            yield "Manual points or comments were given for other work than what counts now. They still apply"
        for part in one.parts:
            if part.has_later_version:
                yield f"A newer version of {part.exercise} is too late for any points. An extension can make it count"
        if one.published and not one.published.digest:
            yield "The published mark is from another computer. A mark from here replaces it and its manual points"
        if one.learner in self._only_in_table:
            yield "Only by-hand.csv names this learner. Check that the ID is right"

    def _part(self, exercise: str, learner: str) -> Part:
        stored = self.results.get(Key(exercise, learner))
        late = self.rules.own_deadline(exercise, learner, stored)
        team = self.team(learner) if learner in self.instructions.groups[exercise] else [learner]
        versions = [one for member in team for one in self.versions.get(Key(exercise, member), ())]
        part = Part(exercise, counted_version(versions, late), late, stored and resubmissions.counted(stored, late))
        is_newest = part.stored is stored and not (
            part.version and part.version.time < max(one.time for one in versions)
        )
        part.has_later_version = not is_newest
        part.awaits_checks = bool(self.outlines[exercise].draft and self.maximum)
        if part.version:
            part.needs_grading = part.version.folder not in self.graded_inputs
        if stored:
            has_new_cutoff = bool(stored.cutoff) and stored.cutoff != cutoff_text(late)
            part.needs_grading |= self._has_new_decision(Key(exercise, learner), stored) or has_new_cutoff
            part.needs_grading |= (exercise, self.page_groups.get(learner)) in self.changed_groups
        else:
            part.needs_grading |= any(Key(exercise, member) in self.results for member in team)
        return part


def submission_of(parts: Sequence[Part], subject: str) -> str:
    """Return what identifies a learner's graded work in an exercise, or in the whole assignment."""
    chosen = [part for part in parts if part.exercise == subject] or parts
    return " ".join(part.stored.result.submission_sha256[:16] for part in chosen if part.stored)


def _digest(results: Sequence[Result]) -> str:
    shown = [
        (one.score, one.max_score, one.verdict, one.submission_sha256, one.flags, one.comments, one.tests)
        for one in results
    ]
    # The stored digests of published marks are computed from the plural, and those marks must count as published.
    text = msgspec.json.encode(shown).replace(b" late: 1 point deducted.", b" late: 1 points deducted.")
    return hashlib.blake2b(text, digest_size=10).hexdigest()


def _state(one: Standing, has_unread_work: bool) -> str:
    result, published = one.result, one.published
    if published and not published.digest and not result and published.is_for(one.versions):
        return PUBLISHED
    if any(part.needs_grading for part in one.parts):
        return UNGRADED
    if result is None:
        return UNGRADED if has_unread_work else MISSING
    is_current = published and published.digest == one.digest and published.is_for(one.versions)
    # A learner who has the same mark already keeps it, unless a concern says otherwise.
    may_keep = one.can_be_accepted and not any(each.warning.kind in attention.HOLD_PUBLISHED for each in one.concerns)
    if one.concerns and not (is_current and may_keep):
        return WAITING
    return PUBLISHED if is_current else UNPUBLISHED
