"""``k8slab leftovers``: list and settle manual points without a check, and work without a download."""

from __future__ import annotations

from collections.abc import Collection
from pathlib import Path
from typing import NamedTuple

from k8slab.classroom.grader.model.plaintext import clean
from k8slab.classroom.grader.record import earlier_batches, kept_work, leftover_actions
from k8slab.classroom.grader.record.database import Gradebook, has_gradebook, local_author, open_gradebook
from k8slab.classroom.grader.record.definitions import find_definition, read_definitions
from k8slab.classroom.grader.record.importing import follow_folder
from k8slab.classroom.grader.record.leftover_actions import Target
from k8slab.classroom.grader.record.leftovers import Leftover
from k8slab.classroom.grader.record.standings import Standing, Standings, read_learners
from k8slab.errors import K8sLabError


class Options(NamedTuple):
    """The command's options, as typed. The first three select, and each of the others is an action."""

    assignment: str = ""
    learner: Collection[str] = ()
    check: str = ""
    move_to: str = ""
    discard: bool = False
    remove_work: bool = False


def leftovers(grades: Path, options: Options) -> list[str]:
    """Carry out the action, if there is one, and return the lines to print. Raises K8sLabError."""
    folder = earlier_batches.main_folder(grades)
    if not (has_gradebook(folder) or earlier_batches.batches(folder)):
        raise K8sLabError(f"{grades} has no gradebook: give the folder of `k8slab gradebook` or `k8slab grade --out`")
    if (options.move_to or options.discard) and not options.check:
        raise K8sLabError("name the check whose points are left over with --check")
    if options.remove_work and not options.learner:
        raise K8sLabError("name each learner whose work is to be removed with --learner")
    with open_gradebook(folder) as book:
        follow_folder(book)
        lines = []
        if options.remove_work:
            lines.append(_remove_work(book, options))
        elif options.move_to or options.discard:
            lines.append(_settle(book, options))
        if lines:
            book.write_marker()
        listed = [line for standings in _assignments(book, options) for line in _listed(standings, options)]
    return list(map(clean, [*lines, *(listed or ["Nothing is left over."])]))


def _assignments(book: Gradebook, options: Options) -> list[Standings]:
    definitions = [find_definition(book, options.assignment)] if options.assignment else read_definitions(book)
    return [Standings(book, one, read_learners(book)) for one in definitions]


def _selected(standings: Standings, options: Options) -> list[tuple[Standing, Leftover]]:
    everyone = [one for one in standings.all(with_withdrawn=True) if _is_selected(one.learner, options)]
    pairs = [(one, leftover) for one in everyone for leftover in one.leftovers]
    return [(one, leftover) for one, leftover in pairs if options.check in ("", leftover.row.check, leftover.title)]


def _is_selected(learner: str, options: Options) -> bool:
    return not options.learner or learner in options.learner


def _listed(standings: Standings, options: Options) -> list[str]:
    name, lines = standings.assignment.name, []
    for one, leftover in _selected(standings, options):
        lines.append(f'{name}  {one.learner}  {leftover.row.check}  {leftover.content} for "{leftover.title}"')
    for key, stored in standings.results.items() if not options.check else ():
        if stored.is_kept and _is_selected(key.learner, options):
            lines.append(f"{name}  {key.learner}  work on {key.subject} from an earlier download, which still counts")
    return lines


def _settle(book: Gradebook, options: Options) -> str:
    chosen = [(each, *pair) for each in _assignments(book, options) for pair in _selected(each, options)]
    if not chosen:
        raise K8sLabError(f"nothing is left over from the check {options.check!r}: run the command without options")
    _require_one_assignment({standings.assignment.name for standings, _, _ in chosen})
    learners = sorted({one.learner for _, one, _ in chosen})
    whom = learners[0] if len(learners) == 1 else f"{len(learners)} learners"
    what = f"what was left over from {options.check} for {whom} in {chosen[0][0].assignment.title}"
    summary = f"Moved {what} to {options.move_to}" if options.move_to else f"Discarded {what}"
    with book.change(local_author(), summary):
        for standings, one, leftover in chosen:
            if options.move_to:
                target = _target(standings, one, leftover, options.move_to)
                leftover_actions.move(book, standings, one, leftover, target, is_seen=bool(options.learner))
            else:
                leftover_actions.discard(book, standings, one, leftover)
    return f"{summary}."


def _require_one_assignment(names: Collection[str]) -> None:
    if len(names) > 1:
        raise K8sLabError(
            f"that applies to several assignments: choose one of {', '.join(sorted(names))} with --assignment"
        )


def _target(standings: Standings, one: Standing, leftover: Leftover, name: str) -> Target:
    """Return the check with a key or a title, preferably in the leftover's exercise, or else the exercise."""
    targets = leftover_actions.targets_of(standings, one)
    found = [each for each in targets if name in ((each.check, each.title) if each.check else (each.exercise,))]
    if not found:
        names = ", ".join(each.check or each.exercise for each in targets)
        raise K8sLabError(f"the result of {one.learner} has no check {name!r}: choose one of {names}")
    return min(found, key=lambda each: (not each.check, each.exercise != leftover.row.assignment))


def _remove_work(book: Gradebook, options: Options) -> str:
    assignments = {
        key: standings.assignment.name
        for standings in _assignments(book, options)
        for key, stored in standings.results.items()
        if stored.is_kept and key.learner in options.learner
    }
    if unknown := set(options.learner) - {key.learner for key in assignments}:
        raise K8sLabError(f"{min(unknown)} has no work from an earlier download: run the command without options")
    _require_one_assignment(set(assignments.values()))
    summary = f"Removed the earlier work of {', '.join(options.learner)} in {min(assignments.values())}"
    with book.change(local_author(), summary):
        kept_work.remove_work(book, assignments)
    return f"{summary}."
