"""Publishing: the feedback pages of a gradebook, and the record of what each learner was given."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import NamedTuple

import msgspec
from msgspec.structs import replace

from k8slab.base import storage
from k8slab.base.hub_client.logins import is_lti_login
from k8slab.classroom.grader.export.feedback_pages import exercise_page, total_html, write_linked
from k8slab.classroom.grader.export.grade_tables import write_all
from k8slab.classroom.grader.export.list_comments import comment
from k8slab.classroom.grader.model.result import UNDECIDED, Result
from k8slab.classroom.grader.model.submission import file_stem
from k8slab.classroom.grader.record import standings as states
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.result_details import read_details
from k8slab.classroom.grader.record.standings import Part, Standing, Standings
from k8slab.classroom.grader.record.values import Published
from k8slab.classroom.grader.run.graded_batch import Details, Files

PAGE = "feedback.html"
#: Some assignments, each with some of its learners.
Chosen = Sequence[tuple[Standings, Sequence[Standing]]]


class Plan(NamedTuple):
    """What publishing an assignment would do. A mark is withdrawn if its learner has none now, or is excused."""

    changed: list[Standing]
    withdrawn: list[Standing]
    withheld: list[Standing]
    unchanged: list[Standing]
    missing: list[Standing]
    excused: list[Standing]

    @property
    def digest(self) -> str:
        """A text that identifies the plan, so that an instructor publishes exactly what they saw."""
        changes = [(one.learner, one.digest) for one in (*self.changed, *self.withdrawn)]
        return hashlib.sha256(msgspec.json.encode(changes)).hexdigest()


def plan_of(everyone: Iterable[Standing]) -> Plan:
    """Return the plan for some learners of an assignment."""
    plan = Plan([], [], [], [], [], [])
    for one in everyone:
        absent = plan.withdrawn if one.published else plan.missing
        lists = {states.UNPUBLISHED: plan.changed, states.PUBLISHED: plan.unchanged, states.MISSING: absent}
        lists[states.EXCUSED] = plan.withdrawn if one.published else plan.excused
        lists.get(one.state, plan.withheld).append(one)
    return plan


def publish(book: Gradebook, standings: Standings, plan: Plan, author: str) -> None:
    """Carry out a plan as one change."""
    files, name, has_quiz = Files(), standings.assignment.name, standings.quiz is not None
    made: dict[str, Published | None] = {one.learner: None for one in plan.withdrawn}
    for one in plan.changed:
        assert one.result is not None
        page, linked = feedback_of(book, standings, one)
        pages = {PAGE: files.add(page.encode()), **linked}
        made[one.learner] = Published(
            one.result.score, one.result.max_score, pages, one.versions, one.digest, comment(one.result), has_quiz
        )
    whom = next(iter(made)) if len(made) == 1 else f"{len(made)} learners"
    with book.change(author, f"Published {standings.assignment.title} for {whom}"):
        book.add_files(files)
        for learner, published in made.items():
            # The assignment's mark replaces those that its exercises had on their own.
            for subject in standings.definition.subjects:
                book.put(values.PUBLISHED, Key(subject, learner), published if subject == name else None)


def details_of(book: Gradebook, part: Part) -> Details:
    """Return the work, pictures, labs and replays of an exercise."""
    return read_details(book, part.stored.details if part.stored else "")


def feedback_of(
    book: Gradebook, standings: Standings, one: Standing, folder: Path | None = None
) -> tuple[str, dict[str, str]]:
    """Return the feedback page of a learner who has a mark, and the stored labs and recordings for its links.

    If there is a ``folder``, the linked files are written there.
    """
    assert one.result is not None
    pages = []
    for part in one.parts:
        if part.result:
            result = _with_name(_with_file_name(part.result), one)
            pages.append(exercise_page(book, standings.rules, result, part.stored.details if part.stored else ""))
    if folder:
        for page in pages:
            write_linked(book, page, folder)
    total = _with_name(one.result, one)
    html = total_html(total, standings.rules, pages) if standings.assignment.has_total else pages[0].html()
    return html, {name: digest for page in pages for name, digest in page.linked.items()}


def _with_name(result: Result, one: Standing) -> Result:
    """Return a result that has the learner's name, if their login is from LTI and so means nothing to them."""
    if not is_lti_login(one.learner):
        return result
    named = result.copy()
    named.origin = replace(result.origin, name=one.name)
    return named


def _with_file_name(result: Result) -> Result:
    """Return a copy of a result whose files have a name that is unique in the whole term."""
    named = result.copy()
    named.learner = f"{file_stem(result.student)}-{result.exercise}"
    return named


def results_of(one: Standing) -> list[Result]:
    """Return a learner's results as ``grades.json`` lists them: each exercise, and then the total if there is one."""
    results = [_with_file_name(part.result) for part in one.parts if part.result and one.result]
    if one.result and one.result.parts:
        total = _with_file_name(one.result)
        total.parts = [part.learner for part in results]
        results.append(total)
    # A hub's hand-in has only a login, which may mean nothing to people.
    for result in (each for each in results if one.name and not each.origin.name):
        result.origin = msgspec.structs.replace(result.origin, name=one.name)
    for result in results if one.state == states.UNGRADED else ():
        result.verdict, result.message = UNDECIDED, states.WHY_UNGRADED
    for result in results:
        result.withheld = one.why_withheld
    return results


def with_reasons(marks: Iterable[Result], chosen: Chosen) -> list[Result]:
    """Return the marks of a batch, each with the reasons for which the gradebook withholds it."""
    reasons = {}
    for standings, everyone in chosen:
        for one in everyone:
            for subject in standings.definition.subjects if one.is_withheld else ():
                reasons[subject, one.learner] = one.why_withheld
    return [replace(one, withheld=reasons.get((one.exercise, one.student or one.learner), "")) for one in marks]


def export(book: Gradebook, chosen: Chosen, folder: Path) -> None:
    """Write the grades and the feedback of some assignments and learners, as ``k8slab grade`` writes them.

    A withheld mark gets no feedback page, so that the folder can be sent to the learners as it is.
    """
    (folder / "feedback").mkdir(parents=True, exist_ok=True)
    results: list[Result] = []
    for standings, everyone in chosen:
        for one in (one for one in everyone if one.result):
            results += results_of(one)
            if one.is_withheld:
                continue
            page, _ = feedback_of(book, standings, one, folder / "feedback")
            results[-1].feedback = f"feedback/{results[-1].learner}.html"
            storage.write(folder / results[-1].feedback, page, sync=False)
    write_all(results, folder)
