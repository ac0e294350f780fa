"""Marking one learner: their work beside each check, with decisions, points and comments."""

from __future__ import annotations

import itertools
import re
from collections.abc import Iterator
from functools import partial
from typing import Any, NamedTuple

from k8slab.classroom.gradebook import path_form, rendering
from k8slab.classroom.gradebook.pages import leftovers, oral_check
from k8slab.classroom.gradebook.rendering import points
from k8slab.classroom.gradebook.web import Request, Response, url
from k8slab.classroom.grader.export import replays
from k8slab.classroom.grader.export.feedback import HEADINGS, with_replay_links
from k8slab.classroom.grader.export.publication import details_of, feedback_of
from k8slab.classroom.grader.export.scaling import scaled
from k8slab.classroom.grader.export.term_table import cell_of
from k8slab.classroom.grader.model.paths import PLUS
from k8slab.classroom.grader.model.quiz import ORAL
from k8slab.classroom.grader.model.replay_recording import safe_picture
from k8slab.classroom.grader.model.warning import Cause
from k8slab.classroom.grader.record import standings as states
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Key
from k8slab.classroom.grader.record.leftover_actions import targets_of
from k8slab.classroom.grader.record.manual_points import read_points
from k8slab.classroom.grader.record.standings import Part, Standing, Standings, submission_of
from k8slab.classroom.grader.record.values import ManualPoints, QuestionSet
from k8slab.errors import K8sLabError


class Field(NamedTuple):
    """What can be marked: a check or a criterion (``test``), or a total. A total takes an adjustment."""

    key: Key
    title: str
    maximum: float
    mark: ManualPoints
    test: dict[str, Any] | None = None

    @property
    def name(self) -> str:
        """The end of the names of its inputs."""
        return f"{self.key.subject}/{self.key.item}"

    @property
    def texts(self) -> tuple[str, str]:
        """The stored points and comment, as the form shows them."""
        return points(self.mark.points), self.mark.comment


def fields_of(standings: Standings, one: Standing) -> Iterator[Field]:
    """Yield the fields of each exercise, and then that of the assignment's total."""
    marks = standings.marks.get(one.learner, {})

    def field(subject: str, item: str, title: str, maximum: float, test: dict[str, Any] | None = None) -> Field:
        key = Key(subject, one.learner, item)
        return Field(key, title, maximum, marks.get(key) or ManualPoints(), test)

    # Points for work that the checks have not seen would later add to theirs.
    if not marks and any(part.needs_grading and not part.stored for part in one.parts):
        return
    for part in one.parts:
        outline, tests = standings.outlines[part.exercise], list(part.stored.result.tests if part.stored else ())
        # The criteria come first, because they wait for the marker.
        tests[:0] = [item.without_points() | {"is_criterion": True} for item in outline.criteria if tests]
        yield from (field(part.exercise, test["name"], test["title"], test["max_score"], test) for test in tests)
        # A mark stays when its check has gone, so it needs a field in which it can be cleared.
        others = {key.item for key in marks if key.subject == part.exercise} - {"", *(test["name"] for test in tests)}
        titles = {leftover.row.check: leftover.title for leftover in one.leftovers}
        yield from (field(part.exercise, name, titles.get(name, name), outline.points) for name in sorted(others))
        if outline.points:
            yield field(part.exercise, "", outline.title, outline.points)
    if standings.assignment.has_total and all(outline.points for outline in standings.outlines.values()):
        yield field(standings.assignment.name, "", standings.assignment.title, standings.maximum)


