"""An assignment: its grading, its learners, their extensions and their groups."""

from __future__ import annotations

import re
from collections import Counter, defaultdict

from k8slab.classroom.gradebook import class_lists, inputs
from k8slab.classroom.gradebook.advice import ON_DECISIONS, worded
from k8slab.classroom.gradebook.pages.settings import read_time
from k8slab.classroom.gradebook.rendering import time_text
from k8slab.classroom.gradebook.web import Request, Response
from k8slab.classroom.grader.export.class_report import class_report
from k8slab.classroom.grader.export.term_table import cell_of
from k8slab.classroom.grader.lms.dates import ORDERS
from k8slab.classroom.grader.model.origin import Terms
from k8slab.classroom.grader.model.warning import Cause
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Key
from k8slab.classroom.grader.record.run_warnings import warnings_of, without_advice
from k8slab.errors import K8sLabError


def show(request: Request) -> Response:
    """Show the assignment."""
    book, standings = request.book, request.standings
    everyone, subjects = standings.all(), standings.definition.subjects
    groups, error = defaultdict(list), request.site.runner.errors.get(standings.assignment.name)
    for key, group in book.all(values.GROUP, subjects).items():
        groups[group].append(key.learner)
    with_kept_work = {key.learner for key, one in standings.results.items() if one.is_kept}
    return request.show(
        "assignment",
        everyone=everyone,
        cell_of=cell_of,
        counts=Counter(cell_of(one).state for one in everyone),
        uploads=inputs.uploads_of(book, subjects),
        has_new_uploads=inputs.has_new_uploads(book, standings),
        kept=[one for one in everyone if one.learner in with_kept_work],
        date_order=book.note(inputs.DATE_ORDER),
        warnings=[one for one in warnings_of(standings, everyone) if one.kind != Cause.KEPT_WORK],
        asks_for_dates=error is not None and error.kind == Cause.DATE_ORDER,
        has_report=any(run.report_data or run.report for run in standings.runs.values()),
        extensions={key.learner: terms for key, terms in book.all(values.EXTENSION, subjects).items() if not key.item},
        groups="\n".join(f"{name}: {', '.join(dict.fromkeys(members))}" for name, members in sorted(groups.items())),
    )


def grade(request: Request) -> Response:
    """Start grading."""
    if not request.site.course.has_checks:
        raise K8sLabError("this hub does not have the hidden checks: grade on another computer")
    if request.texts("date_order") and request.text("date_order") in ("", *ORDERS):
        request.book.set_note(inputs.DATE_ORDER, request.text("date_order"))
    # A list may be older than the assignment for which it has excused learners.
    with request.book.change(request.visit.author, "Updated the excuses from Canvas's lists"):
        class_lists.follow_excuses(request.book)
    request.site.runner.start(request.book, request.standings.assignment.name, request.visit.author)
    return request.redirect("assignment", name=request.text("name"))


def report(request: Request) -> Response:
    """Show the class report on the checks' results. It has no links, because those lead to files of a grades folder."""
    book, standings = request.book, request.standings
    runs = standings.runs.values()
    if any(run.report_data for run in runs):
        page = class_report(book, standings, worded, ON_DECISIONS)
    elif reports := [run.report for run in runs if run.report]:
        page = without_advice(book.file(reports[-1]).decode())
    else:
        raise K8sLabError("there is no report yet: press Grade first")
    return Response(re.sub(r'<a href="[^"]*">', "<a>", page), is_document=True)


def extend(request: Request) -> Response:
    """Give a learner a later deadline, or waive their penalty."""
    standings, learner = request.standings, request.known_learner(request.text("whom"))
    until, is_waived, late = request.text("until"), bool(request.text("waived")), standings.late
    if late is None:
        raise K8sLabError("an extension needs a deadline: set one first")
    if not (until or is_waived):
        raise K8sLabError("give the learner's new deadline, or waive their penalty")
    own = late._replace(due=read_time(until)) if until else None
    if own and own.due <= late.due:
        raise K8sLabError(f"an extension must end after the deadline, {time_text(late.due, late)}")
    terms = Terms(extensions=(own.moment.isoformat(" "),) if own else (), is_waived=is_waived)
    what = f"an extension until {time_text(own.due, own)}" if own else "a waiver of the late penalty"
    return _set_extension(request, learner, terms, f"Gave {learner} {what} for {standings.assignment.title}")


def revoke(request: Request) -> Response:
    """Remove a learner's extension."""
    learner = request.known_learner(request.text("whom"))
    summary = f"Removed the extension of {learner} for {request.standings.assignment.title}"
    return _set_extension(request, learner, None, summary)


def _set_extension(request: Request, learner: str, terms: Terms | None, summary: str) -> Response:
    standings = request.standings
    with request.change(summary):
        for member in standings.team(learner):
            # A group from this page shares its members' extensions. A copy would follow a member into another group.
            if not terms or member == learner or member not in standings.page_groups:
                # The learner's extra time has a key of its own, and stays.
                for subject in standings.definition.subjects:
                    request.book.put(values.EXTENSION, Key(subject, member), None)
                request.book.put(values.EXTENSION, Key(standings.assignment.name, member), terms)
    return request.redirect("assignment", name=standings.assignment.name)


def set_groups(request: Request) -> Response:
    """Replace the groups with those of the form, which has a line such as `Team 1: ID, ID` for each."""
    standings, groups = request.standings, dict[str, str]()
    for line in filter(str.strip, request.text("members").splitlines()):
        group, _, members = map(str.strip, line.replace("：", ":").partition(":"))
        if not (group and members):
            raise K8sLabError(f"{line!r} is not a group: write its name, a colon, and its members' IDs with commas")
        for member in filter(None, map(str.strip, re.split("[,;，]", members))):
            same = [one for one in standings.names if one.casefold() == member.casefold()]
            learner = request.known_learner(same[0] if len(same) == 1 else member)
            if groups.setdefault(learner, group) != group:
                raise K8sLabError(f"{member} is in both {groups[learner]} and {group}: remove them from one")
    with request.change(f"Changed the groups of {standings.assignment.title}"):
        request.book.remove(values.GROUP, standings.definition.subjects)
        for member, group in groups.items():
            request.book.put(values.GROUP, Key(standings.assignment.name, member), group)
    return request.redirect("assignment", name=standings.assignment.name)
