"""The history of a gradebook, and undo."""

from __future__ import annotations

from k8slab.classroom.gradebook.web import Request, Response
from k8slab.classroom.grader.record import merging, tables, values
from k8slab.classroom.grader.record.definitions import read_definitions

_PER_PAGE = 100


def show(request: Request) -> Response:
    """Show the newest changes, or those up to the number in the URL."""
    return request.show("history", changes=request.book.history(_PER_PAGE, request.number("newest")))


def undo(request: Request) -> Response:
    """Undo a change, and return to the page on which that was asked for."""
    book = request.book
    # A table that cannot be read has edits that the gradebook lacks, and the undo might overwrite it.
    tables.follow_tables(book)
    before = book.all(values.TABLE)
    merging.require_no_later_marks(book, request.number("change"))
    with book.undoing(request.number("change"), request.visit.author):
        tables.restore_tables(book, before)
    name = request.text("name")
    if name and name not in (one.assignment.name for one in read_definitions(book)):
        return request.redirect("", done=book.latest())
    return request.redirect(request.page, name=name, learner=request.text("learner"), done=book.latest())
