"""The class from the platform: its class list and its launches, combined and entered into the gradebook."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping

from msgspec import Struct, field
from msgspec.structs import replace

from k8slab.classroom.gradebook import lti_state
from k8slab.classroom.gradebook.lti_state import Member, Membership
from k8slab.classroom.grader.lms.identifiers import IdKind, hub_login, lti_subject, typed
from k8slab.classroom.grader.record import platform_class, values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.lti.logins import login_for
from k8slab.classroom.lti.records import Course, Person
from k8slab.classroom.lti.registration import Registration
from k8slab.classroom.lti.roles import Role, course_role, is_test_student
from k8slab.classroom.lti.services import ListedMember, ServiceError, one_line

AUTHOR, _LIST = "the learning system", "lti class list"
#: A class list by ``sub``. A person may have a row for each of their enrolments.
Enrolments = dict[str, list[ListedMember]]


class _ClassList(Struct):
    """The last complete class list by login, and the time at which its reading began."""

    issuer: str = ""
    course: str = ""
    time: float = 0
    members: dict[str, Member] = field(default_factory=dict)


def by_person(listed: Iterable[ListedMember]) -> Enrolments:
    """Group a complete class list. Raises ServiceError for an empty one, which would withdraw everybody."""
    rows: Enrolments = {}
    for one in listed:
        rows.setdefault(str(one.user_id), []).append(one)
    if not rows or "" in rows:
        raise ServiceError("the learning system's class list is empty, or has a member without an ID")
    return rows


def store_list(book: Gradebook, course: Course, listed: Enrolments, time: float) -> None:
    """Store a complete class list."""
    members = {login_for(course.issuer, sub): _member(sub, rows) for sub, rows in listed.items()}
    lti_state.write_note(book, _LIST, _ClassList(course.issuer, course.course, time, members))


def _member(sub: str, rows: list[ListedMember]) -> Member:
    active = [one for one in rows if one.is_active]
    roles = [role for one in active or rows for role in one.roles]
    membership = _membership(course_role(roles), is_test_student(roles))
    if membership is Membership.LEARNER and not active:
        membership = Membership.LEFT
    first = rows[0]
    name = one_line(first.name) or one_line(f"{first.given_name or ''} {first.family_name or ''}")
    return Member(sub, membership, name, one_line(first.email))


def _membership(role: Role, is_test: bool) -> Membership:
    if is_test:
        return Membership.TEST_STUDENT
    return Membership.LEARNER if role is Role.LEARNER else Membership.STAFF


def _combined(listed: _ClassList, people: Mapping[str, Person], known: Mapping[str, Member]) -> dict[str, Member]:
    """Return the members by login. Of a list and a launch the newer counts, and an empty name erases none."""
    found = {}
    for login in sorted({*listed.members, *people, *known}):
        sources = [listed.members[login]] if login in listed.members else []
        is_current = bool(sources)
        if person := people.get(login):
            membership = _membership(person.role, person.is_test_student)
            is_newer = person.time.timestamp() > listed.time
            launched = Member(person.sub, membership, one_line(person.name), one_line(person.email))
            sources.insert(0 if is_newer else len(sources), launched)
            is_current |= is_newer
        # A platform may mark its test student in only one of the two.
        is_test = any(one.membership is Membership.TEST_STUDENT for one in sources)
        if login in known:
            # A launch that is older than the list must not bring back an old name.
            sources.insert(1 if is_current else 0, known[login])
        name, email = (next(filter(None, (getattr(one, part) for one in sources)), "") for part in ("name", "email"))
        member = replace(sources[0], name=name, email=email)
        # Moodle's list calls a non-editing teacher a learner, and only their launch has the right role.
        if person and person.role is Role.INSTRUCTOR:
            member = replace(member, membership=Membership.STAFF)
        elif is_test:
            member = replace(member, membership=Membership.TEST_STUDENT)
        has_left = not is_current and member.membership is Membership.LEARNER
        found[login] = replace(member, membership=Membership.LEFT) if has_left else member
    return found


def enrol(book: Gradebook, registration: Registration, read_people: Callable[[], Mapping[str, Person]]) -> None:
    """Enter what has changed on the platform. What an instructor has changed here stays until then."""
    issuer = registration.issuer

    def read() -> tuple[dict[str, Member], dict[str, Member]]:
        known, listed = lti_state.read_members(book), lti_state.read_note(book, _LIST, _ClassList)
        # The hub may have been registered anew, and the same `sub` is another person on another platform.
        if (listed.issuer, listed.course) != (issuer, registration.course):
            listed = _ClassList()
        own = {login: one for login, one in known.items() if login == login_for(issuer, one.sub)}
        return known, _combined(listed, read_people(), own)

    known, members = read()
    if members == known and not _unrecorded(book, members, read_people()):
        return
    with book.change(AUTHOR, "Read the course's members", is_fixed=True):
        # Another thread may have done the same before this one got the lock.
        known, members = read()
        # A teacher or a test student who has tried the hub gets a row, so that `store_members` withdraws it.
        for login in sorted(_unrecorded(book, members, read_people()) - book.learners(values.LEARNER)):
            book.put(values.LEARNER, Key(learner=login), members[login].name)
        rows, stored = book.learners(values.LEARNER) | lti_state.rows_of_merged(book).keys(), []
        for login, member in members.items():
            has_new_name = login not in rows or login not in known or known[login].name != member.name
            identifiers = [lti_subject(issuer, member.sub), hub_login(login)]
            identifiers += [typed(IdKind.ADDRESS, member.email)] if "@" in member.email else []
            is_learner = member.membership is Membership.LEARNER
            stored.append(platform_class.Member(identifiers, member.name if has_new_name else "", is_learner))
        platform_class.store_members(book, stored)
        lti_state.write_note(book, lti_state.MEMBERS, members)


def _unrecorded(book: Gradebook, members: Mapping[str, Member], people: Mapping[str, Person]) -> set[str]:
    """Return the members whom the pages would count as learners, and whose enrolment the gradebook lacks."""
    launched = {login for login, one in people.items() if one.role is Role.LEARNER}
    counted = (launched | book.learners(values.VERSION) | book.learners(values.LEARNER)) & members.keys()
    return counted - book.learners(values.MEMBER) - lti_state.rows_of_merged(book).keys()
