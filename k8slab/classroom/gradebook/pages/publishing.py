"""Publishing an assignment: what will change, what is withheld, and the button."""

from __future__ import annotations

from k8slab.classroom.gradebook import inputs
from k8slab.classroom.gradebook.pages.assignment import warnings_of
from k8slab.classroom.gradebook.pages.exports import returned_files
from k8slab.classroom.gradebook.web import Request, Response
from k8slab.classroom.grader.export import publication
from k8slab.errors import K8sLabError


def show(request: Request) -> Response:
    """Show the plan. Once everything is published, offer the files for the learning system."""
    standings = request.standings
    plan = publication.plan_of(standings.all())
    has_system = not request.site.is_hub or inputs.uploads_of(request.book, ["", *standings.definition.subjects])
    is_done = plan.unchanged and not (plan.changed or plan.withdrawn)
    return request.show(
        "publish",
        plan=plan,
        warnings=warnings_of(standings),
        has_new_uploads=inputs.has_new_uploads(request.book, standings),
        returned=returned_files(request) if has_system and is_done else None,
    )


def publish(request: Request) -> Response:
    """Carry out the plan that the instructor has seen."""
    plan = publication.plan_of(request.standings.all())
    if plan.digest != request.text("plan"):
        raise K8sLabError("marks have changed since you opened the page: read the list again, and then publish")
    # A table with a mistake may have points that the plan lacks.
    request.site.follow(request.book)
    publication.publish(request.book, request.standings, plan, request.visit.author)
    return request.redirect("publish", name=request.text("name"), done=request.book.latest())
