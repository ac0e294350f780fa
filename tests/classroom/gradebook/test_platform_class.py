"""The class list of an LTI platform."""

from k8slab.classroom.grader.lms.identifiers import IdKind, hub_login, lti_subject, typed
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Key, open_gradebook
from k8slab.classroom.grader.record.platform_class import Member, store_members
from k8slab.classroom.grader.record.standings import read_learners

ISSUER = "https://lms.example.edu"


def member(sub, name, **fields):
    address = typed(IdKind.ADDRESS, "shared@example.edu")
    return Member([lti_subject(ISSUER, sub), hub_login(f"u{sub}"), address], name, **fields)


def store(book, *members, **options):
    with book.change("the platform", "Read the class list"):
        store_members(book, members, **options)
    return read_learners(book), book.learners(values.WITHDRAWN)


def test_members_are_known_by_their_subject_and_only_learners_join(tmp_path):
    with open_gradebook(tmp_path) as book:
        teacher = member("3", "Teacher", is_learner=False)
        assert store(book, member("1", "Twin"), member("2", "Twin"), teacher) == ({"u1": "Twin", "u2": "Twin"}, set())
        assert store(book, member("2", "New Name"), is_complete=False) == ({"u1": "Twin", "u2": "New Name"}, set())
        assert lti_subject(ISSUER, "2") in book.get(values.PERSON, Key(learner="u2")).typed
        assert book.get(values.PERSON, Key(learner="u3")) is None


def test_only_a_change_in_the_platform_withdraws_or_enrols(tmp_path):
    with open_gradebook(tmp_path) as book:
        everyone = [member(sub, "") for sub in "123"]
        store(book, *everyone)
        assert store(book, member("1", "", is_active=False), everyone[2])[1] == {"u1", "u2"}
        with book.change("teacher", "Withdrew u3"):
            book.put(values.WITHDRAWN, Key(learner="u3"), True)
        assert store(book, *everyone)[1] == {"u3"}
