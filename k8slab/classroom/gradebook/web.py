"""The request and the response of a page. Pages are plain functions, so two servers and the tests can call them."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import NamedTuple
from urllib.parse import urlencode

from markupsafe import Markup

from k8slab.base.hub_client.logins import LTI_LOGIN
from k8slab.classroom.gradebook import rendering, unsaved
from k8slab.classroom.gradebook.course import Course
from k8slab.classroom.gradebook.jobs import Report
from k8slab.classroom.gradebook.lti_state import Connection
from k8slab.classroom.gradebook.runner import Options, Runner
from k8slab.classroom.grader.model.plaintext import clean
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.definitions import find_definition, read_definitions
from k8slab.classroom.grader.record.importing import follow_folder
from k8slab.classroom.grader.record.standings import Standings, read_learners
from k8slab.classroom.grader.record.values import LEARNER, Definition
from k8slab.errors import K8sLabError


class Site:
    """A gradebook that is being served."""

    is_hub = False
    #: The sender, on a hub that is connected to a learning system by LTI.
    lti: Connection | None = None

    def __init__(self, folder: Path, course: Course, title: str, options: Options) -> None:
        self.folder, self.course, self.title = folder, course, title
        self.runner = Runner(folder, course, options, self.follow)

    def follow(self, book: Gradebook) -> None:
        """Record what has changed in the files around the gradebook. Raises K8sLabError."""
        follow_folder(book)


class Visit(NamedTuple):
    """What a server knows about a request.

    ``xsrf`` is the token that forms must send. A hub also gives its learners' logins, and a panel for the term's page.
    ``login`` is set where a marker can give a name: it is the ``author`` of those who give none.
    """

    author: str
    arguments: Mapping[str, list[str]]
    body: bytes = b""
    xsrf: str = ""
    enrolled: Collection[str] = ()
    panel: Markup = Markup()
    login: str = ""


class Response(NamedTuple):
    """A page, a download with a ``filename``, or a redirect to a ``location``. A document gets a sandbox.

    The sandbox of a replay allows scripts.
    """

    body: str | bytes = ""
    status: int = 200
    location: str = ""
    filename: str = ""
    is_document: bool = False
    is_replay: bool = False


def url(page: str, **arguments: object) -> str:
    """Return the relative URL of a page. Names go into the query, where no name can change the path."""
    query = urlencode({name: value for name, value in arguments.items() if value})
    return f"./{page}?{query}" if query else f"./{page}"


@dataclass
class Request:
    """A request for a page. ``error`` says why its form was refused, and ``problems`` are those of the files."""

    site: Site
    book: Gradebook
    visit: Visit
    page: str
    latest: int
    problems: list[str]
    progress: Report | None
    error: str = ""
    _made: int = 0

    def text(self, name: str) -> str:
        """Return a value of the query or the form, or ""."""
        return clean(self.visit.arguments.get(name, [""])[-1]).strip()

    def texts(self, name: str) -> list[str]:
        """Return all values of a field, such as a set of checkboxes."""
        return self.visit.arguments.get(name, [])

    def number(self, name: str) -> int:
        """Return a whole number of the query or the form, or 0."""
        text = self.text(name)
        return int(text) if text.isdecimal() and len(text) < 18 else 0

    def typed(self, name: str, stored: object = "") -> object:
        """Return what a refused form had in a field, so that it is not lost, or else the stored value."""
        return self.text(name) if self.error and name in self.visit.arguments else stored

    @cached_property
    def learners(self) -> dict[str, str]:
        """The names of the class by ID."""
        return read_learners(self.book, self.visit.enrolled)

    @cached_property
    def definitions(self) -> list[Definition]:
        """The assignments of the term."""
        return read_definitions(self.book)

    @cached_property
    def standings(self) -> Standings:
        """The assignment that the URL names. Raises K8sLabError."""
        return Standings(self.book, find_definition(self.book, self.text("name")), self.learners)

    def known_learner(self, learner: str) -> str:
        """Return an ID if the assignment has such a learner. Raises K8sLabError."""
        if learner not in self.standings.names:
            raise K8sLabError(f"the class has no learner {learner!r}: check the ID, or add it on the term's page")
        return learner

    @contextmanager
    def change(self, summary: str, is_fixed: bool = False) -> Iterator[None]:
        """Make a change in the visitor's name. It must not replace what their page did not show."""
        with self.book.change(self.visit.author, summary, seen=self.number("seen"), is_fixed=is_fixed):
            yield
            self._made = self.book.latest() + 1
        self._made = self._made if self.book.latest() >= self._made and not is_fixed else 0

    def action(self, name: str) -> str:
        """Return the URL for a form of this page."""
        kept = {one: self.text(one) for one in ("name", "learner")}
        return url(self.page, **kept, action=name, seen=self.latest, _xsrf=self.visit.xsrf)

    def redirect(self, page: str, **arguments: object) -> Response:
        """Go to a page, which confirms this request's change and offers to undo it."""
        return Response(status=303, location=url(page, **{"done": self._made, **arguments}))

    def with_names(self, summary: str) -> str:
        """Return a change's summary with names in place of the logins that come from LTI."""
        return LTI_LOGIN.sub(lambda found: self.book.get(LEARNER, Key(learner=found[0])) or found[0], summary)

    def show(self, template: str, **values: object) -> Response:
        """Render a page. If it has no field for something that a refused form had, it shows that text for copying."""
        done = self.book.history(1, self.number("done")) if self.number("done") else []
        typed = unsaved.typed_in(self.visit.arguments) if self.error else []
        shared = {"request": self, "site": self.site, "visit": self.visit, "url": url, "done": next(iter(done), None)}
        values = shared | {"has_unsaved": bool(typed), "lost": []} | values
        page = rendering.render(template, values)
        if typed and (lost := unsaved.missing_from(page, typed)):
            page = rendering.render(template, values | {"lost": lost})
        return Response(page, 400 if self.error else 200)
