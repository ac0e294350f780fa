"""The actions on what a change has left over: manual points without a check, and work without a download."""

from __future__ import annotations

from collections.abc import Iterable

from k8slab.classroom.gradebook.web import Request, Response
from k8slab.classroom.grader.record import kept_work, leftover_actions
from k8slab.classroom.grader.record.leftovers import Leftover
from k8slab.classroom.grader.record.standings import Standing
from k8slab.errors import K8sLabError


def with_same_check(everyone: Iterable[Standing], leftover: Leftover) -> list[tuple[Standing, Leftover]]:
    """Return each learner's leftovers of the check that this one is for."""
    same = leftover.row.assignment, leftover.row.check
    return [(one, each) for one in everyone for each in one.leftovers if (each.row.assignment, each.row.check) == same]


def settle(request: Request) -> Response:
    """Move or discard a learner's leftover, or the whole class's leftovers of the same check."""
    standings, learner = request.standings, request.known_learner(request.text("learner"))
    shown = standings.of(learner)
    leftover = next((one for one in shown.leftovers if one.id == request.text("leftover")), None)
    if leftover is None:
        raise K8sLabError("these points have changed since you opened the page: look at them again")
    chosen = [(shown, leftover)]
    if request.text("everyone"):
        chosen = with_same_check(standings.all(with_withdrawn=True), leftover)
    target = None
    if not request.text("discard"):
        targets = {f"{one.exercise}/{one.check}": one for one in leftover_actions.targets_of(standings, shown)}
        if (target := targets.get(request.text("target"))) is None:
            raise K8sLabError("choose the check to which these points and the comment move")
    whom = learner if len(chosen) == 1 else f"{len(chosen)} learners"
    what = f'what was left over from "{leftover.title}" for {whom} in {standings.assignment.title}'
    with request.change(f'Moved {what} to "{target.title}"' if target else f"Discarded {what}"):
        for one, each in chosen:
            if target:
                leftover_actions.move(request.book, standings, one, each, target, is_seen=one.learner == learner)
            else:
                leftover_actions.discard(request.book, standings, one, each)
    return request.redirect("marking", name=standings.assignment.name, learner=learner)


def remove_work(request: Request) -> Response:
    """Remove the kept work of the learners whom the form names."""
    standings = request.standings
    learners = set(request.texts("listed") if request.texts("all") else request.texts("whom"))
    keys = [key for key, one in standings.results.items() if one.is_kept and key.learner in learners]
    if not keys or {key.learner for key in keys} != learners:
        raise K8sLabError("this work has changed since you opened the page: look at it again")
    whom = keys[0].learner if len(learners) == 1 else f"{len(learners)} learners"
    with request.change(f"Removed the earlier work of {whom} in {standings.assignment.title}"):
        kept_work.remove_work(request.book, keys)
    return request.redirect("assignment", name=standings.assignment.name)
