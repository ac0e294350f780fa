"""The records that launches leave for the service: the people, the course, and its links to the hub.

Only the hub's process writes them, except for `Instructors`, which only the sender writes. The readers return only
records of the registered issuer and course.
"""

from __future__ import annotations

import hashlib
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import TypeVar

from msgspec import Struct

from k8slab.classroom.lti import files
from k8slab.classroom.lti.logins import is_lti_login
from k8slab.classroom.lti.registration import read_registration
from k8slab.classroom.lti.roles import Role
from k8slab.errors import K8sLabError

#: The time for which a launch proves the role of an instructor. A class list can end the role earlier.
INSTRUCTOR_TIME = timedelta(hours=12)


class Record(Struct, frozen=True):
    """What every record has: the platform's issuer, the course's ID, and the time of the launch."""

    issuer: str
    course: str
    time: datetime


class Person(Record, frozen=True):
    """A person at their latest launch. ``name`` and ``email`` are empty if the platform does not share them."""

    login: str
    sub: str
    role: Role
    name: str = ""
    email: str = ""
    is_test_student: bool = False


class Course(Record, frozen=True):
    """The course and its services. A URL is empty if no launch has had it. ``scopes`` are those for grades."""

    title: str = ""
    line_items_url: str = ""
    memberships_url: str = ""
    scopes: tuple[str, ...] = ()


class Link(Record, frozen=True):
    """A link in the course that somebody has opened. ``id`` is the ID of its resource link.

    ``assignment`` is a name in the gradebook, or empty for a link to anything else. ``line_item_url`` is the link's
    column for grades, or empty.
    """

    id: str
    title: str = ""
    assignment: str = ""
    line_item_url: str = ""


class Denial(Struct, frozen=True):
    """A class list of a certain time that lacked an instructor, or gave them another ``role``."""

    time: datetime
    role: Role | None


class Instructors(Record, frozen=True):
    """What the class lists have said about instructors, by login. ``listed`` are those whom any list has confirmed."""

    listed: frozenset[str] = frozenset()
    denied: dict[str, Denial] = {}


R = TypeVar("R", bound=Record)


def read_people(data: Path) -> dict[str, Person]:
    """Return everybody who has launched, by login. ``data`` is the service's folder. Raises K8sLabError."""
    return {one.login: one for one in _read(data, "people/*.json", Person)}


def read_person(data: Path, login: str) -> Person | None:
    """Return the person with a login, or None. Raises K8sLabError."""
    return next(iter(_read(data, f"people/{login}.json", Person)), None) if is_lti_login(login) else None


def is_instructor_now(data: Path, login: str) -> bool:
    """Return whether a person's latest launch is a recent one of an instructor, which no class list has denied since.

    Raises K8sLabError.
    """
    person = read_person(data, login)
    if person is None or person.role != Role.INSTRUCTOR or datetime.now(UTC) - person.time >= INSTRUCTOR_TIME:
        return False
    instructors = read_instructors(data)
    denial = instructors.denied.get(login) if instructors else None
    return denial is None or denial.time < person.time


def read_instructors(data: Path) -> Instructors | None:
    """Return what the class lists have said about instructors, or None before the first. Raises K8sLabError."""
    return next(iter(_read(data, "instructors.json", Instructors)), None)


def display_name(data: Path, login: str) -> str:
    """Return the name that the platform has given for a login, or else the login."""
    with suppress(K8sLabError):
        if person := read_person(data, login):
            return person.name or person.email or login
    return login


def read_course(data: Path) -> Course | None:
    """Return the course, or None before the first launch. Raises K8sLabError."""
    return next(iter(_read(data, "course.json", Course)), None)


def read_links(data: Path) -> list[Link]:
    """Return the links, with the one that was opened last at the end. Raises K8sLabError."""
    return sorted(_read(data, "links/*.json", Link), key=lambda one: one.time)


def write_record(data: Path, record: Person | Course | Link | Instructors) -> None:
    """Store a record in place of the earlier one for the same person, course or link. Raises OSError."""
    if isinstance(record, Person):
        name = f"people/{record.login}.json"
    elif isinstance(record, Link):
        name = f"links/{hashlib.sha256(record.id.encode()).hexdigest()}.json"
    elif isinstance(record, Instructors):
        name = "instructors.json"
    else:
        name = "course.json"
    files.write(data, data / files.FOLDER / name, record)


def _read(data: Path, pattern: str, kind: type[R]) -> list[R]:
    if (registration := read_registration(data)) is None:
        return []
    found = (files.read(path, kind) for path in sorted((data / files.FOLDER).glob(pattern)))
    return [one for one in found if one and (one.issuer, one.course) == (registration.issuer, registration.course)]
