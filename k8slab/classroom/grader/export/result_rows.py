"""The rows of a learning system's list into which results go."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Sequence
from functools import cached_property
from typing import NamedTuple

from k8slab.classroom.grader.intake.people import People, Person, Registry
from k8slab.classroom.grader.intake.repository_ids import named_in, other_ids
from k8slab.classroom.grader.intake.submitters import key_identifiers
from k8slab.classroom.grader.lms.identifiers import IdKind, typed
from k8slab.classroom.grader.lms.matcher import Matcher, Query
from k8slab.classroom.grader.lms.roster import Roster
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.model.submission import HUB_SYSTEM, as_id, same_id


class FoundRow(NamedTuple):
    """A result's row, or None. ``guess`` is the reason for a match that nobody has confirmed."""

    row: int | None = None
    guess: str = ""


class _Submitter(NamedTuple):
    student: str
    system: str
    key: str

    @classmethod
    def of(cls, result: Result) -> _Submitter:
        return cls(result.student or result.learner, result.origin.system, result.origin.key)


class ResultRows:
    """The rows of a list. ``known`` has those of the gradebook's ``people``, by learner."""

    def __init__(self, roster: Roster, people: People) -> None:
        self._roster, self._people = roster, people
        self.known: dict[str, list[int]] = {}
        for row, learner in Registry(people).known_rows(roster).items():
            self.known.setdefault(learner, []).append(row)

    @cached_property
    def _matcher(self) -> Matcher[int]:
        matcher, roster = Matcher[int](), self._roster
        for row in roster.rows:
            matcher.add(row, roster.identifiers(row), roster.name(row), roster.names(row))
        return matcher

    def find(self, results: Sequence[Result]) -> Callable[[Result], FoundRow]:
        """Return a function that gives the row of each of some results. No guess takes another learner's row."""
        by_exercise: dict[str, dict[_Submitter, Result]] = defaultdict(dict)
        for one in results:
            if not self._roster.lacks_number(one.origin.system, one.origin.key):
                by_exercise[one.exercise][_Submitter.of(one)] = one
        students = {same_id(one.student) for one in results}
        pairs = other_ids(named_in(results)).items()
        repositories = {student: other for other, student in pairs if other not in students}
        found: dict[_Submitter, FoundRow] = {}
        for submitters in by_exercise.values():
            rows = dict(zip(submitters, self._find_once(list(submitters.values()), repositories), strict=True))
            # A learner can have results from several systems, of which the list knows only one.
            of_student = {submitter.student: row for submitter, row in rows.items() if row.row is not None}
            for submitter, row in rows.items():
                if submitter.student in of_student:
                    found[submitter] = of_student[submitter.student] if row.row is None else row
        return lambda result: found.get(_Submitter.of(result), FoundRow())

    def _find_once(self, results: list[Result], repositories: dict[str, str]) -> list[FoundRow]:
        """Return the rows for the results of different submitters. ``repositories`` has their IDs in other releases."""
        found = [FoundRow(self._known_row(one)) for one in results]
        taken = {one.row for one in found if one.row is not None}
        taken |= {row for learner, rows in self.known.items() if self._people.is_hub_user(learner) for row in rows}
        rest = [at for at, one in enumerate(found) if one.row is None]
        queries = [self._query(results[at], repositories.get(results[at].student, ""), taken) for at in rest]
        for at, match in zip(rest, self._matcher.find_all(queries, may_repeat=True) if rest else (), strict=True):
            if match:
                found[at] = FoundRow(match.owner, "" if match.is_exact else match.reason)
        return found

    def _known_row(self, result: Result) -> int | None:
        """Return the gradebook's row for a result. If its learner has several, the download's key decides."""
        rows, roster = self.known.get(result.student, []), self._roster
        keys = key_identifiers(result.origin.system, result.origin.key, [roster.digest])
        keyed = [row for row in rows if set(keys) & set(roster.identifiers(row))]
        if keys and roster.participants and result.origin.system == "Moodle":
            return next(iter(keyed), None)
        is_login = result.origin.system == HUB_SYSTEM and result.student == result.origin.key
        if is_login and self._people.person(result.student) == Person():
            # The gradebook has only the text of this ID, while the download shows that it is a hub's login.
            return next(iter(keyed), None)
        return next(iter(keyed or rows), None)

    def _query(self, result: Result, repository: str, taken: Collection[int]) -> Query[int]:
        student, origin, roster = result.student or result.learner, result.origin, self._roster
        # A key without a system was taken from a list, so it is compared as one of this list's.
        system = origin.system or roster.layout.system
        identifiers = key_identifiers(system, origin.key, [roster.digest] if roster.participants else ())
        identifiers += [typed(IdKind.RECORDED, origin.key)] if origin.key and not origin.system else []
        if student in self._people.names:
            own = self._people.person(student).identifiers(student)
        else:
            own = [typed(IdKind.UNKNOWN, student)]
        # The download tells the kind of an ID that the gradebook has without one.
        values = {same_id(one.value) for one in identifiers if one.kind is not IdKind.PARTICIPANT}
        identifiers += [one for one in own if same_id(one.value) not in values]
        identifiers += [typed(IdKind.RECORDED, repository)] if repository else []
        others = {*self._people.others.get(student, ())}
        # The gradebook has asked about these rows, and does not take them for this learner's in the meantime.
        asked = self._people.proposals
        others |= {one.other.id for one in asked if not one.is_joined and one.is_applied != (one.learner == student)}
        excluded = {row for row in roster.rows if as_id(roster.person(row)) in others} if others else set()
        excluded |= {row for other in others for row in self.known.get(other, ())}
        names = [student, origin.name] if not origin.key else []
        return Query(identifiers, origin.name, names, excluded.union(taken))
