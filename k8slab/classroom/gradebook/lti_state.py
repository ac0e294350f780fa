"""What a gradebook knows about its LTI platform: the members, the columns, and how far each mark has been sent.

`classroom/lti/sender.py` writes this state as notes, and the pages read it. The pages write only an instructor's
choices and requests, so the two never write the same value. Times are Unix timestamps.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable
from datetime import datetime
from enum import StrEnum
from typing import NamedTuple, Protocol, TypeVar

import msgspec
from msgspec import Struct, field
from msgspec.structs import replace

from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook, Key, Kind
from k8slab.classroom.grader.record.excuses import read_excused

STATUS, MEMBERS = "lti status", "lti members"
T = TypeVar("T")


class Connection(Protocol):
    """What the pages use of the sender. ``problem`` says why it cannot work, if the fault is on the hub."""

    problem: str

    @property
    def is_working(self) -> bool:
        """Whether it is in a round, or about to start one."""

    def wake(self) -> None:
        """Start a round now."""


class Membership(StrEnum):
    """What a person is in the course. `LEFT` is for those who are inactive, or whom the class list no longer has."""

    LEARNER = "learner"
    STAFF = "staff"
    LEFT = "left"
    TEST_STUDENT = "test student"

    @property
    def can_get_marks(self) -> bool:
        """Whether marks are sent, unless the row is withdrawn. A test student's is, until an instructor enrols it."""
        return self in (Membership.LEARNER, Membership.TEST_STUDENT)


class Member(Struct, frozen=True):
    """A person in the course. ``sub`` is their permanent ID on the platform."""

    sub: str
    membership: Membership
    name: str = ""
    email: str = ""


class Mark(Struct, frozen=True):
    """A published mark as it is sent. ``submitted`` is the time of the newest hand-in that counts."""

    score: float
    maximum: float
    comment: str
    submitted: datetime | None = None


class Entry(Struct, frozen=True):
    """What the platform has for a learner in a column."""

    score: float | None
    maximum: float
    comment: str


class Column(Struct, frozen=True):
    """A column of the platform's gradebook, which the standard calls a line item."""

    url: str
    label: str = ""
    maximum: float | None = None

    @property
    def is_moodle(self) -> bool:
        """Whether the URL is one of Moodle's."""
        return "/mod/lti/services.php/" in self.url

    @property
    def is_canvas(self) -> bool:
        """Whether the URL is one of Canvas's."""
        return "/api/lti/courses/" in self.url

    @property
    def is_open_edx(self) -> bool:
        """Whether the URL is one of Open edX's."""
        return "/lti-ags" in self.url


class GradingType(Struct, frozen=True):
    """How an instructor says that a column counts: in points, or as complete from ``pass_percent`` upwards."""

    pass_percent: float | None = None

    def applied_to(self, mark: Mark) -> Mark:
        """Return the mark that makes the column show the right grade."""
        if self.pass_percent is None:
            return mark
        has_passed = round(100 * mark.score / mark.maximum, 6) >= self.pass_percent
        return replace(mark, score=mark.maximum if has_passed else 0.0)


class Retry(Struct, frozen=True):
    """The failures in a row of one job, and the last one's message. ``due`` is its next try, or 0 for none."""

    problem: str = ""
    failures: int = 0
    due: float = 0


class State(StrEnum):
    """How far a mark has been sent. The values are the words on the page. Only the pages use the last four."""

    WAITING = "waiting"
    RETRYING = "retrying"
    ACCEPTED = "sent, not read back"
    CONFIRMED = "sent and read back"
    DIFFERS = "sent, but differs"
    CONFLICT = "conflict"
    UNREADABLE = "cannot be read"
    REFUSED = "refused"
    KEPT = "kept"
    NOT_SENT = "not sent"
    LEFT_THERE = "still there"
    WITHHELD = "needs your answer"


#: The states in which a mark is sent only if an instructor says so.
UNDECIDED = State.CONFLICT, State.DIFFERS, State.UNREADABLE


