"""A person's role in the course, from the roles in a launch or in the platform's class list."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from enum import StrEnum

_MEMBERSHIP = "http://purl.imsglobal.org/vocab/lis/v2/membership"
_TEST_USER = "http://purl.imsglobal.org/vocab/lti/system/person#TestUser"


class Role(StrEnum):
    """What a person may do on the hub. `NONE` is for everybody else, such as an observer or a site's administrator."""

    LEARNER = "learner"
    INSTRUCTOR = "instructor"
    NONE = "none"


def course_role(roles: Iterable[str]) -> Role:
    """Return the role that some LTI roles give. Only course roles count, and a learner is never an instructor."""
    principal = set(map(_principal_role, roles))
    if "Learner" in principal:
        return Role.LEARNER
    # Open edX sends only the course role Administrator for a course's owner.
    return Role.INSTRUCTOR if principal & {"Instructor", "Administrator"} else Role.NONE


def is_test_student(roles: Collection[str]) -> bool:
    """Return whether some LTI roles are those of a learner whom the platform has made up, as for Student View."""
    return _TEST_USER in roles and course_role(roles) is Role.LEARNER


def _principal_role(role: str) -> str:
    """Return `Instructor` for `membership#Instructor`, and for a sub-role such as `membership/Instructor#Grader`."""
    if role.startswith((f"{_MEMBERSHIP}#", f"{_MEMBERSHIP}/")):
        return role[len(_MEMBERSHIP) + 1 :].partition("#")[0]
    # LTI 1.3 still allows a course role's simple name, which Moodle's class list uses. Any other URI matches nothing.
    return role
