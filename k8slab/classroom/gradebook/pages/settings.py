"""The form that creates or changes an assignment: its exercises, its deadline and its late rule."""

from __future__ import annotations

import itertools
from contextlib import suppress
from datetime import datetime
from functools import cache
from zoneinfo import available_timezones

from k8slab.classroom.gradebook.web import Request, Response
from k8slab.classroom.grader.intake.assignment_rules import Assignment
from k8slab.classroom.grader.model.late_penalty import Rule
from k8slab.classroom.grader.model.submission import safe_name
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Key
from k8slab.classroom.grader.record.definitions import read_definitions, replace_definition
from k8slab.classroom.grader.record.manual_points import read_points
from k8slab.classroom.grader.record.values import Definition
from k8slab.errors import K8sLabError


@cache
def time_zones() -> list[str]:
    """Return the names of all time zones."""
    return sorted(available_timezones())


def show(request: Request) -> Response:
    """Show the form, with the assignment's values if the URL names one."""
    old = request.standings.assignment._replace(late=request.standings.late) if request.text("name") else None
    weights = old.weights if old else {}
    others = _others(request)
    zones = [one.late.zone for one in others.values() if one.late and one.late.zone]
    return request.show(
        "settings",
        old=old,
        chosen=request.texts("exercise") if request.error else list(weights),
        weights=weights,
        titles={name: name for name in weights} | request.site.course.titles,
        others=others,
        zone=old.late.zone if old and old.late else "".join(zones[-1:]),
        zones=time_zones(),
    )


def _others(request: Request) -> dict[str, Assignment]:
    """Return the other assignments by exercise."""
    others = (one.assignment for one in read_definitions(request.book, ()))
    return {name: one for one in others if one.name != request.text("name") for name in one.weights}


def save(request: Request) -> Response:
    """Store the assignment."""
    old = _editable(request) if request.text("name") else None
    weights, titles = _weights(request, old), request.site.course.titles
    title = request.text("title") or ", ".join(titles.get(name, name) for name in weights)
    with request.change(f"{'Changed' if old else 'Created'} the assignment {title}"):
        others = _others(request)
        if taken := [name for name in weights if name in others]:
            raise K8sLabError(f"{taken[0]} is already in {others[taken[0]].title}: an exercise has one assignment")
        name = _name(request, title, weights, old)
        assignment = Assignment(name, title, weights, _rule(request), groups=bool(request.text("groups")))
        definition = Definition(assignment, values.PAGE)
        replace_definition(request.book, request.standings.definition if old else definition, definition)
    return request.redirect("assignment", name=name)


def delete(request: Request) -> Response:
    """Remove an assignment that has no work yet."""
    old, standings = _editable(request), request.standings
    has_points = standings.results or standings.marks or (standings.quiz and standings.quiz.learners)
    if has_points or any(one.published for one in standings.all(with_withdrawn=True)):
        raise K8sLabError("this assignment has marks, so it cannot be deleted. You can change its exercises instead")
    with request.change(f"Deleted the assignment {old.title}"):
        request.book.put(values.ASSIGNMENT, Key(old.name), None)
        request.book.put(values.QUIZ, Key(old.name), None)
        for kind in (values.UPLOAD, values.EXTENSION, values.GROUP, values.EXCUSED, values.WEIGHT, values.COLUMN):
            request.book.remove(kind, standings.definition.subjects)
    return request.redirect("")


def _editable(request: Request) -> Assignment:
    if request.standings.definition.source == values.COURSE:
        raise K8sLabError("course.toml defines this assignment: change it there")
    return request.standings.assignment


def _weights(request: Request, old: Assignment | None) -> dict[str, float | None]:
    weights = {name: read_points(request.text(f"weight-{name}"), name) for name in request.texts("exercise")}
    if not weights:
        raise K8sLabError("choose at least one exercise")
    for name, weight in weights.items():
        if name not in request.site.course.titles and not (old and name in old.weights):
            raise K8sLabError(f"the course has no exercise {name!r}: choose another one")
        if weight is not None and weight <= 0:
            raise K8sLabError(f"the points of {name} must be above zero: leave them empty to use the exercise's own")
    return weights


def _name(request: Request, title: str, weights: dict[str, float | None], old: Assignment | None) -> str:
    """Return the assignment's name. One exercise with its own points needs no total, and so no name of its own."""
    if old and old.has_total:
        return old.name
    if list(weights.values()) == [None]:
        return next(iter(weights))
    used = {*request.site.course.titles, *(name for one in read_definitions(request.book) for name in one.subjects)}
    stem = safe_name(title.lower()).replace("_", "-")[:20].strip("-.") or "assignment"
    names = itertools.chain([stem], (f"{stem}-{number}" for number in itertools.count(2)))
    return next(name for name in names if name not in used)


def read_time(text: str) -> datetime:
    """Return the value of a field for a date and time. Raises K8sLabError."""
    with suppress(ValueError):
        if 2000 <= (moment := datetime.fromisoformat(text)).year < 2200 and not moment.tzinfo:
            return moment
    raise K8sLabError(f"{text!r} is not a date and time such as 2026-03-10 23:59")


def read_zone(text: str) -> str:
    """Return the value of a field for a time zone, which is "" for the server's. Raises K8sLabError."""
    if text and text not in time_zones():
        raise K8sLabError(f"there is no time zone {text!r}: choose one from the list, such as Europe/Berlin")
    return text


def _rule(request: Request) -> Rule | None:
    kind = request.text("late")
    if not request.text("due"):
        if kind in ("daily", "hard"):
            raise K8sLabError("a late rule needs a deadline: set one, or let late work keep its points")
        return None
    zone, due = read_zone(request.text("zone")), read_time(request.text("due"))
    if kind != "daily":
        return Rule(due, float(kind == "hard"), 1.0, zone)
    share = read_points(request.text("share"), "the late rule") or 0
    most = read_points(request.text("most") or "100", "the late rule") or 0
    if not (0 < share <= 100 and 0 < most <= 100):
        raise K8sLabError("the percentages of the late rule must be above 0, and at most 100")
    return Rule(due, share / 100, most / 100, zone)