class Delivery(Struct):
    """The sending of marks to one learner's cell. ``state`` is about ``mark``, and ``there`` was read at ``time``.

    ``confirmed`` is the last mark that was read back, and ``confirmed_as`` the platform's form of it. ``attempts`` are
    the later marks that may have arrived, and ``accepted`` is the one for which the platform last answered with
    success. ``submitted`` is the hand-in that the platform knows of, and ``replaced`` the last entry that an instructor
    chose to replace. ``writes`` counts successes, so that such a choice serves only once. ``forced`` is the mark that
    an instructor chose to send although the hub could not find the one before it.
    """

    mark: Mark | None = None
    state: State = State.WAITING
    retry: Retry = Retry()
    there: Entry | None = None
    time: float = 0
    confirmed: Mark | None = None
    confirmed_as: Entry | None = None
    attempts: list[Mark] = []
    accepted: Mark | None = None
    submitted: datetime | None = None
    replaced: Entry | None = None
    timestamp: int = 0
    writes: int = 0
    request: int = 0
    forced: Mark | None = None

    @property
    def may_be_there(self) -> bool:
        """Whether the platform may have a mark of ours."""
        return bool(self.confirmed or self.attempts)

    @property
    def last_sent(self) -> Mark | None:
        """The newest mark that the platform may have."""
        return self.attempts[-1] if self.attempts else self.confirmed

    @property
    def replace_token(self) -> str:
        """The choice that lets this mark replace this entry, once. Without a mark, it dismisses the conflict."""
        return f"replace {_digest(self.there, self.state is State.UNREADABLE, self.mark, self.writes)}"

    @property
    def keep_token(self) -> str:
        """The choice that keeps this entry, also if the mark changes."""
        return f"keep {_digest(self.there, self.state is State.UNREADABLE, self.writes)}"


class Status(Struct):
    """The state of the connection. While ``pause`` is due, nothing is requested.

    ``demanded`` is the end of a pause that the platform has asked for. ``source`` has the issuer and the course's ID.
    The dictionaries are by assignment, and ``offered`` has the columns among which an instructor can choose.
    """

    pause: Retry = Retry()
    demanded: float = 0
    source: list[str] = []
    course: str = ""
    class_list_url: str = ""
    class_list: Retry = Retry()
    class_list_time: float = 0
    class_list_request: int = 0
    finding_columns: Retry = Retry()
    columns: dict[str, Column] = field(default_factory=dict)
    offered: dict[str, list[Column]] = field(default_factory=dict)
    reading: dict[str, Retry] = field(default_factory=dict)

    @property
    def is_launched(self) -> bool:
        """Whether a launch has told the hub where the platform's services are."""
        return bool(self.source)


class Recipient(NamedTuple):
    """A learner with a published mark, or a member who may have had one. Without a ``mark``, ``why_not`` says why.

    A mark that ``is_withheld`` waits for the column's grading type.
    """

    learner: str
    sub: str
    mark: Mark | None
    why_not: str = ""
    is_withheld: bool = False


CHOICE = Kind("lti choice", str)  # assignment, learner, item: the column's URL; the value is a token of `Delivery`
CHOSEN_COLUMN = Kind("lti column", str)  # assignment; the value is the column's URL
GRADING_TYPE = Kind("lti grading type", GradingType)  # item: the column's URL


def _digest(*parts: object) -> str:
    return hashlib.sha256(msgspec.json.encode(parts)).hexdigest()[:20]


def read_note(book: Gradebook, name: str, kind: type[T]) -> T:
    """Return a note that holds a JSON object, or the empty value of its type."""
    return msgspec.json.decode(book.note(name) or "{}", type=kind)


def write_note(book: Gradebook, name: str, value: object) -> None:
    """Write a note as JSON."""
    book.set_note(name, msgspec.json.encode(value).decode())


def read_status(book: Gradebook) -> Status:
    """Return the state of the connection."""
    return read_note(book, STATUS, Status)


def read_members(book: Gradebook) -> dict[str, Member]:
    """Return the members of the course by their login on the hub."""
    return read_note(book, MEMBERS, dict[str, Member])


def column_of(book: Gradebook, status: Status, assignment: str) -> Column | None:
    """Return an assignment's column. An instructor's choice counts at once."""
    chosen = book.get(CHOSEN_COLUMN, Key(assignment))
    offered = status.offered.get(assignment, [])
    return next((one for one in offered if one.url == chosen), status.columns.get(assignment))


def grading_type_of(book: Gradebook, column: Column | None) -> GradingType | None:
    """Return how a column counts, or None if an instructor has yet to say so.

    In a Complete/Incomplete column, Canvas counts any score above 0 as complete, and no LTI message shows that type.
    """
    if column is None or not column.is_canvas:
        return GradingType()
    return book.get(GRADING_TYPE, Key(item=column.url))


