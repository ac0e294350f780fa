"""Doubts about whose values a notebook was solved with.

A roster rarely has every login of a learner, so a notebook is graded with its login unless another learner claims it.
The mark then waits until a person confirms that login.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from pathlib import Path

from k8slab.classroom.grader.intake.identities import Identities, LoginRow
from k8slab.classroom.grader.lms.class_list import ClassList
from k8slab.classroom.grader.model.plaintext import clean
from k8slab.classroom.grader.model.result import Result, named, who
from k8slab.classroom.grader.model.submission import Submission, same_id
from k8slab.classroom.grader.model.warning import Cause, GradingWarning, about
from k8slab.course.exercises.learner_values import identity

#: The maximum number of learners that one warning lists.
LISTED = 10


class LoginDoubts:
    """The doubts in a batch. ``questions`` has those that the instructor can answer, by learner and login."""

    def __init__(self, identities: Identities) -> None:
        self._rows, self._decisions = identities.rows, identities.in_force()
        self.questions: dict[tuple[str, str], LoginRow] = {}
        self.scores_with_login: dict[str, dict[str, float]] = {}
        """The checks' scores with each refused login, by ``learner``."""
        self.unlisted: set[str] = set()
        """The ``learner`` of each result that was graded with a login that nobody else claims, and no list has."""
        self._claims: dict[str, str] = {}
        # The learners' IDs, by the text that lists them.
        self._nameless: dict[str, str] = {}
        self._warnings: list[GradingWarning] = []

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
            login = identity(result.login or "")
            if others := [name for name, ids in (owners[login] or typists[login]).items() if not ids & team]:
                relation = "belongs to" if owners[login] else "was also entered by"
                self._claims[one.learner] = f"{relation} {_listed(others)}"
                refused.append(one)
            else:
                self.unlisted.add(one.learner)
                self._ask(result, result.login or "", "No list has this login, and no other learner claims it.")
        return refused

    def note_refusal(self, before: Result, after: Result) -> None:
        """Report a refused login, given the results with that login's values and with the learner's own."""
        if claim := self._claims.get(after.learner):
            reason = (
                f"The notebook for {after.exercise} names {before.login!r}, which {claim}. It gets {after.score:g} of "
                f"{after.max_score:g} points with the learner's own values, and {before.score:g} with that login's."
            )
            after.doubt = reason if before.score > after.score else ""
            self.scores_with_login[after.learner] = {test["name"]: test["score"] for test in before.tests}
            self._ask(after, before.login or "", reason)
            self._warn(after, reason)

    def note_nameless(self, results: Sequence[Result]) -> None:
        """Report the notebooks that name no login. A zero is doubtful, because the learner may have had one."""
        decided = {same_id(one.student_id) for one in self._decisions}
        for result in results:
            if result.login != "" or same_id(result.student) in decided:
                continue
            if any(test["score"] for test in result.tests):
                self._nameless[who(result)] = result.student
                continue
            result.doubt = (
                f"The notebook for {result.exercise} names no login, and gets no points with the values of any login "
                "that is known for this learner."
            )
            self._ask(result, "", result.doubt)
            self._warn(result, result.doubt)

    def warnings(self, results: Sequence[Result]) -> Iterator[GradingWarning]:
        """Yield a warning for each doubt, and for each row about an unknown learner."""
        yield from self._warnings
        if self._nameless:
            text = (
                f"No login is in the notebooks of {_listed(list(self._nameless))}. "
                "They were graded with the values that fit best."
            )
            yield GradingWarning(Cause.NO_LOGIN, text, tuple(self._nameless.values()))
        students = {same_id(one.student) for one in results}
        for student in (one.student_id for one in self._rows if same_id(one.student_id) not in students):
            text = f"identities.csv: {student} has no result"
            yield GradingWarning(Cause.UNKNOWN_LEARNER, text, (student,), "identities.csv")

    def _ask(self, result: Result, login: str, reason: str) -> None:
        row = LoginRow(result.student, result.origin.name, login, "", clean(reason))
        self.questions.setdefault((result.student, identity(login)), row)

    def _warn(self, result: Result, reason: str) -> None:
        self._warnings.append(about(result, Cause.LOGIN_DOUBT, f"{who(result)}: {reason}"))

    def _is_rejected(self, one: Submission, login: str) -> bool:
        # An accepted login is one of the submission's own, so any decision that is left is a rejection.
        return any(identity(row.login) == identity(login) and one.has_id(row.student_id) for row in self._decisions)


def _listed(names: list[str]) -> str:
    return ", ".join(names[:LISTED]) + (f" and {len(names) - LISTED} more" if names[LISTED:] else "")
