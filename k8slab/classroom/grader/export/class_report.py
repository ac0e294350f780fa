"""The class report on an assignment of the gradebook."""

from __future__ import annotations

from collections.abc import Callable

import msgspec

from k8slab.classroom.grader.export import overview
from k8slab.classroom.grader.model.result import Result, named
from k8slab.classroom.grader.model.warning import GradingWarning
from k8slab.classroom.grader.record.database import Gradebook
from k8slab.classroom.grader.record.manual_points import ByHand
from k8slab.classroom.grader.record.marks import mark_of, total_mark
from k8slab.classroom.grader.record.question_sets import missed_ideas
from k8slab.classroom.grader.record.run_warnings import warnings_of
from k8slab.classroom.grader.record.standings import Standings
from k8slab.classroom.grader.run.graded_batch import ReportData


def class_report(book: Gradebook, standings: Standings, worded: Callable[[GradingWarning], str], advice: str) -> str:
    """Return the report on the results that count, without criteria and manual points.

    ``worded`` adds the advice to a warning, and ``advice`` is as in `overview.page`.
    """
    rules, everyone, nothing = standings.rules, standings.all(), ByHand([])
    marks: list[Result] = []
    missing = []
    for one in everyone:
        stored = [part.stored for part in one.parts if part.stored]
        parts = {each.result.exercise: mark_of(each, rules, nothing, has_criteria=False) for each in stored}
        for mark in parts.values():
            # Results from different batches can have the same file name.
            mark.learner = f"{one.learner} {mark.exercise}"
        marks += parts.values()
        if not parts:
            missing.append(named(one.name, one.learner))
        elif standings.assignment.has_total:
            marks.append(total_mark(parts, rules, nothing))
    data = ReportData()
    for digest in dict.fromkeys(run.report_data for run in standings.runs.values() if run.report_data):
        found = msgspec.json.decode(book.file(digest), type=ReportData)
        for name, pairs in found.similar.items():
            data.similar.setdefault(name, []).extend(pairs)
        for cause, paths in found.ungraded.items():
            data.ungraded.setdefault(cause, []).extend(paths)
    warnings = list(map(worded, warnings_of(standings, everyone)))
    ideas = missed_ideas(book, standings.outlines, (one.learner for one in everyone))
    return overview.page(marks, rules.titles, data, missing, warnings, advice, ideas)
