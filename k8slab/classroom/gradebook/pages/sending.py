"""The parts of the pages for an LTI platform: the class list, each learner's sent mark, and the choices about them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection
from contextlib import suppress
from typing import NamedTuple

from k8slab.classroom.gradebook import lti_state
from k8slab.classroom.gradebook.lti_state import (
    CHOICE,
    UNDECIDED,
    Column,
    Connection,
    Delivery,
    GradingType,
    Membership,
    Recipient,
    Retry,
    State,
    Status,
)
from k8slab.classroom.gradebook.web import Request, Response
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Key
from k8slab.classroom.grader.record.definitions import find_definition
from k8slab.classroom.grader.record.manual_points import read_points
from k8slab.errors import K8sLabError

#: The states in the order of the table: first those that need the instructor.
_ORDER = (
    State.WITHHELD,
    *UNDECIDED,
    State.REFUSED,
    State.LEFT_THERE,
    State.NOT_SENT,
    State.RETRYING,
    State.WAITING,
    State.ACCEPTED,
    State.KEPT,
    State.CONFIRMED,
)


class Row(NamedTuple):
    """A learner's row in the table of sent marks."""

    learner: str
    name: str
    mark: values.Published | None
    state: State
    delivery: Delivery
    why_not: str

    @property
    def can_decide(self) -> bool:
        """Whether the instructor can choose between the platform's entry and our mark."""
        return self.state in (*UNDECIDED, State.KEPT)


class Sending(NamedTuple):
    """What the page shows of an assignment. ``obstacle`` keeps all of its marks from being sent.

    ``grading_type`` is None while the page has to ask for it.
    """

    name: str
    column: Column | None
    grading_type: GradingType | None
    offered: list[Column]
    rows: list[Row]
    obstacle: Retry | None
    is_launched: bool
    is_looking: bool
    members: Collection[str]

    @property
    def counts(self) -> Counter[State]:
        """The number of rows in each state."""
        return Counter(one.state for one in self.rows)

    @property
    def shared_names(self) -> set[str]:
        """The names that several rows have."""
        return {name for name, count in Counter(one.name for one in self.rows).items() if name and count > 1}

    @property
    def is_busy(self) -> bool:
        """Whether the sender will change something without the instructor."""
        is_planned = any(
            one.delivery.retry.due for one in self.rows if not one.why_not and one.state is not State.WITHHELD
        )
        return self.is_looking or is_planned or State.WAITING in self.counts


class ClassList(NamedTuple):
    """What the term's page shows of the platform's class list."""

    status: Status
    counts: Counter[Membership]
    is_reading: bool
    failure: Retry | None


def class_list_of(request: Request) -> ClassList | None:
    """Return the state of the class list, or None without a platform."""
    if request.site.lti is None:
        return None
    book, status = request.book, lti_state.read_status(request.book)
    is_requested = lti_state.requests_for(book) != status.class_list_request
    is_wanted = is_requested or not (status.class_list_time or status.class_list.problem)
    failure = status.pause if is_wanted else status.class_list
    counts = Counter(one.membership for one in lti_state.read_members(book).values())
    is_reading = bool(status.class_list_url) and is_wanted and (request.site.lti.is_working or not failure.problem)
    return ClassList(status, counts, is_reading, failure if failure.problem and not is_reading else None)


def sending_of(request: Request) -> Sending | None:
    """Return the state of the assignment that the URL names, or None without a platform."""
    if request.site.lti is None:
        return None
    # This is read first, so that a page which stops following has the results of the round.
    is_working, book = request.site.lti.is_working, request.book
    definition, status = find_definition(book, request.text("name")), lti_state.read_status(book)
    name = definition.assignment.name
    offered, column = status.offered.get(name, []), lti_state.column_of(book, status, name)
    found = (_row(request, name, column, one) for one in lti_state.recipients(book, definition, column))
    rows = sorted(filter(None, found), key=lambda one: (_ORDER.index(one.state), (one.name or one.learner).casefold()))
    obstacles = status.pause, status.reading.get(name, Retry()), status.finding_columns
    obstacle = next((one for one in obstacles if one.problem), None)
    is_looking = status.is_launched and (is_working or (name not in status.offered and not obstacle))
    grading_type, members = lti_state.grading_type_of(book, column), lti_state.read_members(book)
    return Sending(name, column, grading_type, offered, rows, obstacle, status.is_launched, is_looking, members)


def _row(request: Request, name: str, column: Column | None, one: Recipient) -> Row | None:
    """Return a learner's row, or None if they have no published mark and the platform has none of ours."""
    book, why_not = request.book, one.why_not
    delivery = lti_state.read_delivery(book, column, one.sub) if column else Delivery()
    published = book.get(values.PUBLISHED, Key(name, one.learner))
    choice = book.get(CHOICE, lti_state.choice_key(name, one.learner, column)) if column else None
    if one.mark is None:
        is_missing = delivery.mark is None and delivery.state is State.CONFLICT
        if delivery.may_be_there and not (is_missing and choice == delivery.replace_token):
            state = State.CONFLICT if is_missing else State.LEFT_THERE
        elif published:
            state = State.NOT_SENT
        else:
            return None
    elif column is None:
        state, why_not = State.NOT_SENT, "the assignment has no column yet"
    elif one.is_withheld:
        state = State.WITHHELD
    elif (delivery.mark, delivery.request) != (one.mark, lti_state.requests_for(book, name)):
        state = State.WAITING
    elif delivery.state in UNDECIDED:
        choices = {delivery.replace_token: State.WAITING, delivery.keep_token: State.KEPT}
        state = choices.get(choice or "", delivery.state)
    else:
        state = delivery.state
    return Row(one.learner, request.learners.get(one.learner, ""), published, state, delivery, why_not)


