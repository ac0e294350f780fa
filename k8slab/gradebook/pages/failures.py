"""Submissions grouped by the same failure, so that one comment serves them all."""

from __future__ import annotations

import hashlib
import re
from collections import Counter
from typing import Any, NamedTuple

from k8slab.errors import K8sLabError
from k8slab.gradebook.pages.marking import picture_page, read_mark
from k8slab.gradebook.web import Request, Response
from k8slab.grader.record import values
from k8slab.grader.record.database import Key
from k8slab.grader.record.publication import details_of
from k8slab.grader.record.standings import Standing, Standings, submission_of
from k8slab.grader.record.values import Mark

#: The random end of a generated name, as in `web-7c5ddbdf54-x2x9z`. Kubernetes uses no vowels there.
_GENERATED = re.compile(r"(-[bcdfghjklmnpqrstvwxz24-9]{5,10})+\b")


class Failure(NamedTuple):
    """A check with one message, and the learners who got it, each with their mark for that check."""

    exercise: str
    test: dict[str, Any]
    members: list[tuple[Standing, Mark | None]]

    @property
    def shared(self) -> Mark:
        """The points and the comment that most members have. Members with another mark are not selected at first."""
        marks = Counter((mark.points, mark.comment) for _, mark in self.members if mark)
        usual, count = marks.most_common(1)[0] if marks else ((None, ""), 0)
        return Mark(*usual) if count > 1 or len(self.members) == 1 else Mark()


def failures_of(standings: Standings) -> dict[str, Failure]:
    """Return the failures by an ID that a regrade keeps, the most frequent first."""
    found: dict[str, Failure] = {}
    for one in standings.all():
        for part in one.parts:
            tests = part.automatic.result.tests if part.automatic and not part.automatic.result.alternatives else []
            for test in (test for test in tests if test["status"] != "passed"):
                same = part.exercise, test["name"], test["score"], _GENERATED.sub("", test["output"])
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

    return request.show("failures", failures=failures_of(request.standings), picture=picture)


def save(request: Request) -> Response:
    """Give the selected learners of a failure the same points and comment."""
    name, selected = request.text("failure"), set(request.texts("member"))
    failure = failures_of(request.standings).get(name)
    members = [one for one, _ in failure.members if one.learner in selected] if failure else []
    if not selected:
        raise K8sLabError("select at least one learner")
    if failure is None or len(members) < len(selected):
        raise K8sLabError("a regrade has changed this group since you opened the page: look at it, and save again")
    test, texts = failure.test, (request.text(f"points:{name}"), request.text(f"comment:{name}"))
    whom = f"{len(members)} learners" if members[1:] else members[0].learner
    with request.change(f"Marked {whom} in {request.standings.assignment.title}. {test['title']}"):
        for one in members:
            mark = read_mark(texts, test["title"], 0, test["max_score"], submission_of(one.parts, failure.exercise))
            request.book.put(values.MARK, Key(failure.exercise, one.learner, test["name"]), mark)
    return request.redirect("failures", name=request.text("name"))
