"""Publishing an assignment: what needs attention, what will change, and the button."""

from __future__ import annotations

from k8slab.classroom.gradebook import class_lists, inputs
from k8slab.classroom.gradebook.pages.exports import compared_lists, returned_files
from k8slab.classroom.gradebook.pages.sending import sending_of
from k8slab.classroom.gradebook.web import Request, Response
from k8slab.classroom.grader.export import publication
from k8slab.classroom.grader.export.term_table import duplicates_in, read_table
from k8slab.classroom.grader.intake.assignment_rules import Assignment
from k8slab.classroom.grader.record import accepting, values
from k8slab.classroom.grader.record.database import Key
from k8slab.classroom.grader.record.definitions import find_definition
from k8slab.classroom.grader.record.run_warnings import warnings_of
from k8slab.classroom.grader.record.standings import WHY_UNGRADED, Standing
from k8slab.errors import K8sLabError


def show(request: Request) -> Response:
    """Show the plan beside the learning system's grades. Once all is published, offer the files for upload."""
    standings = request.standings
    everyone = standings.all()
    plan = publication.plan_of(everyone)
    has_system = not request.site.is_hub or inputs.uploads_of(request.book, ["", *standings.definition.subjects])
    is_done = plan.unchanged and not (plan.changed or plan.withdrawn)
    lists = compared_lists(request, plan.changed + plan.unchanged) if has_system else None
    return request.show(
        "publish",
        plan=plan,
        doubtful=[one for one in everyone if one.concerns],
        duplicates=duplicates_in(request.book, read_table(request.book, request.learners)),
        why_ungraded=WHY_UNGRADED,
        warnings=warnings_of(standings, everyone),
        has_new_uploads=inputs.has_new_uploads(request.book, standings),
        lists=lists,
        sending=sending_of(request),
        without_mark=_without_mark(request) if has_system else [],
        returned=returned_files(request, plan.unchanged, lists) if lists and is_done else None,
    )


def _without_mark(request: Request) -> list[Standing]:
    """Return the excused learners who have had a published mark, which the learning system may still have."""
    standings = request.standings
    keys = (Key(standings.assignment.name, learner) for learner in sorted(standings.excused - standings.withdrawn))
    return [standings.of(key.learner) for key in keys if request.book.versions(values.PUBLISHED, key)]


def accept(request: Request) -> Response:
    """Let the marks of one learner, or of all that the form lists, stand in spite of the concerns that it showed."""
    standings = request.standings
    listed = [name.removeprefix("concern:") for name in request.visit.arguments if name.startswith("concern:")]
    learners = map(request.known_learner, [request.text("accept")] if request.text("accept") else listed)
    everyone = [standings.of(learner) for learner in learners]
    for one in everyone:
        if {concern.id for concern in one.concerns if concern.id} != set(request.texts(f"concern:{one.learner}")):
            raise K8sLabError(f"the mark of {one.learner} has changed since you opened the page: look at it again")
    whom = everyone[0].learner if len(everyone) == 1 else f"{len(everyone)} learners"
    with request.change(f"Accepted the points of {whom} in {standings.assignment.title}"):
        accepting.accept(request.book, standings.assignment.name, everyone)
    return request.redirect(request.page, name=request.text("name"), learner=request.text("learner"))


def publish(request: Request) -> Response:
    """Carry out the plan that the instructor has seen."""
    plan = publication.plan_of(request.standings.all())
    if plan.digest != request.text("plan"):
        raise K8sLabError("marks have changed since you opened the page: read the list again, and then publish")
    # A table with a mistake may have points that the plan lacks.
    request.site.follow(request.book)
    publication.publish(request.book, request.standings, plan, request.visit.author)
    column, done = request.text("column"), request.book.latest()
    if request.site.lti:
        request.site.lti.wake()
    return request.redirect("publish", name=request.text("name"), column=column, done=done)


def choose_column(request: Request) -> Response:
    """Store the column that the assignment has in the learning system's gradebook."""
    assignment, column = request.standings.assignment, request.text("column")
    with request.change(f"Chose the column {column} for {assignment.title}"):
        request.book.put(values.COLUMN, Key(assignment.name), column or None)
        class_lists.follow_excuses(request.book)
    return request.redirect("publish", name=assignment.name)


def replace_grades(request: Request) -> Response:
    """Let our mark replace the grade and comment that the form showed, for one learner or for all that it lists."""
    assignment = find_definition(request.book, request.text("assignment")).assignment
    if request.text("keep"):
        return _keep_grade(request, assignment, request.text("keep"))
    listed = [name.removeprefix("present:") for name in request.visit.arguments if name.startswith("present:")]
    learners = [request.text("replace")] if request.text("replace") else listed
    whom = learners[0] if len(learners) == 1 else f"{len(learners)} learners"
    with request.change(f"Chose to replace the learning system's grade of {whom} in {assignment.title}"):
        for learner in learners:
            key = Key(assignment.name, learner)
            chosen = {*(request.book.get(values.REPLACE, key) or ()), *request.texts(f"present:{learner}")}
            request.book.put(values.REPLACE, key, sorted(chosen) or None)
    return _same_page(request)


def _keep_grade(request: Request, assignment: Assignment, learner: str) -> Response:
    """Take back the choice to replace a learner's grade."""
    with request.change(f"Chose to keep the learning system's grade of {learner} in {assignment.title}"):
        request.book.put(values.REPLACE, Key(assignment.name, learner), None)
    return _same_page(request)


def _same_page(request: Request) -> Response:
    return request.redirect(request.page, **{name: request.text(name) for name in ("name", "column", "file")})