def _connection(request: Request) -> Connection:
    if request.site.lti is None:
        raise K8sLabError("this gradebook is not connected to a learning system by LTI")
    return request.site.lti


def show_part(request: Request) -> Response:
    """Render only an assignment's section, or else that of the class list, for the script that keeps it current."""
    _connection(request)
    # The section's forms belong to the page that shows it.
    if request.text("name"):
        request.page = "publish"
        return request.show("sending", sending=sending_of(request))
    request.page = ""
    return request.show("lti_class", lti_class=class_list_of(request))


def read_again(request: Request) -> Response:
    """Have an assignment's column read again and its failed marks sent, or else the class list read."""
    connection, name = _connection(request), request.text("name")
    name = name and find_definition(request.book, name).assignment.name
    lti_state.add_request(request.book, name)
    connection.wake()
    return _back(request, name)


def decide(request: Request) -> Response:
    """Keep or replace the entries that the form showed, for one learner or for all in conflict.

    For a learner who now gets no mark, `replace` only dismisses the conflict.
    """
    connection, sending = _connection(request), sending_of(request)
    assert sending is not None
    is_kept, learner = bool(request.text("keep")), request.text("keep") or request.text("replace")
    rows = {one.learner: one for one in sending.rows if one.can_decide}
    learners = [learner] if learner else request.texts("open")
    for one in learners:
        if one not in rows or rows[one].delivery.replace_token != request.text(f"shown:{one}"):
            raise K8sLabError("a grade or a mark has changed since you opened the page: look at the table again")
    whom = rows[learners[0]].name or learners[0] if len(learners) == 1 else f"{len(learners)} learners"
    title = find_definition(request.book, sending.name).assignment.title
    verb = "keep" if is_kept else "replace" if all(rows[one].delivery.mark for one in learners) else "leave"
    with request.change(f"Chose to {verb} the learning system's grade of {whom} in {title}"):
        for one in learners:
            assert sending.column is not None
            token = rows[one].delivery.keep_token if is_kept else rows[one].delivery.replace_token
            request.book.put(CHOICE, lti_state.choice_key(sending.name, one, sending.column), token)
    connection.wake()
    return request.redirect("publish", name=sending.name) if is_kept else _back(request, sending.name)


def choose_column(request: Request) -> Response:
    """Store the column that an assignment's marks go to."""
    connection, sending = _connection(request), sending_of(request)
    assert sending is not None
    column = next((one for one in sending.offered if one.url == request.text("line-item")), None)
    if column is None:
        raise K8sLabError("the learning system does not offer this column now: choose again")
    title = find_definition(request.book, sending.name).assignment.title
    with request.change(f"Chose the learning system's column {column.label} for {title}"):
        request.book.put(lti_state.CHOSEN_COLUMN, Key(sending.name), column.url)
    connection.wake()
    return request.redirect("publish", name=sending.name)


def set_grading_type(request: Request) -> Response:
    """Store how the assignment's column counts, which releases its partial marks."""
    connection, sending = _connection(request), sending_of(request)
    assert sending is not None
    if sending.column is None or not sending.column.is_canvas:
        raise K8sLabError("this assignment has no column in Canvas yet: link it in your course, and open that link")
    if request.text("line-item") not in ("", sending.column.url):
        raise K8sLabError("the assignment has another column since you opened the page: answer for that one")
    grading_type = _grading_type_in(request)
    how = "in points" if grading_type.pass_percent is None else f"as complete from {grading_type.pass_percent:g}%"
    with request.change(f"Said that Canvas's column {sending.column.label} counts {how}"):
        request.book.put(lti_state.GRADING_TYPE, Key(item=sending.column.url), grading_type)
    connection.wake()
    return _back(request, sending.name)


def _grading_type_in(request: Request) -> GradingType:
    """Return the form's answer. Raises K8sLabError."""
    if request.text("grading_type") == "points":
        return GradingType()
    if request.text("grading_type") != "pass_fail":
        raise K8sLabError("say how the column counts: grading_type must be points or pass_fail")
    with suppress(K8sLabError):
        percent = read_points(request.text("pass_percent").removesuffix("%"), "the pass mark")
        if percent is not None and 0 < percent <= 100:
            return GradingType(percent)
    raise K8sLabError("Complete/Incomplete needs a pass mark: give a percentage above 0 and up to 100, such as 60")


def _back(request: Request, name: str) -> Response:
    """Return to the section's first button. The page offers no undo, because the platform's grades have none."""
    response = request.redirect("publish" if name else "", name=name, done=0)
    return response._replace(location=f"{response.location}#lti-read")
