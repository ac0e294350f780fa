"""The end of an instructor's role when a class list lacks it. `records.is_instructor_now` applies the result."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

from k8slab.classroom.lti import records
from k8slab.classroom.lti.logins import login_for
from k8slab.classroom.lti.members import Enrolments
from k8slab.classroom.lti.records import Course, Denial, Instructors
from k8slab.classroom.lti.roles import Role, course_role


def follow_list(data: Path, course: Course, listed: Enrolments, started: float) -> None:
    """End the role of each instructor whom a complete class list does not confirm, until their next launch.

    ``started`` is the time at which the reading of the list began. Raises K8sLabError or OSError.
    """
    time, roles = datetime.fromtimestamp(started, UTC), _active_roles(course, listed)
    before = records.read_instructors(data) or Instructors(course.issuer, course.course, time)
    confirmed = {login for login, role in roles.items() if role is Role.INSTRUCTOR}
    denied = {login: one for login, one in before.denied.items() if login not in confirmed}
    for login, person in records.read_people(data).items():
        if person.role is not Role.INSTRUCTOR or login in confirmed or person.time > time:
            continue
        # No list has a site's administrator, and Moodle's calls a non-editing teacher a learner. If such a person
        # launches again after a denial, the same entry in a later list is no sign of a withdrawn role.
        is_known_entry = login not in before.listed and login in denied and denied[login].role == roles.get(login)
        if not is_known_entry:
            denied[login] = Denial(time, roles.get(login))
    if denied != before.denied or not confirmed <= before.listed:
        records.write_record(data, Instructors(course.issuer, course.course, time, before.listed | confirmed, denied))


def _active_roles(course: Course, listed: Enrolments) -> dict[str, Role]:
    """Return the role of each member who has an active enrolment, by login."""
    roles = {}
    for sub, rows in listed.items():
        if active := [one for one in rows if one.is_active]:
            roles[login_for(course.issuer, sub)] = course_role(role for one in active for role in one.roles)
    return roles