def show(request: Request) -> Response:
    """Show the learner whom the URL names, or else the first one who needs attention."""
    standings, book = request.standings, request.book
    everyone = standings.all(with_withdrawn=request.text("learner") in standings.withdrawn)
    if not request.text("learner") and everyone:
        first = min(everyone, key=lambda one: (one.state != states.WAITING, one.result is None))
        return request.redirect("marking", name=standings.assignment.name, learner=first.learner)
    at = [one.learner for one in everyone].index(request.known_learner(request.text("learner")))
    one, later = everyone[at], [*everyone[at + 1 :], *everyone[:at]]
    details = {part.exercise: details_of(book, part) for part in one.parts}
    return request.show(
        "marking",
        one=one,
        cell=cell_of(one),
        position=f"{at + 1} of {len(everyone)}",
        previous=everyone[at - 1] if at else None,
        next=everyone[at + 1] if everyone[at + 1 :] else None,
        undecided=next((other for other in later if other.state == states.WAITING), None),
        fields=list(fields_of(standings, one)),
        edited=lambda field: edited(request, field.name) if request.error else None,
        details=details,
        targets=targets_of(standings, one),
        sharing=lambda leftover: len(leftovers.with_same_check(everyone, leftover)),
        choices=path_form.choices(standings, one, details),
        picture=lambda digest: picture_page(request, digest),
        submission_of=submission_of,
        notes_on=lambda part: scaled(part.result, standings.rules).flags,
        matched_by_name=_matched_by_name(one),
        why_ungraded=states.WHY_UNGRADED,
        headings=HEADINGS,
        plus=PLUS,
        asked_of=partial(oral_check.asked_of, request, one),
        oral_score=oral_check.score,
        changes=book.history(8, about=[Key(subject, one.learner) for subject in standings.definition.subjects]),
    )


def _matched_by_name(one: Standing) -> list[str]:
    """Return the IDs under which work came that is in doubt because only its name has matched."""
    is_in_doubt = any(concern.warning.kind == Cause.MATCHED_BY_NAME for concern in one.concerns)
    results = (part.stored for part in one.parts if part.stored and is_in_doubt)
    return sorted({stored.own_id for stored in results if stored.matched_name} - {""})


def picture_page(request: Request, digest: str) -> str:
    """Return the document of a frame that shows a stored picture."""
    return rendering.render("picture", {"picture": safe_picture(request.book.file(digest).decode())})


def edited(request: Request, name: str) -> tuple[str, str] | None:
    """Return a field's points and comment if the marker has changed them. Others may have changed the other fields."""
    typed = request.text(f"points:{name}"), request.text(f"comment:{name}")
    shown = request.text(f"shown-points:{name}"), request.text(f"shown-comment:{name}")
    return typed if typed != shown else None


def read_mark(
    texts: tuple[str, str], title: str, lowest: float, highest: float, seen: tuple[str, str]
) -> ManualPoints | None:
    """Return the mark for typed points and a comment, or None if both are empty. Raises K8sLabError.

    ``seen`` has the submission and the verdict that the marker saw.
    """
    number = read_points(texts[0], title)
    if number is not None and not lowest <= number <= round(highest, 2):
        raise K8sLabError(f"{title}: give from {points(lowest)} to {points(highest)} points, not {texts[0]}")
    return ManualPoints(number, texts[1], *seen) if any(texts) else None


def save(request: Request) -> Response:
    """Store the fields that the marker has changed, and the verdicts of an oral check."""
    standings, learner = request.standings, request.known_learner(request.text("learner"))
    one, name = standings.of(learner), standings.assignment.name
    marks, parts, fields = {}, [], list(fields_of(standings, one))
    ticked = dict(oral_check.ticked(request, one))
    for found in ticked.values():
        parts.append("Oral check: {} of {} right".format(*oral_check.score(found)))
    filled = _filled(request, fields, ticked)
    for field in fields:
        if texts := filled.get(field.key) or edited(request, field.name):
            lowest = 0 if field.key.item else -field.maximum
            verdict = request.text(f"shown-verdict:{field.name}") or standings.verdict(one, field.key)
            seen = request.text(f"submission:{field.key.subject}"), verdict
            marks[field.key] = read_mark(texts, field.title, lowest, field.maximum, seen)
            parts.append(f"{field.title}: {_described(field, texts)}")
    sent = {key.removeprefix("points:") for key in request.visit.arguments if key.startswith("points:")}
    if sent - {field.name for field in fields}:
        raise K8sLabError("a regrade has changed the checks since you opened the page: look at them, and save again")
    members = standings.team(learner) if request.text("team") else [learner]
    with request.change(f"Marked {', '.join(members)} in {standings.assignment.title}. {'; '.join(parts)}"):
        for key, found in ticked.items():
            request.book.put(values.QUESTIONS, key, found)
        for key, mark in marks.items():
            # An oral check is about one person, also in a group.
            for member in [learner] if key in filled else members:
                request.book.put(values.MARK, key._replace(learner=member), mark)
    if request.texts("next") and not request.text("next"):
        return request.redirect("assignment", name=name)
    return request.redirect("marking", name=name, learner=request.text("next") or learner)


