"""Publishing: the feedback pages of a gradebook, and the record of what each learner was given."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import NamedTuple

import msgspec

from k8slab.base import storage
from k8slab.base.i18n import using
from k8slab.classroom.grader.export import feedback, replays
from k8slab.classroom.grader.model.result import UNDECIDED, Result, lab_file, write_all
from k8slab.classroom.grader.model.submission import file_stem
from k8slab.classroom.grader.record import standings as states
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.assignment_total import joined_pages
from k8slab.classroom.grader.record.database import Files, Gradebook, Key
from k8slab.classroom.grader.record.standings import Part, Standing, Standings
from k8slab.classroom.grader.record.values import Details, Published

PAGE = "feedback.html"


class Plan(NamedTuple):
    """What publishing an assignment would do. A mark is withdrawn if its learner no longer has a result."""

    changed: list[Standing]
    withdrawn: list[Standing]
    withheld: list[Standing]
    unchanged: list[Standing]
    missing: list[Standing]

    @property
    def digest(self) -> str:
        """A text that identifies the plan, so that an instructor publishes exactly what they saw."""
        changes = [(one.learner, one.digest) for one in (*self.changed, *self.withdrawn)]
        return hashlib.sha256(msgspec.json.encode(changes)).hexdigest()


def plan_of(everyone: Iterable[Standing]) -> Plan:
    """Return the plan for some learners of an assignment."""
    plan = Plan([], [], [], [], [])
    for one in everyone:
        absent = plan.withdrawn if one.published else plan.missing
        lists = {states.UNPUBLISHED: plan.changed, states.PUBLISHED: plan.unchanged, states.MISSING: absent}
        lists.get(one.state, plan.withheld).append(one)
    return plan


def publish(book: Gradebook, standings: Standings, plan: Plan, author: str) -> None:
    """Carry out a plan as one change."""
    files, name = Files(), standings.assignment.name
    made: dict[str, Published | None] = {one.learner: None for one in plan.withdrawn}
    for one in plan.changed:
        assert one.result is not None
        page, linked = feedback_of(book, standings, one)
        pages = {PAGE: files.add(page.encode()), **linked}
        made[one.learner] = Published(one.result.score, one.result.max_score, pages, one.versions, one.digest)
    whom = next(iter(made)) if len(made) == 1 else f"{len(made)} learners"
    with book.change(author, f"Published {standings.assignment.title} for {whom}"):
        book.add_files(files)
        for learner, published in made.items():
            # The assignment's mark replaces those that its exercises had on their own.
            for subject in standings.definition.subjects:
                book.put(values.PUBLISHED, Key(subject, learner), published if subject == name else None)


def details_of(book: Gradebook, part: Part) -> Details:
    """Return the work, pictures, labs and replays of an exercise."""
    digest = part.automatic.details if part.automatic else ""
    return msgspec.json.decode(book.file(digest), type=Details) if digest else Details()


def feedback_of(book: Gradebook, standings: Standings, one: Standing) -> tuple[str, dict[str, str]]:
    """Return the feedback page of a learner who has a result, and the stored labs and recordings for its links."""
    assert one.result is not None
    pages, linked, languages = [], {}, []
    translations: dict[str, str] = {}
    for part in one.parts:
        if part.result is None:
            continue
        details, result = details_of(book, part), _with_file_name(part.result)
        for test in result.tests:
            if picture := details.pictures.get(test["name"]):
                test["picture"] = book.file(picture).decode()
            if test["status"] != "passed" and test["name"] in details.labs:
                test["lab"] = lab_file(result, test)
                linked[test["lab"]] = details.labs[test["name"]]
            if recording := details.replays.get(test["name"]):
                test["replay"] = replays.validated(book.file(recording))
                if replays.is_shown(test):
                    linked[replays.recording_name(replays.page_name(result, test))] = recording
        translations |= details.translations
        languages.append(details.language)
        with using(details.language):
            pages.append(feedback.page(result, standings.outlines[part.exercise].title, translations=translations))
    if not standings.assignment.has_total:
        return pages[0], linked
    with using(languages[0]):
        total = feedback.page(one.result, standings.assignment.title, translations=translations)
    return joined_pages(total, pages), linked


def _with_file_name(result: Result) -> Result:
    """Return a copy of a result whose files have a name that is unique in the whole term."""
    named = result.copy()
    named.learner = f"{file_stem(result.student)}-{result.exercise}"
    return named


def results_of(one: Standing) -> list[Result]:
    """Return a learner's results as ``grades.json`` lists them: each exercise, and then the total if there is one."""
    results = [_with_file_name(part.result) for part in one.parts if part.result]
    if one.result and one.result.parts:
        total = _with_file_name(one.result)
        total.parts = [part.learner for part in results]
        results.append(total)
    for result in results if one.state == states.UNGRADED else ():
        result.verdict, result.message = UNDECIDED, one.withheld
    return results


def export(book: Gradebook, chosen: Sequence[tuple[Standings, Sequence[Standing]]], folder: Path) -> None:
    """Write the grades and the feedback of some assignments and learners, as ``k8slab grade`` writes them."""
    (folder / "feedback").mkdir(parents=True, exist_ok=True)
    results: list[Result] = []
    for standings, everyone in chosen:
        for one in (one for one in everyone if one.result):
            page, linked = feedback_of(book, standings, one)
            results += results_of(one)
            results[-1].feedback = f"feedback/{results[-1].learner}.html"
            storage.write(folder / results[-1].feedback, page, sync=False)
            for name, digest in linked.items():
                path, content = folder / "feedback" / Path(name).name, book.file(digest)
                if path.suffix == replays.RECORDING:
                    path, content = path.with_suffix(replays.PAGE), replays.page(content).encode()
                storage.write(path, content, sync=False)
    write_all(results, folder)
