"""What the commands print about marks."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from pathlib import Path

from msgspec.structs import replace

from k8slab.classroom.grader.export.feedback import sentence
from k8slab.classroom.grader.export.publication import Chosen
from k8slab.classroom.grader.model.paths import listed
from k8slab.classroom.grader.model.plaintext import clean
from k8slab.classroom.grader.model.result import UNDECIDED, Result, named, who
from k8slab.classroom.grader.model.warning import GradingWarning
from k8slab.classroom.grader.record import table_files
from k8slab.classroom.grader.record.database import Gradebook
from k8slab.classroom.grader.record.definitions import read_definitions
from k8slab.classroom.grader.record.earlier_batches import REPORT
from k8slab.classroom.grader.record.standings import UNGRADED, WHY_UNGRADED, Standings, read_learners
from k8slab.classroom.grader.run import broken_checks
from k8slab.classroom.grader.run.graded_batch import GradedBatch

_HOW_TO_ACCEPT = "To return a mark as it is, add --accept ID to `k8slab return`, or --include-doubtful for all."


def of_marks(results: list[Result], out: Path) -> Iterator[str]:
    """Yield a line for each result, and the problems of the checks."""
    problems = broken_checks.report(results)
    # A total stands for its exercises, unless one of them had a problem.
    results = [result for result in results if not result.part_of or result.verdict != "graded"]
    is_mixed = len({result.exercise for result in results}) > 1
    labels = [who(result) + (f"  {result.exercise}" if is_mixed else "") for result in results]
    width = max(map(len, labels))
    for label, result in zip(labels, results, strict=True):
        more = f"  {result.message}" if result.verdict != "graded" else "  (withheld)" if result.withheld else ""
        points = f"{'?' if result.verdict == UNDECIDED else result.points:>5} / {round(result.max_score, 2):g}"
        yield f"{label:{width}}  {points}  {result.verdict}{more}"
    yield from problems
    yield (f"wrote {out / 'grades.csv'}, {out / 'grades.json'}, {out / REPORT} and feedback for {len(results)}")


def notes(batch: GradedBatch, marks: list[Result], warnings: Sequence[GradingWarning], main: Path) -> Iterator[str]:
    """Yield the lines on a batch's ungraded files, warnings and learners without a mark."""
    yield from (f"not graded ({cause}): {listed(paths, 3)}" for cause, paths in batch.routine.items())
    yield from (f"warning: {one}" for one in warnings)
    if batch.missing:
        yield f"not submitted: {', '.join(named(name, student) for student, name in batch.missing.items())}"
    if undecided := dict.fromkeys(who(one) for one in marks if one.verdict == UNDECIDED):
        yield (
            f"needs a decision: {', '.join(undecided)}. {REPORT} says why. Decide in `k8slab gradebook {main}`. "
            f"To choose a path, you can also write yes in {main / table_files.PATHS}, and run `k8slab regrade`."
        )


def standings_of(book: Gradebook, exercises: Collection[str]) -> Chosen:
    """Return the standings in the assignments that have some exercises."""
    definitions = [one for one in read_definitions(book) if not set(exercises).isdisjoint(one.subjects)]
    found = [Standings(book, one, read_learners(book)) for one in definitions]
    return [(standings, standings.all()) for standings in found]


def attention_of(chosen: Chosen, main: Path) -> Iterator[str]:
    """Yield whose work gets no mark, and the list **Needs attention**. Learners with the same concern share a line."""
    learners = defaultdict(list)
    can_accept = False
    for standings, everyone in chosen:
        name, with_work = standings.assignment.name, {key.learner for key in standings.results}
        if left_out := sorted(with_work & (standings.withdrawn | standings.excused)):
            whom = ", ".join(named(standings.names[one], one) for one in left_out)
            yield clean(f"warning: withdrawn or excused from {name}, so graded but not returned: {whom}")
        for one in everyone:
            can_accept |= one.can_be_accepted
            for concern in one.concerns:
                text = str(replace(concern.warning, text=sentence(concern.warning.text)))
                text += "" if one.is_withheld else " The learner has this mark already."
                learners[name, text].append(named(one.name, one.learner))
            if one.state == UNGRADED:
                learners[name, f"{sentence(WHY_UNGRADED)} Grade again."].append(named(one.name, one.learner))
    if learners:
        yield f"warning: Needs attention. These marks are withheld. Settle them here or in `k8slab gradebook {main}`:"
    for (name, text), some in learners.items():
        yield clean(f"  {', '.join(dict.fromkeys(some))} in {name}: {text}")
    if can_accept:
        yield _HOW_TO_ACCEPT


def withheld_in(marks: Iterable[Result]) -> Iterator[str]:
    """Yield the list **Needs attention** for exported marks."""
    if withheld := [one for one in marks if one.withheld and not one.part_of]:
        yield "warning: Needs attention. These marks are withheld:"
        yield from (clean(f"  {who(one)} in {one.exercise}: {sentence(one.withheld or '')}") for one in withheld)
        yield _HOW_TO_ACCEPT
