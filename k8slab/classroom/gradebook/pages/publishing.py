"""Publishing an assignment: what needs attention, what will change, and the button."""

from __future__ import annotations

from k8slab.classroom.gradebook import inputs
from k8slab.classroom.gradebook.pages.exports import returned_files
from k8slab.classroom.gradebook.web import Request, Response
from k8slab.classroom.grader.export import publication
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Key
from k8slab.classroom.grader.record.run_warnings import warnings_of
from k8slab.classroom.grader.record.standings import WHY_UNGRADED
from k8slab.errors import K8sLabError


def show(request: Request) -> Response:
    """Show the plan. Once everything is published, offer the files for the learning system."""
    standings = request.standings
    everyone = standings.all()
    plan = publication.plan_of(everyone)
    has_system = not request.site.is_hub or inputs.uploads_of(request.book, ["", *standings.definition.subjects])
    is_done = plan.unchanged and not (plan.changed or plan.withdrawn)
    return request.show(
        "publish",
        plan=plan,
        doubtful=[one for one in everyone if one.concerns],
        why_ungraded=WHY_UNGRADED,
        warnings=warnings_of(standings, everyone),
        has_new_uploads=inputs.has_new_uploads(request.book, standings),
        returned=returned_files(request) if has_system and is_done else None,
    )


def accept(request: Request) -> Response:
    """Let the marks of one learner, or of all that the form lists, stand in spite of the concerns that it showed."""
    standings, accepted = request.standings, {}
    listed = [name.removeprefix("concern:") for name in request.visit.arguments if name.startswith("concern:")]
    for learner in map(request.known_learner, [request.text("accept")] if request.text("accept") else listed):
        accepted[learner] = [concern for concern in standings.of(learner).concerns if concern.id]
        if {concern.id for concern in accepted[learner]} != set(request.texts(f"concern:{learner}")):
            raise K8sLabError(f"the mark of {learner} has changed since you opened the page: look at it again")
    whom = next(iter(accepted)) if len(accepted) == 1 else f"{len(accepted)} learners"
    with request.change(f"Accepted the points of {whom} in {standings.assignment.title}"):
        for learner, concerns in accepted.items():
            key = Key(standings.assignment.name, learner)
            earlier = request.book.get(values.ACCEPTED, key) or []
            request.book.put(values.ACCEPTED, key, [*earlier, *(concern.id for concern in concerns)])
    return request.redirect(request.page, name=request.text("name"), learner=request.text("learner"))


def publish(request: Request) -> Response:
    """Carry out the plan that the instructor has seen."""
    plan = publication.plan_of(request.standings.all())
    if plan.digest != request.text("plan"):
        raise K8sLabError("marks have changed since you opened the page: read the list again, and then publish")
    # A table with a mistake may have points that the plan lacks.
    request.site.follow(request.book)
    publication.publish(request.book, request.standings, plan, request.visit.author)
    return request.redirect("publish", name=request.text("name"), done=request.book.latest())
