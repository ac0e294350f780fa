"""The gradebook's pages and actions by name, and the function that answers a request with one of them."""

from __future__ import annotations

import json
from collections.abc import Callable
from contextlib import suppress

from k8slab.classroom.gradebook import rendering, unsaved
from k8slab.classroom.gradebook.advice import worded
from k8slab.classroom.gradebook.pages import (
    assignment,
    exports,
    failures,
    history,
    leftovers,
    marking,
    oral_check,
    person,
    publishing,
    sending,
    settings,
    supervision,
    term,
    uploads,
)
from k8slab.classroom.gradebook.web import Request, Response, Site, Visit, url
from k8slab.classroom.grader.export.feedback import sentence
from k8slab.classroom.grader.record.database import SHORT_WAIT, Gradebook, explaining_errors, open_gradebook
from k8slab.classroom.grader.record.tables import unused_rows
from k8slab.errors import K8sLabError

View = Callable[[Request], Response]
PROGRESS, UPLOAD = "progress", "upload"
PAGES: dict[str, View] = {
    "": term.show,
    "person": person.show,
    "class-list": uploads.preview,
    "totals": term.totals,
    "settings": settings.show,
    "assignment": assignment.show,
    "report": assignment.report,
    "marking": marking.show,
    "preview": marking.preview,
    "lab": marking.saved_lab,
    "replay": marking.replay,
    "scene": oral_check.scene,
    "sheets": oral_check.sheets,
    "sheet-key": oral_check.sheet_key,
    "failures": failures.show,
    "publish": publishing.show,
    "lti-section": sending.show_part,
    "history": history.show,
    "export": exports.term,
    "filled": exports.filled_list,
    "returned": exports.returned_file,
    "roster": exports.roster,
    supervision.PAGE: supervision.show,
}
#: A form is sent to its own page, which can then show it again if it is refused.
ACTIONS: dict[str, View] = {
    "add-learner": term.add_learner,
    "set-weights": term.set_weights,
    "update-class": uploads.confirm,
    "withdraw": person.withdraw,
    "excuse": person.excuse,
    "merge": person.merge,
    "separate": person.separate,
    "settle-duplicates": person.settle,
    "answer-proposals": person.answer_proposals,
    "save-settings": settings.save,
    "delete": settings.delete,
    UPLOAD: uploads.add,
    "remove-upload": uploads.remove,
    "grade": assignment.grade,
    "extend": assignment.extend,
    "revoke": assignment.revoke,
    "set-groups": assignment.set_groups,
    "mark": marking.save,
    "make-questions": oral_check.make,
    "settle-leftover": leftovers.settle,
    "remove-work": leftovers.remove_work,
    "decide-paths": marking.decide_paths,
    "decide-login": marking.decide_login,
    "mark-failure": failures.save,
    "accept": publishing.accept,
    "publish": publishing.publish,
    "choose-column": publishing.choose_column,
    "replace-grades": publishing.replace_grades,
    "lti-read": sending.read_again,
    "lti-decide": sending.decide,
    "lti-column": sending.choose_column,
    "lti-grading-type": sending.set_grading_type,
    "undo": history.undo,
    "save-quiz": supervision.save,
    "remove-quiz": supervision.remove,
    "make-quiz-questions": supervision.make_questions,
    "give-extra-time": supervision.give_extra_time,
    "give-quiz-points": supervision.give_points,
}
PATTERN = f"({'|'.join([*PAGES, PROGRESS])})"


def respond(site: Site, page: str, visit: Visit, is_post: bool = False) -> Response:
    """Answer a request of an instructor. It may take seconds, so a server calls it in a thread."""
    # The progress is read before the gradebook, so that a page without a progress bar has the run's results.
    progress = site.runner.progress(visit.arguments.get("name", [""])[-1])
    if page == PROGRESS:
        return Response(json.dumps(progress and [progress.done, progress.total]), filename="progress.json")
    try:
        with open_gradebook(site.folder, wait=SHORT_WAIT) as book:
            problems = _follow(site, book)
            request = Request(site, book, visit, page, book.latest(), problems, progress)
            return _act(request) if is_post else PAGES[page](request)
    except (K8sLabError, OSError) as error:
        return failure(site, page, visit, is_post, worded(error))


def warm_up(site: Site) -> None:
    """Compute the term's page once. After an upgrade its cache is empty, and filling that can take seconds."""
    # A fault must not keep a server from starting, and the first visit reports it.
    with suppress(Exception):
        respond(site, "", Visit("", {}))


def failure(site: Site, page: str, visit: Visit, is_post: bool, message: str) -> Response:
    """Answer without reading the gradebook. The page has the form that was sent, so that it can be sent again."""
    in_url = {name: visit.arguments.get(name, [""])[-1] for name in unsaved.IN_URL}
    if is_post and in_url["action"] == UPLOAD:
        return Response(sentence(message), 400, filename="error.txt")
    fields = unsaved.fields_of(visit.arguments) if is_post else []
    values = {"site": site, "visit": visit, "url": url, "message": message, "fields": fields}
    values |= {"again": url(page, **in_url) if is_post else "", "has_unsaved": any(one.is_typed for one in fields)}
    return Response(rendering.render("error", values), 400)


def _follow(site: Site, book: Gradebook) -> list[str]:
    """Bring the gradebook up to date with its files, and return their mistakes. The marks can be read all the same."""
    problems = []
    for follow in (site.follow, site.course.follow):
        try:
            with explaining_errors(site.folder):
                follow(book)
        except (K8sLabError, OSError) as error:
            problems.append(worded(error))
    return list(dict.fromkeys(problems)) + unused_rows(book)[:5]


def _act(request: Request) -> Response:
    name = request.text("action")
    request.book.write_marker()
    try:
        if name not in ACTIONS:
            raise K8sLabError("this form is outdated: reload the page")
        with explaining_errors(request.site.folder):
            response = ACTIONS[name](request)
    except (K8sLabError, OSError) as error:
        request.error = worded(error)
        request.problems = [one for one in request.problems if one != request.error]
        if name != UPLOAD:
            return PAGES[request.page](request)
        return Response(sentence(request.error), 400, filename="error.txt")
    # The page's script sends uploads, and goes to the next page itself after the last one.
    return Response(response.location, filename="location.txt") if name == UPLOAD else response
