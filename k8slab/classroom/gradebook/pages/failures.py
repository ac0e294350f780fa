"""Submissions grouped by the same failure, so that one comment serves them all."""

from __future__ import annotations

import hashlib
from collections import Counter
from functools import partial
from typing import Any, NamedTuple

from k8slab.classroom.gradebook.pages.marking import edited, picture_page, read_mark
from k8slab.classroom.gradebook.web import Request, Response
from k8slab.classroom.grader.export.publication import details_of
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.attention import same_message
from k8slab.classroom.grader.record.database import Key
from k8slab.classroom.grader.record.standings import Standing, Standings, submission_of
from k8slab.classroom.grader.record.values import ManualPoints
from k8slab.errors import K8sLabError


class Failure(NamedTuple):
    """A check with one message, and the learners who got it, each with their mark for that check."""

    exercise: str
    test: dict[str, Any]
    members: list[tuple[Standing, ManualPoints | None]]

    @property
    def shared(self) -> ManualPoints:
        """The points and the comment that most members have. Members with another mark are not selected at first."""
        marks = Counter((mark.points, mark.comment) for _, mark in self.members if mark)
        usual, count = marks.most_common(1)[0] if marks else ((None, ""), 0)
        return ManualPoints(*usual) if count > 1 or len(self.members) == 1 else ManualPoints()


def failures_of(standings: Standings) -> dict[str, Failure]:
    """Return the failures by an ID that a regrade keeps, the most frequent first."""
    found: dict[str, Failure] = {}
    for one in standings.all():
        for part in one.parts:
            tests = part.stored.result.tests if part.stored and not part.stored.result.alternatives else []
            for test in (test for test in tests if test["status"] != "passed"):
                same = part.exercise, test["name"], test["score"], same_message(test)
                name = hashlib.sha256(repr(same).encode()).hexdigest()[:12]
                mark = standings.marks.get(one.learner, {}).get(Key(part.exercise, one.learner, test["name"]))
                found.setdefault(name, Failure(part.exercise, test, [])).members.append((one, mark))
    return dict(sorted(found.items(), key=lambda item: -len(item[1].members)))


def show(request: Request) -> Response:
    """Show the failures. One that several learners share has the picture of the first."""

    def picture(failure: Failure) -> str:
        part = next(part for part in failure.members[0][0].parts if part.exercise == failure.exercise)
        digest = details_of(request.book, part).pictures.get(failure.test["name"])
        return picture_page(request, digest) if digest else ""

    return request.show(
        "failures", failures=failures_of(request.standings), picture=picture, edited=partial(edited, request)
    )


def save(request: Request) -> Response:
    """Mark the selected learners of each failure whose fields have changed, and of the one whose button was pressed."""
    failures, marks, titles = failures_of(request.standings), {}, []
    for name in (key.removeprefix("comment:") for key in request.visit.arguments if key.startswith("comment:")):
        texts = request.text(f"points:{name}"), request.text(f"comment:{name}")
        if edited(request, name) is None and name != request.text("failure"):
            continue
        failure, selected = failures.get(name), set(request.texts(f"member:{name}"))
        members = [one for one, _ in failure.members if one.learner in selected] if failure else []
        if failure is None or len(members) < len(selected):
            raise K8sLabError("a regrade has changed this group since you opened the page: look at it, and save again")
        test = failure.test
        if not members:
            raise K8sLabError(f"{test['title']}: select at least one learner")
        titles.append(test["title"])
        for one in members:
            key = Key(failure.exercise, one.learner, test["name"])
            seen = submission_of(one.parts, failure.exercise), request.standings.verdict(one, key)
            marks[key] = read_mark(texts, test["title"], 0, test["max_score"], seen)
    learners = list({key.learner for key in marks})
    whom = learners[0] if len(learners) == 1 else f"{len(learners)} learners"
    with request.change(f"Marked {whom} in {request.standings.assignment.title}. {'; '.join(titles)}"):
        for key, mark in marks.items():
            request.book.put(values.MARK, key, mark)
    return request.redirect("failures", name=request.text("name"))
