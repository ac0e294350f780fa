"""Doubts about whose values a notebook was solved with, and ``identities.csv``, in which the instructor settles them.

A roster rarely has every login of a learner, so the login in a notebook counts unless another learner claims it.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from k8slab.base import storage
from k8slab.classroom.grader.export.answer_table import ANSWERS, read_rows, write_rows
from k8slab.classroom.grader.export.answer_table import EDITED as EDITED
from k8slab.classroom.grader.lms.class_list import ClassList
from k8slab.classroom.grader.lms.roster import read_sheets
from k8slab.classroom.grader.model.plaintext import clean
from k8slab.classroom.grader.model.result import Result, named, who
from k8slab.classroom.grader.model.submission import Submission, same_id
from k8slab.course.lessons.learner_values import identity
from k8slab.errors import K8sLabError

FILE = "identities.csv"
#: The maximum number of learners that one warning lists.
LISTED = 10
_SETTLE = f"Settle it in {FILE}, then run `k8slab regrade`."


class Entry(NamedTuple):
    """A row of the file. ``accept`` is the instructor's answer."""

    student_id: str
    name: str
    login: str
    accept: str
    reason: str


class Identities:
    """The instructor's decisions in a grades folder, and the doubts that grading finds. Raises K8sLabError.

    ``given`` has the gradebook's decisions by learner and login, which replace those of the file.
    """

    def __init__(self, grades: Path, given: Mapping[str, Mapping[str, bool]] | None = None) -> None:
        self._given = [
            Entry(learner, "", login, "yes" if is_theirs else "no", "")
            for learner, logins in (given or {}).items()
            for login, is_theirs in logins.items()
        ]
        self._file = storage.WorkFile(grades / FILE)
        self._exists = self._file.read() is not None
        self._stored = rows_in(grades / FILE) if self._exists else []
        self._decided = [one for one in self._stored if one.accept]
        self._open: dict[tuple[str, str], Entry] = {}
        self._claims: dict[str, str] = {}
        self._accepted: dict[str, None] = {}
        self._nameless: dict[str, None] = {}
        self._warnings: list[str] = []

    def rename(self, ids: Mapping[str, str]) -> None:
        """Let the rows with an ID of another release count. ``ids`` has the current ID by `same_id` of that one."""
        self._decided = [
            one._replace(student_id=ids.get(same_id(one.student_id), one.student_id)) for one in self._decided
        ]

    def _in_force(self) -> list[Entry]:
        entries = (*self._decided, *self._given)
        return list({(same_id(one.student_id), identity(one.login)): one for one in entries}.values())

    def accepted(self) -> dict[str, list[str]]:
        """Return the logins that the instructor accepted, by ``same_id`` of the learner."""
        found = defaultdict(list)
        for one in self._in_force():
            if one.login and ANSWERS[one.accept.casefold()]:
                found[same_id(one.student_id)].append(one.login)
        return found

    def refused(self, graded: Sequence[tuple[Submission, Result]], learners: ClassList) -> list[Submission]:
        """Return the submissions whose login does not count, given results that were graded with any login."""
        # The members of a group share one file, whether a roster or the download names them.
        teams: dict[Path, set[str]] = defaultdict(set)
        for one, _ in graded:
            teams[one.path].add(same_id(one.student))
        # Both map a login to those who claim it: their names, and the IDs of their whole group.
        owners: dict[str, dict[str, set[str]]] = defaultdict(dict)
        typists: dict[str, dict[str, set[str]]] = defaultdict(dict)
        for learner in filter(learners.is_enrolled, learners.learners):
            for login in filter(None, (learner.name, *learner.logins)):
                owners[identity(login)][named(learner.name, learner.id)] = {same_id(learner.id)}
        foreign, refused = [], []
        for one, result in graded:
            team = teams[one.path] if one.name else {same_id(one.student)}
            for login in filter(None, (one.student, one.origin.name, *one.logins)):
                owners[identity(login)].setdefault(who(result), team)
            if not result.login or one.has_login(result.login):
                continue
            if self._is_rejected(one, result.login):
                refused.append(one)
            else:
                typists[identity(result.login)].setdefault(who(result), team)
                foreign.append((one, result, team))
        for one, result, team in foreign:
            login = identity(result.login)
            if others := [name for name, ids in (owners[login] or typists[login]).items() if not ids & team]:
                relation = "belongs to" if owners[login] else "was also entered by"
                self._claims[one.learner] = f"{relation} {_listed(others)}"
                refused.append(one)
            else:
                self._accepted[f"{result.login} for {who(result)}"] = None
                self._ask(result, result.login, "Accepted, because no other learner claims it.")
        return refused

    def note_refusal(self, before: Result, after: Result) -> None:
        """Report a refused login, given the results with that login's values and with the learner's own."""
        if claim := self._claims.get(after.learner):
            reason = (
                f"The notebook for {after.exercise} names {before.login!r}, which {claim}. It gets {after.score:g} of "
                f"{after.max_score:g} points with the learner's own values, and {before.score:g} with that login's."
            )
            after.doubt = reason if before.score > after.score else ""
            self._ask(after, before.login, reason)
            self._warnings.append(f"{who(after)}: {reason} {_SETTLE}")

    def note_nameless(self, results: Sequence[Result]) -> None:
        """Report the notebooks that name no login. A zero is doubtful, because the learner may have had one."""
        decided = {same_id(one.student_id) for one in self._in_force()}
        for result in results:
            if result.login != "" or same_id(result.student) in decided:
                continue
            if any(test["score"] for test in result.tests):
                self._nameless[who(result)] = None
                continue
            result.doubt = (
                f"The notebook for {result.exercise} names no login, and gets no points with the values of any login "
                "that is known for this learner."
            )
            self._ask(result, "", result.doubt)
            self._warnings.append(f"{who(result)}: {result.doubt} {_SETTLE}")

    def warnings(self, results: Sequence[Result]) -> list[str]:
        """Return a line for each doubt, and for each decision about an unknown learner."""
        lines = list(self._warnings)
        if self._accepted:
            lines.append(
                "These logins are not in the roster, and were accepted because no other learner claims them: "
                f"{_listed(list(self._accepted))}. You can confirm or reject them in {FILE}."
            )
        if self._nameless:
            lines.append(
                f"No login is in the notebooks of {_listed(list(self._nameless))}. "
                f"They were graded with the values that fit best. If a learner had another login, add it to {FILE}."
            )
        students = {same_id(one.student) for one in results}
        unused = [one.student_id for one in self._decided if same_id(one.student_id) not in students]
        return lines + [f"{FILE}: {student} has no result; copy the ID from grades.csv" for student in unused]

    def write(self) -> list[str]:
        """Write the decisions and the open questions, unless the file has exactly those already.

        A file that the instructor has edited since it was read stays as it is, and a warning is returned.
        """
        entries = [*self._open.values(), *(one for one in self._stored if one.accept)]
        if sorted(entries) == sorted(self._stored) and self._exists:
            return []
        return write_rows(self._file, Entry._fields, entries)

    def _ask(self, result: Result, login: str, reason: str) -> None:
        entry = Entry(result.student, result.origin.name, login, "", clean(reason))
        self._open.setdefault((result.student, identity(login)), entry)

    def _is_rejected(self, one: Submission, login: str) -> bool:
        # An accepted login is one of the submission's own, so any decision that is left is a rejection.
        return any(
            identity(entry.login) == identity(login) and one.has_id(entry.student_id) for entry in self._in_force()
        )


def _listed(names: list[str]) -> str:
    return ", ".join(names[:LISTED]) + (f" and {len(names) - LISTED} more" if names[LISTED:] else "")


def rows_in(path: Path) -> list[Entry]:
    """Return the rows of the file. Raises K8sLabError."""
    sheet, entries = read_sheets(path)[0], []
    for place, cells in read_rows(sheet, Entry._fields, optional=["name", "reason"]):
        entry = Entry(*cells)
        if sheet.is_doubtful and not (entry.student_id + entry.login).isascii():
            raise K8sLabError(sheet.encoding_problem())
        if entry.accept and not entry.student_id:
            raise K8sLabError(f"{place} has no student_id: copy it from grades.csv")
        if entry.student_id:
            entries.append(Entry(*map(clean, entry)))
    return entries
