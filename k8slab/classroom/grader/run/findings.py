"""What the jailed processes found in a repository, as parts of its result."""

from __future__ import annotations

import posixpath
from collections.abc import Sequence

import msgspec

from k8slab.classroom.grader.model.paths import listed
from k8slab.classroom.grader.model.result import UNDECIDED, Alternative, Result
from k8slab.classroom.grader.model.submission import NeedsDecision, Unreadable
from k8slab.classroom.grader.repository.places import rejection_notes, with_places
from k8slab.classroom.grader.repository.report import VARIABLE, Applied, Report
from k8slab.classroom.grader.run.ranking import Ranking
from k8slab.classroom.grader.workers.run_cache import Player
from k8slab.classroom.grader.workers.session import Found, Session
from k8slab.errors import K8sLabError


class Refused(Unreadable):
    """A repository has nothing to grade. ``alternatives`` are its Markdown files with objects, which can be chosen."""

    alternatives: Sequence[Alternative] = ()
    notes: Sequence[str] = ()


def _refused(report: Report, ranking: Ranking) -> Refused:
    error = Refused(report.refusal)
    if files := report.markdown:
        error.alternatives = ranking.of([[name] for name in files] + [files] * (len(files) > 1))
        error.notes = [f"Manifests in {listed(files)} are not graded unless they are chosen as the path to grade."]
    return error


def report_of(found: Found, session: Session | Player) -> Report:
    """Return what the worker found in a submission's files. Raises K8sLabError if there is nothing to grade."""
    if session.verdict != "graded":
        raise NeedsDecision("reading the files needs more time or memory than the grader allows: name a smaller path")
    if VARIABLE not in found.answers:
        raise K8sLabError(f"the grader failed on the files: {' '.join([*session.errors, *found.problems.values()])}")
    report = msgspec.convert(found.answers[VARIABLE], Report)
    if report.refusal and not (report.question or report.markdown):
        raise Unreadable(report.refusal)
    return report


def add_to(result: Result, report: Report, ranking: Ranking) -> None:
    """Add the files, places and notes to a repository's result, or turn it into one that needs a decision.

    Raises Unreadable if its files have a mistake, and no other part of it can be the answer.
    """
    if report.refusal and not report.question:
        raise _refused(report, ranking)
    question, alternatives = (
        (report.question, ranking.of(report.alternatives)) if report.question else ranking.doubt(report, result)
    )
    if report.refusal and all(one.checks and not one.passed for one in alternatives):
        raise _refused(report, ranking)
    if question:
        result.verdict, result.message, result.alternatives = UNDECIDED, question, alternatives
        result.score, result.tests, result.login = 0.0, [], None
        result.max_score = sum(check.points for check in ranking.rubric.checks())
        return
    logs: list[Applied] = [test.pop("applied") for test in result.tests if "applied" in test]
    result.files, result.submission = report.files, posixpath.commonpath(report.files) or "."
    result.tests = [with_places(test, report.places) for test in result.tests]
    result.flags += rejection_notes((one for log in logs for one in log.rejected), report.places)
    result.flags += report.notes
    result.supplied = list(dict.fromkeys(line for log in logs for line in log.supplied))
