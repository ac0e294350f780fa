"""The class list of an LTI platform, and the launches that add to it."""

import csv
import io
from datetime import UTC, datetime

import pytest
from msgspec.structs import replace

pytest.importorskip("pylti1p3")

from k8slab.classroom.lti.logins import login_for
from k8slab.classroom.lti.records import Course, write_record
from k8slab.classroom.lti.registration import read_registration, write_registration
from k8slab.classroom.lti.roles import Role
from tests.classroom.gradebook.classes import NAME, result
from tests.classroom.lti.mock_fixtures import family, hub, platform  # noqa: F401
from tests.classroom.lti.mock_platform import DROP, ROLE, SCOPES, TEST_USER, login, member, text_of

# ruff: noqa: F811
thorough = pytest.mark.thorough


def names(hub):
    """Return the names in the term's CSV file by login."""
    return {row[0]: row[1] for row in list(csv.reader(io.StringIO(hub.get("export").decode("utf-8-sig"))))[1:]}


def expected(**by_sub):
    return {login(sub): name for sub, name in by_sub.items()}


@pytest.mark.parametrize(
    "link",
    [
        '<{}>; rel="next"',
        '<x>; rel="first", <{}>; type="a"; rel=next',
        pytest.param('<{}>;rel="last next"', marks=thorough),
    ],
)
def test_all_pages_are_read_and_only_learners_get_rows(hub, platform, link):
    platform.next_link = link
    platform.members += [
        member("Ann", "Ann"),
        {"user_id": 7, "roles": ["Learner"], "given_name": "Di", "family_name": "Wu"},
        member("eve", '=1+1<img src="x">\n\x1b'),
        member("fay", role="Mentor"),
        member("gus", status="Inactive"),
    ]
    assert hub.run().count("members") == 5
    assert names(hub) == expected(
        ann="Ann", bob="Bob", cem="Cem", Ann="Ann", eve='\'=1+1<img src="x">', **{"7": "Di Wu"}
    )
    assert "<img src" not in hub.get("")
    assert 'Last read: <time datetime="2026-03-12T00:00:00+00:00">' in hub.section("")
    assert "Learners: 6. Teachers and others: 2. No longer active: 1." in text_of(hub.section(""))


def test_work_stays_with_its_sub_through_new_names_and_absence(hub, platform):
    hub.run()
    hub.give(ann=6, bob=7, cem=8)
    marks, everybody = hub.marks(), platform.members
    platform.members = [member("cem", "Ann"), member("ann", "Cem", status="Inactive")]
    hub.read_again()
    assert names(hub) == expected(cem="Ann") and platform.grades() == {"cem": 80}
    platform.members = everybody
    hub.run(3600)
    assert hub.marks() == marks and platform.grades() == {"ann": 60, "bob": 70, "cem": 80}


def test_an_instructors_changes_stay_until_the_platform_changes(hub, platform):
    hub.run()
    assert hub.do("person", "withdraw", learner=login("bob"), accept="yes") == ""
    assert hub.do("", "add-learner", id=login("ann"), full_name="Annie") == ""
    platform.members[3]["name"] = "Learner C."
    hub.read_again()
    assert names(hub) == expected(ann="Annie", cem="Learner C.")


@pytest.mark.parametrize(
    "answer",
    [
        DROP,
        (200, {}, {}),
        *(pytest.param(one, marks=thorough) for one in (500, 403, (200, "<html>", {}), (200, {"members": [{}]}, {}))),
    ],
)
def test_a_list_that_fails_halfway_changes_nothing(hub, platform, answer):
    hub.run()
    before, read = names(hub), hub.status().class_list_time
    platform.members[0]["name"] = "Anna"
    platform.fail("members", answer, about="from=2")
    hub.give(cem=5)
    hub.read_again()
    assert (names(hub), hub.status().class_list_time) == (before, read) and platform.grades() == {"cem": 50}
    assert "the class is unchanged" in hub.section("")
    hub.read_again()
    assert names(hub)[login("ann")] == "Anna" and "unchanged" not in hub.section("")


@thorough
@pytest.mark.parametrize("fault", ["empty", "endless"])
def test_an_empty_or_endless_list_withdraws_nobody(hub, platform, fault):
    hub.run()
    before = names(hub)
    if fault == "empty":
        platform.members = []
    else:
        platform.next_link = '</members>; rel="next"'
    assert len(hub.read_again()) < 5 and names(hub) == before and "the class is unchanged" in hub.section("")


