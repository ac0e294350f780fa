"""The feedback on stored marks: an exercise's page with its pictures, labs and replays, and the page of a total."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from msgspec.structs import replace

from k8slab.base import storage
from k8slab.base.i18n import using
from k8slab.classroom.grader.export import feedback, replays
from k8slab.classroom.grader.export.scaling import scaled
from k8slab.classroom.grader.model.replay_recording import page_name, validated
from k8slab.classroom.grader.model.result import QUIZ_ROW, Result, lab_file
from k8slab.classroom.grader.record.database import Gradebook
from k8slab.classroom.grader.record.marks import MarkRules
from k8slab.classroom.grader.record.result_details import read_details
from k8slab.classroom.grader.run.graded_batch import Details

_BODY = re.compile(r"<body[^>]*>(.*)</body>", re.DOTALL)


class Page(NamedTuple):
    """The feedback on one exercise: the mark as it is shown, its details, and the linked files by name."""

    shown: Result
    title: str
    details: Details
    linked: dict[str, str]

    def html(self) -> str:
        """Render the page in the learner's language."""
        with using(self.details.language):
            return feedback.page(self.shown, self.title, translations=self.details.translations)


def exercise_page(book: Gradebook, rules: MarkRules, mark: Result, digest: str) -> Page:
    """Return the feedback on the mark for one exercise, given the file with its `Details`."""
    details, shown, linked = read_details(book, digest), scaled(mark, rules), {}
    for test in shown.tests:
        if picture := details.pictures.get(test["name"]):
            test["picture"] = book.file(picture).decode()
        if test["status"] != "passed" and test["name"] in details.labs:
            test["lab"] = lab_file(shown, test)
            linked[test["lab"]] = details.labs[test["name"]]
        if recording := details.replays.get(test["name"]):
            test["replay"] = validated(book.file(recording))
            if replays.is_shown(test):
                linked[replays.recording_name(page_name(shown, test))] = recording
    return Page(shown, rules.outlines[mark.exercise].title if mark.exercise else "", details, linked)


def write_linked(book: Gradebook, page: Page, folder: Path) -> None:
    """Write the labs and replays that a page links to. A replay that cannot be built is removed from the page."""
    for test in page.shown.tests:
        if test.get("lab"):
            storage.write(folder / Path(test["lab"]).name, book.file(page.linked[test["lab"]]), sync=False)
        if not replays.is_shown(test):
            continue
        html = ""
        # A replay must never stop a grade.
        with suppress(Exception):
            html = replays.page(test["replay"])
        if html:
            storage.write(folder / Path(page_name(page.shown, test)).name, html, sync=False)
        else:
            del test["replay"]


def total_html(total: Result, rules: MarkRules, pages: Sequence[Page]) -> str:
    """Render the feedback on an assignment. With several exercises, their pages follow a summary."""
    first = pages[0]
    assignment = rules.definitions[first.shown.exercise].assignment
    if len(assignment.weights) == 1:
        comments = [*first.shown.comments, *total.comments]
        shown = replace(first.shown, exercise=total.exercise, score=total.score, comments=comments)
        shown.tests = [*shown.tests, *(test for test in total.tests if test["name"] == QUIZ_ROW)]
        shown.max_score = total.max_score
        return first._replace(shown=shown, title=assignment.title).html()
    summary, parts = total.copy(), {page.shown.exercise: page.shown for page in pages}
    for test in summary.tests:
        if part := parts.get(test["name"]):
            # A penalty or an adjustment does not make a right answer wrong.
            is_right = part.executed and part.tests and all(one["status"] == "passed" for one in part.tests)
            test["status"], test["output"] = "passed" if is_right else test["status"], ""
    translations = {text: own for page in pages for text, own in page.details.translations.items()}
    details = Details(language=first.details.language, translations=translations)
    return _joined(Page(summary, assignment.title, details, {}).html(), [page.html() for page in pages])


def _joined(total: str, parts: Sequence[str]) -> str:
    style = "margin-top:3rem;padding-top:2rem;border-top:2px solid var(--line)"
    start, _, end = total.rpartition("</body>")
    sections = "".join(f'<section style="{style}">{body}</section>\n' for page in parts for body in _BODY.findall(page))
    # Each exercise has a footer with its details, so the total needs none.
    return f"{start.rpartition('<footer>')[0] or start}{sections}</body>{end}"
