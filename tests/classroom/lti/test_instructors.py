"""A class list ends the role of an instructor whom it does not confirm."""

import time

import pytest

pytest.importorskip("pylti1p3")

from k8slab.classroom.lti.records import is_instructor_now
from k8slab.classroom.lti.roles import Role
from tests.classroom.lti.mock_fixtures import family, hub, platform  # noqa: F401
from tests.classroom.lti.mock_platform import DROP, login, member

# ruff: noqa: F811


@pytest.fixture(autouse=True)
def _real_time(platform):
    platform.now = time.time()


def has_role(hub, sub):
    return is_instructor_now(hub.data, login(sub))


@pytest.mark.parametrize(
    "entry",
    [
        None,
        {"role": "Learner"},
        {"role": "Mentor"},
        *({"role": "Instructor", "status": one} for one in ("Inactive", "Deleted")),
    ],
)
def test_the_role_ends_with_each_list_that_withdraws_it(hub, platform, entry):
    hub.launch("tom", "Tom", Role.INSTRUCTOR)
    hub.run(1)
    platform.members[2:3] = [member("tom", **entry)] if entry else []
    for _ in range(2):
        assert has_role(hub, "tom")
        hub.run(3600)
        hub.restart()
        assert not has_role(hub, "tom")
        hub.launch("tom", "Tom", Role.INSTRUCTOR)


@pytest.mark.parametrize("fault", [DROP, 403, (200, {}, {}), "empty"])
def test_a_list_that_fails_or_is_empty_ends_no_role(hub, platform, fault):
    hub.launch("tom", "Tom", Role.INSTRUCTOR)
    if fault == "empty":
        platform.members = []
    else:
        platform.fail("members", fault, about="from=2")
    assert "members" in hub.run(1) and hub.status().class_list.problem and has_role(hub, "tom")


def test_a_list_that_began_before_the_launch_ends_no_role(hub, platform):
    platform.fail("members", lambda: hub.launch("new", "New", Role.INSTRUCTOR), about="from=2")
    hub.run()
    assert has_role(hub, "new")


def test_those_whom_no_list_calls_instructors_confirm_their_role_once(hub, platform):
    """`admin` is a site's administrator, and `bob` a non-editing teacher, whom Moodle lists as a learner."""
    for is_kept in (False, True, True):
        for sub in ("admin", "bob"):
            hub.launch(sub, "", Role.INSTRUCTOR)
        hub.read_again()
        hub.read_again()
        assert has_role(hub, "admin") == has_role(hub, "bob") == is_kept
    del platform.members[1]
    hub.read_again()
    assert has_role(hub, "admin") and not has_role(hub, "bob")