def test_launches_give_the_names_without_a_class_list(hub, platform):
    hub.record_course(memberships_url="")
    hub.launch("ann", "Ann")
    hub.launch("tom", "Tom", Role.INSTRUCTOR)
    (hub.data / f"submissions/{NAME}/{login('tom')}+{NAME}+2026-03-09 10_00_00.000000 UTC+v1").mkdir(parents=True)
    assert names(hub) == expected(ann="Ann")
    hub.store(result(login("ann"), 6))
    hub.publish()
    assert "members" not in hub.run() and platform.grades() == {"ann": 60}
    assert "gives the hub no class list" in hub.section("")


def test_the_newer_of_a_list_and_a_launch_counts(hub, platform):
    hub.launch("ann", "Old name")
    hub.launch("zoe", "Zoe")
    platform.members[1]["name"] = None
    hub.launch("bob", "Bob")
    hub.run(1)
    assert names(hub) == expected(ann="Ann", bob="Bob", cem="Cem")
    hub.launch("zoe", "Zoe")
    hub.launch("cem", "")
    assert names(hub) == expected(ann="Ann", bob="Bob", cem="Cem", zoe="Zoe")


def test_a_teacher_whom_the_list_calls_a_learner_is_known_by_their_launch(hub, platform):
    hub.launch("bob", "Bob", Role.INSTRUCTOR)
    hub.run(1)
    assert names(hub) == expected(ann="Ann", cem="Cem")


@pytest.mark.parametrize("marked_in", ["list", "launch", "both"])
def test_a_test_student_counts_only_if_an_instructor_enrols_it(hub, platform, marked_in):
    roles = [ROLE + "Learner", *([TEST_USER] if marked_in != "launch" else [])]
    platform.members.append(member("view", roles=roles))
    hub.run()
    hub.enrolled = [login("view")]
    hub.launch("view", "View", is_test_student=marked_in != "list")
    assert names(hub) == expected(ann="Ann", bob="Bob", cem="Cem")
    hub.give(ann=6, view=1)
    hub.read_again()
    assert names(hub) == expected(ann="Ann", bob="Bob", cem="Cem") and platform.grades() == {"ann": 60}
    assert "Learners: 3. Teachers and others: 1. Test students, who are not counted: 1." in text_of(hub.section(""))
    assert hub.do("person", "withdraw", learner=login("view"), accept="no") == ""
    hub.publish()
    hub.read_again()
    assert platform.grades() == {"ann": 60, "view": 10}


@pytest.mark.parametrize(
    "entry", [{"status": "Inactive"}, {"status": "Deleted"}, {"role": "Mentor"}, {"roles": ["Learner", TEST_USER]}]
)
def test_a_user_of_the_hub_or_a_result_does_not_make_a_learner(hub, platform, entry):
    platform.members += [member("dee", **entry), member("eli", **entry)]
    hub.launch("dee", "Dee")
    hub.enrolled = [login("dee")]
    hub.run(1)
    hub.give(ann=6, eli=3)
    hub.run(1)
    assert names(hub) == expected(ann="Ann", bob="Bob", cem="Cem") and platform.grades() == {"ann": 60}


def test_a_merged_row_is_sent_to_its_active_account(hub, platform):
    hub.run()
    hub.give(ann=6)
    platform.members[0] = member("ann2", "Ann")
    hub.read_again()
    assert hub.do("person", "merge", learner=login("ann"), other=login("ann2")) == ""
    hub.read_again()
    assert platform.grades() == {"ann2": 60} and login("ann2") not in names(hub)


def test_after_a_new_registration_the_same_sub_is_another_person(hub, platform):
    hub.run()
    hub.give(ann=6)
    write_registration(hub.data, replace(read_registration(hub.data), issuer="https://other.example"))
    write_record(
        hub.data, Course("https://other.example", "2", datetime.now(UTC), "", "", f"{platform.url}/members", SCOPES)
    )
    assert set(hub.check_again()) == {"token", "members"}
    assert names(hub) == {login_for("https://other.example", one.lower()): one for one in ("Ann", "Bob", "Cem")}
