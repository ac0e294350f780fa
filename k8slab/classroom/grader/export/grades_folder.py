"""The instructor's view of a batch: the tables, the class report, the warnings and the printed summary."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

from k8slab.base import storage
from k8slab.classroom.grader.export import overview
from k8slab.classroom.grader.intake import batch_options as orders
from k8slab.classroom.grader.intake import decisions
from k8slab.classroom.grader.intake.batch_options import Order
from k8slab.classroom.grader.intake.class_intake import Intake, Records
from k8slab.classroom.grader.intake.conversion import takes_files
from k8slab.classroom.grader.intake.file_names import is_yaml
from k8slab.classroom.grader.intake.identities import EDITED
from k8slab.classroom.grader.model.late_penalty import unknown_times
from k8slab.classroom.grader.model.plaintext import clean_all
from k8slab.classroom.grader.model.result import (
    UNDECIDED,
    WRONG_EXERCISE,
    Result,
    best,
    keep_edited_table,
    named,
    who,
    write_all,
)
from k8slab.classroom.grader.record import batch_marks as batch_results
from k8slab.classroom.grader.record import earlier_batches, manual_points
from k8slab.classroom.grader.record.assignment_total import incomplete
from k8slab.classroom.grader.repository.report import listed
from k8slab.classroom.grader.run import activity, file_list, version_skew
from k8slab.classroom.grader.run.broken_checks import report
from k8slab.classroom.grader.run.grade import Settings
from k8slab.course.project import files as project
from k8slab.course.structure.release import ReleaseError, read_exercise, release_notebook


class Graded(NamedTuple):
    """The results of a batch, sorted by learner, and notes for the instructor."""

    results: list[Result]
    notes: list[str]


def write_reports(order: Order, taken: Intake, graded: list[Result], records: Records, settings: Settings) -> Graded:
    """Complete the results of a batch, given one for each submission, and write its tables and its class report."""
    out, staged, by_hand = settings.out, settings.pages, settings.by_hand
    main = earlier_batches.main_folder(settings.home or out)
    uses = list(file_list.uses(taken.hand_ins, graded))
    file_list.write_uses(uses, staged / "handed-in.csv", taken.missing)
    warnings = [*_on_zeros(taken, graded, settings), *taken.warnings, *file_list.warnings(uses)]

    results = best(graded) if order.best_attempt else list(graded)
    records.identities.note_nameless(results)
    results += batch_results.only_by_hand(results, taken.missing, settings, warnings)
    exercises = {one.exercise for one in results} & settings.rubrics.keys()
    results += batch_results.assignment_totals(results, taken.submissions, settings)
    write_all(results, staged)
    orders.save(order, out, staged)

    warnings += [*records.identities.warnings(results), *records.decisions.warnings(exercises, settings.rubrics)]
    warnings += [*incomplete(results), *activity.warnings(results), *by_hand.warnings()]
    warnings += version_skew.warnings(results)
    warnings += unknown_times([one for one in results if settings.deadline(one.exercise)])
    if not settings.home:
        warnings += [*records.identities.write(), *records.decisions.write(results)]
    warnings += keep_edited_table(results, out)
    if not by_hand.is_current(main):
        warnings.append(EDITED.format(file=manual_points.FILE))
    warnings = clean_all(warnings)

    missing = clean_all([named(name, student) for student, name in taken.missing.items()])
    titles = {name: rubric.title for name, rubric in settings.rubrics.items()}
    titles |= {one.name: one.title for one in settings.assignments.values() if one.has_total}
    handouts = handouts_of(settings.exercises, exercises)
    page = overview.page(results, out, titles, missing, warnings, handouts, file_list.by_cause(uses))
    storage.write(staged / overview.FILE, page, sync=False)

    routine = file_list.by_cause(use for use in uses if not use.may_be_work)
    notes = [f"not graded ({cause}): {listed(paths, 3)}" for cause, paths in routine.items()]
    notes += [f"warning: {line}" for line in warnings]
    if missing:
        notes.append(f"not submitted: {', '.join(missing)}")
    if undecided := dict.fromkeys(who(one) for one in results if one.verdict == UNDECIDED):
        notes.append(
            f"needs a decision: {', '.join(undecided)}. {overview.FILE} says why. Decide in `k8slab gradebook {main}`. "
            f"To choose a path, you can also write yes in {main / decisions.FILE}, and run `k8slab regrade`."
        )
    return Graded(results, notes)


def _on_zeros(taken: Intake, graded: list[Result], settings: Settings) -> Iterator[str]:
    """Yield warnings about lost points that the instructor may not intend."""
    for one, result in zip(taken.hand_ins, graded, strict=True):
        has_both = one.notebook and not result.files and any(is_yaml(file.name) for file in one.files)
        if not result.score and result.verdict == WRONG_EXERCISE:
            yield f"{who(result)} gets no points: {result.message}"
        elif not result.score and has_both and takes_files(settings.rubrics.get(result.exercise)):
            yield (
                f"{who(result)} gets no points for {result.submission}. To grade the YAML files beside it instead, "
                f"add their path to {decisions.FILE}."
            )
    losing = (one for one in graded if one.files and one.score < one.max_score)
    if names := [who(one) for one in losing if re.search(r'namespaces "[^"]*" not found', " ".join(one.flags))]:
        yield (
            f"The files of {', '.join(names)} use a namespace that they do not define. If learners may create it by "
            'hand, set `supply = ["namespaces"]` for the exercise in course.toml, and regrade.'
        )


def handouts_of(exercises: Path, names: Iterable[str]) -> dict[str, dict[str, Any]]:
    """Return the released notebook of each exercise that has one."""
    found = {}
    for name in names:
        with suppress(ReleaseError):
            found[name] = release_notebook(read_exercise(exercises / name))
            starter = project.reference(project.MILESTONES.index(name)) if name in project.MILESTONES else {}
            found[name]["cells"] += [{"cell_type": "code", "source": text} for text in starter.values()]
    return found


def print_summary(results: list[Result], out: Path) -> None:
    """Print a line for each result, and the problems of the checks."""
    problems = report(results)
    # A total stands for its exercises, unless one of them had a problem.
    results = [result for result in results if not result.part_of or result.verdict != "graded"]
    is_mixed = len({result.exercise for result in results}) > 1
    labels = [who(result) + (f"  {result.exercise}" if is_mixed else "") for result in results]
    width = max(map(len, labels))
    for label, result in zip(labels, results, strict=True):
        more = f"  {result.message}" if result.verdict != "graded" else "  (login in doubt)" if result.doubt else ""
        points = f"{'?' if result.verdict == UNDECIDED else result.points:>5} / {round(result.max_score, 2):g}"
        print(f"{label:{width}}  {points}  {result.verdict}{more}")
    for line in problems:
        print(line)
    print(f"wrote {out / 'grades.csv'}, {out / 'grades.json'}, {out / overview.FILE} and feedback for {len(results)}")