def _delivery_note(column: Column, sub: str) -> str:
    return f"lti delivery {_digest(column.url, sub)}"


def read_delivery(book: Gradebook, column: Column, sub: str) -> Delivery:
    """Return the delivery to a learner's cell. It is keyed by ``sub``, so a merge of rows cannot move it."""
    return read_note(book, _delivery_note(column, sub), Delivery)


def write_deliveries(book: Gradebook, column: Column, deliveries: Iterable[tuple[str, Delivery]]) -> None:
    """Store some deliveries, each with its ``sub``."""
    book.set_notes({_delivery_note(column, sub): msgspec.json.encode(one).decode() for sub, one in deliveries})


def requests_for(book: Gradebook, assignment: str = "") -> int:
    """Return how often instructors have asked to read an assignment's column again, or else the class list."""
    return int(book.note(f"lti requests {assignment}") or 0)


def add_request(book: Gradebook, assignment: str = "") -> None:
    """Ask the sender to read an assignment's column again, or else the class list."""
    book.set_note(f"lti requests {assignment}", str(requests_for(book, assignment) + 1))


def recipients(book: Gradebook, definition: values.Definition, column: Column | None) -> list[Recipient]:
    """Return who gets which mark in an assignment's column. Only what is published counts."""
    members, withdrawn = read_members(book), book.learners(values.WITHDRAWN)
    excused = read_excused(book, definition.subjects)
    published = {key.learner: one for key, one in book.all(values.PUBLISHED, [definition.assignment.name]).items()}
    times = {one.folder: one.time for one in book.all(values.VERSION, definition.subjects).values()}
    accounts, grading_type = _accounts(book, members), grading_type_of(book, column)
    found = []
    for learner in sorted({*published, *accounts}):
        own = accounts.get(learner, [])
        active = [one for one in own if one.membership.can_get_marks]
        sub = (active or own)[0].sub if own else ""
        mark = _mark(published[learner], times) if learner in published else None
        if learner in excused:
            why_not = "the learner is excused"
        elif mark is None:
            why_not = "the learner has no published mark"
        elif not active:
            why_not = "the course has no such learner" if not own else _WHY_NO_LEARNER[own[0].membership]
        elif active[1:]:
            why_not = "this row has several accounts in the course: separate them, or remove one from the course"
        elif learner in withdrawn:
            why_not = "the learner is withdrawn"
        elif mark.score < 0 or mark.maximum <= 0:
            why_not = "LTI takes no negative mark, and none with a maximum of 0: change the mark, or enter it there"
        else:
            why_not = ""
        if mark is None or why_not:
            found.append(Recipient(learner, sub, None, why_not))
        elif grading_type is None:
            found.append(Recipient(learner, sub, mark, is_withheld=0 < mark.score < mark.maximum))
        else:
            found.append(Recipient(learner, sub, grading_type.applied_to(mark)))
    return found


_WHY_NO_LEARNER = {
    Membership.STAFF: "this person is not a learner in the course",
    Membership.LEFT: "the learner is no longer active in the course",
}


def rows_of_merged(book: Gradebook) -> dict[str, str]:
    """Return the row that each merged ID now belongs to."""
    return {key.item: key.learner for key in book.keys(values.MERGED)}


def _accounts(book: Gradebook, members: dict[str, Member]) -> dict[str, list[Member]]:
    """Return the members by their row in the gradebook, which has several after a merge."""
    merged, found = rows_of_merged(book), dict[str, list[Member]]()
    for login, member in members.items():
        found.setdefault(merged.get(login, login), []).append(member)
    return found


def _mark(published: values.Published, times: dict[str, datetime]) -> Mark | None:
    if published.score is None or published.max_score is None:
        return None
    # The learner's feedback shows two decimals, and the platform must show the same mark.
    score, maximum = round(published.score, 2), round(published.max_score, 2)
    submitted = max((times[folder] for folder in published.versions if folder in times), default=None)
    return Mark(score, maximum, published.comment or f"{score:g} of {maximum:g} points.", submitted)


def choice_key(assignment: str, learner: str, column: Column) -> Key:
    """Return the key of an instructor's choice for a learner's cell."""
    return Key(assignment, learner, column.url)
