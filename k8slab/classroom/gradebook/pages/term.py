"""The term: learners by assignments."""

from __future__ import annotations

from functools import lru_cache
from urllib.parse import quote

from markupsafe import Markup

from k8slab.base.sim.gc_tuning import seldom
from k8slab.classroom.gradebook import rendering
from k8slab.classroom.gradebook.inputs import uploads_of
from k8slab.classroom.gradebook.web import Request, Response
from k8slab.classroom.grader.export.formats import FORMATS
from k8slab.classroom.grader.export.term_table import Cell, Row, read_table
from k8slab.classroom.grader.model.submission import as_id
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Key
from k8slab.errors import K8sLabError


def show(request: Request) -> Response:
    """Show the table."""
    with seldom():
        table = read_table(request.book, request.learners)
    names = [quote(column.assignment.name, safe="") for column in table.columns]

    def cells_of(row: Row) -> Markup:
        # A loop in the template would take most of the page's time. Both names are percent-encoded.
        start = f'<td><a href="./marking?learner={quote(row.learner, safe="")}&amp;name='
        cells = zip(names, map(_content, row.cells), strict=True)
        return Markup("".join(f'{start}{name}">{content}</a></td>' for name, content in cells))

    return request.show("term", table=table, cells_of=cells_of, uploads=uploads_of(request.book, [""]), formats=FORMATS)


@lru_cache(maxsize=1000)
def _content(cell: Cell) -> str:
    """Render a cell. A term has thousands, but few different ones."""
    return rendering.render("cell", {"cell": cell})


def add_learner(request: Request) -> Response:
    """Add a learner who has handed in nothing, or give a learner a name."""
    learner, name = request.text("id"), request.text("full_name")
    if not learner or (learner not in request.learners and as_id(learner) != learner):
        raise K8sLabError("give the learner's login or email address as their ID")
    with request.change(f"{'Named' if learner in request.learners else 'Added'} the learner {learner}"):
        request.book.put(values.LEARNER, Key(learner=learner), name or request.learners.get(learner, ""))
    return request.redirect("")