def _filled(request: Request, fields: list[Field], ticked: dict[Key, QuestionSet]) -> dict[Key, tuple[str, str]]:
    """Return the points and comment of the criterion that the marker fills from the oral check. Raises K8sLabError."""
    if not request.text("fill"):
        return {}
    field = next((one for one in fields if one.name == request.text("fill")), None)
    if not (field and field.test and field.test.get("is_criterion")):
        raise K8sLabError("the exercise no longer has this criterion: save without it")
    key = field.key._replace(item=ORAL)
    right, marked = oral_check.score(ticked.get(key) or request.book.get(values.QUESTIONS, key))
    if not marked:
        raise K8sLabError("mark at least one answer of the oral check as right or wrong")
    _, comment = edited(request, field.name) or field.texts
    return {field.key: (points(field.maximum * right / marked), comment)}


def _described(field: Field, texts: tuple[str, str]) -> str:
    number = texts[0] and (f"{texts[0]} of {points(field.maximum)}" if field.key.item else f"adjusted by {texts[0]}")
    return ", ".join(filter(None, (number, texts[1] and "with a comment"))) or "cleared"


def decide_paths(request: Request) -> Response:
    """Store which paths of a repository are graded for each exercise, and grade again. No path removes a decision."""
    standings, learner = request.standings, request.text("learner")
    parts = [_part(request, exercise) for exercise in request.texts("exercise")]
    sent = {part.exercise: path_form.read_decision(request, learner, part) for part in parts}
    stored = {name: standings.instructions.paths[name].get(learner, []) for name in sent}
    if not any([*sent.values(), *stored.values()]):
        raise K8sLabError("choose what to grade, or enter a path")
    changed = {name: paths for name, paths in sent.items() if paths != stored[name]}
    texts = [(PLUS.join(paths) or "no path") + (f" ({name})" if parts[1:] else "") for name, paths in changed.items()]
    if changed:
        with request.change(f"Chose {', '.join(texts)} for {learner} in {standings.assignment.title}"):
            for (name, paths), member in itertools.product(changed.items(), standings.team(learner)):
                request.book.put(values.PATHS, Key(name, member), paths or None)
    return _grade_again(request)


def decide_login(request: Request) -> Response:
    """Store whether a login is the learner's, and grade again."""
    learner, login = request.known_learner(request.text("learner")), request.text("login")
    is_theirs = request.text("accept") == "yes"
    if is_theirs and not login:
        raise K8sLabError("enter the login with which the learner solved the exercise")
    with request.change(f"{'Accepted' if is_theirs else 'Rejected'} the login {login!r} for {learner}"):
        request.book.put(values.LOGIN, Key("", learner, login), is_theirs)
    return _grade_again(request)


def _part(request: Request, exercise: str) -> Part:
    parts = request.standings.of(request.known_learner(request.text("learner"))).parts
    if found := next((part for part in parts if part.exercise == exercise), None):
        return found
    raise K8sLabError("this exercise is no longer in the assignment")


def _grade_again(request: Request) -> Response:
    request.site.runner.start(request.book, request.text("name"), request.visit.author)
    return request.redirect("marking", name=request.text("name"), learner=request.text("learner"))


def preview(request: Request) -> Response:
    """Show the feedback that the learner would get now, or else what they were given."""
    one = request.standings.of(request.known_learner(request.text("learner")))
    if one.result:
        page, files = feedback_of(request.book, request.standings, one)
    elif one.published:
        files = one.published.files
        page = request.book.file(next(iter(files.values()))).decode(errors="replace")
    else:
        raise K8sLabError("this learner has no mark yet")

    def link(name: str) -> str:
        digest = files.get(replays.recording_name(name))
        return f'href="{url("replay", recording=digest)}"' if digest else ""

    return Response(re.sub(r'<a href="[^"]*\.k8slab">', "<a>", with_replay_links(page, link)), is_document=True)


def replay(request: Request) -> Response:
    """Play the stored recording of a failed check."""
    if not (page := replays.page(request.book.file(request.text("recording")))):
        raise K8sLabError("this release of k8slab cannot play this replay: grade again")
    return Response(page, is_document=True, is_replay=True)


def saved_lab(request: Request) -> Response:
    """Download the cluster on which a check failed."""
    part = _part(request, request.text("exercise"))
    if not (digest := details_of(request.book, part).labs.get(request.text("check"))):
        raise K8sLabError("this check has no saved cluster")
    return Response(request.book.file(digest), filename=f"{request.text('check')}.k8slab")
