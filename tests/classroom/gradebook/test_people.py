"""The class list, the matching of rows and work to people, and merging, withdrawing and excusing."""

import csv
import html
import io
import itertools
import random
import re

import pytest

from k8slab.classroom.gradebook.class_lists import read_list
from k8slab.classroom.grader.intake.people import People, Registry, mentions_of
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import open_gradebook
from k8slab.classroom.grader.run import grade
from tests.classroom.gradebook.classes import NAME, result
from tests.classroom.gradebook.quick_grading import answer, instructor_at, worksheet, zipped  # noqa: F401

MAIL, BOTH = "Email address", "ID number,Email address"
CLASS = "Name,Email\nLearner A,a@example.edu\nLearner B,b@example.edu\nLearner C,c@example.edu\n"


@pytest.fixture
def you(instructor_at, tmp_path):  # noqa: F811
    return instructor_at(tmp_path)


def term(you):
    """Return each learner's cells: the points, or else the state."""
    rows = list(csv.reader(io.StringIO(you.get("export").decode("utf-8-sig"))))[1:]
    return {row[0]: " ".join(points or state for points, state in (row[2:4], row[4:6])) for row in rows}


def percentages(you):
    return {
        row["student_id"]: row["percent"] for row in csv.DictReader(io.StringIO(you.get("totals").decode("utf-8-sig")))
    }


def act(you, action, learner, **form):
    return you.do("person", action, name="", learner=learner, **form)


def accept_all(you, name=NAME):
    concerns = {}
    for key, value in re.findall(r'name="(concern:[^"]*)" value="([^"]*)"', you.get("publish", name=name)):
        concerns.setdefault(html.unescape(key), []).append(value)
    return you.do("publish", "accept", name=name, **concerns)


def confirm_matches(you):
    asked = re.findall(r'name="proposal" value="(\w+)"', you.get("", name=""))
    assert not asked or you.do("", "answer-proposals", name="", all="on", proposal=asked) == ""


def test_a_plain_list_enrols_its_learners_and_its_removal_keeps_only_those_with_another_reason(you):
    you.do("", "add-learner", name="", id="c@example.edu")
    you.drop("class.csv", CLASS + "Learner D,d@example.edu\n", name="")
    you.drop("a.ipynb", answer(10))
    you.drop("sheet.csv", worksheet(MAIL, "1,Learner B,b@example.edu"), name="quota")
    you.grade()
    confirm_matches(you)
    assert term(you) == {"a@example.edu": "10 missing"} | {f"{one}@example.edu": "missing missing" for one in "bcd"}
    you.do("", "remove-upload", name="", file="class.csv")
    assert list(term(you)) == [f"{one}@example.edu" for one in "abc"]
    assert you.undo() == "" and len(term(you)) == 4


def test_an_update_is_previewed_and_withdraws_without_losing_work(you):
    you.drop("class.csv", CLASS, name="", preview=1)
    you.store(result("b@example.edu", 10))
    you.drop("new.csv", CLASS.replace("B,b", "D,d").replace("a@", "A@"), name="", preview=1)
    digest = re.search(r"digest=(\w+)", you.response.body)[1]
    joining, absent = you.get("class-list", name="", file="new.csv", digest=digest).split("Not in this list")
    assert re.findall(r"\w+@example.edu", joining) == ["d@example.edu"] and 'value="b@example.edu" checked' in absent
    assert "d@example.edu" not in term(you)
    assert you.do("class-list", "update-class", name="", file="new.csv", digest=digest, member="b@example.edu") == ""
    assert list(term(you)) == [f"{one}@example.edu" for one in "acd"]
    assert "b@example.edu" not in you.get("publish") and "It is 350" in you.get("marking", learner="b@example.edu")
    act(you, "withdraw", "b@example.edu", accept="no")
    assert term(you)["b@example.edu"] == "10 missing"


def test_a_new_address_in_an_update_hides_no_work(you):
    you.drop("class.csv", CLASS, name="")
    you.store(result("b@example.edu", 10))
    you.drop("class.csv", CLASS.replace("b@", "new@"), name="", preview=1)
    form = {"name": "", "file": "class.csv", "digest": re.search(r"digest=(\w+)", you.response.body)[1]}
    assert " checked>" not in you.get("class-list", **form)
    you.do("class-list", "update-class", member="b@example.edu", **form)
    (pair,) = re.findall(r'name="same" value="(\w+)"', you.get("", name=""))
    you.do("", "settle-duplicates", name="", same=pair)
    assert term(you)["new@example.edu"] == "10 missing"


def test_a_preview_reads_only_a_dropped_file(you):
    assert "no longer here" in you.send("class-list", name="", file="a.csv", digest="../gradebook.sqlite").body


def test_a_changed_address_or_letter_case_keeps_one_row_with_its_marks(you):
    you.moodle(NAME, BOTH, {"1,Learner A,91,a@example.edu": 4, "2,Learner B,92,b@example.edu": 10})
    you.mark("a@example.edu", 1)
    you.publish()
    you.moodle("quota", BOTH, {"7,Learner A,91,new@example.edu": 10, "8,Learner B,,B@Example.edu": 3})
    expected = {"new@example.edu": "5 10", "b@example.edu": "10 3"}
    assert term(you) == expected and you.marks()["new@example.edu"] == "5 published"
    you.grade()
    assert term(you) == expected and b"a@example.edu,Submitted for grading,5," in you.get(
        "returned", file=f"{NAME}.csv"
    )


def test_an_address_that_moodles_participants_list_tells_first_becomes_the_id(you):
    participants = "First name,Last name,ID number,Email address,Groups\nLearner,A,91,{}@example.edu,Monday\n"
    you.drop("class.csv", participants.format("a"), name="")
    you.moodle(NAME, MAIL, {"1,Learner A,a@example.edu": 4})
    you.drop("class.csv", participants.format("new"), name="")
    you.moodle("quota", MAIL, {"7,Learner A,new@example.edu": 10})
    you.grade()
    assert term(you) == {"new@example.edu": "4 10"}
    assert you.get("totals").decode().strip().endswith(",70,91 a@example.edu")
    assert "did you mean" not in you.get("assignment") and "Fill in the marks" not in you.get("", name="")


def test_a_match_by_name_alone_waits_once_and_can_be_refused(you):
    you.moodle(NAME, "", {"1,Learner A": 4, "2,Learner B": 6})
    you.moodle("quota", "", {"7,Learner A": 10, "8,Learner B": 3})
    assert term(you) == {"Participant_1": "4 undecided", "Participant_2": "6 undecided"}
    assert "This is somebody else" in you.get("marking", name="quota", learner="Participant_2")
    assert act(you, "separate", "Participant_2", other="Participant_8") == accept_all(you, "quota") == ""
    you.moodle("quota", "", {"7,Learner A": 9, "8,Learner B": 3}, day=10)
    assert term(you) == {"Participant_1": "4 9", "Participant_2": "6 missing", "Participant_8": "missing 3"}
    assert "Needs attention" not in you.get("", name="")


def test_a_file_with_only_a_persons_name_needs_attention_until_that_is_accepted(you):
    you.drop("class.csv", CLASS, name="")
    you.drop("work.zip", zipped({"Learner A.ipynb": answer(10), "b.ipynb": answer(5)}))
    you.grade()
    assert [term(you)[f"{one}@example.edu"] for one in "ab"] == ["undecided missing", "undecided missing"]
    assert accept_all(you) == ""
    you.drop("Learner A.ipynb", answer(7, "quota"), name="quota")
    you.grade("quota")
    assert term(you)["a@example.edu"] == "10 7"


def test_two_rows_of_one_person_are_offered_merged_and_separated(you):
    you.moodle(NAME, MAIL, {"1,Learner A,a@example.edu": 4, "2,Twin,t1@example.edu": 1, "3,Twin,t2@example.edu": None})
    you.moodle("quota", MAIL, {"7,Learner A,new@example.edu": 10})
    you.mark("a@example.edu", 2, "Well explained")
    apart = term(you)
    (pair,) = re.findall(r'name="same" value="(\w+)"', you.get("", name=""))
    assert you.do("", "settle-duplicates", name="", same=pair) == ""
    assert you.undo() == "" and term(you) == apart
    you.do("", "settle-duplicates", name="", same=pair)
    you.grade()
    assert term(you)["new@example.edu"] == "6 10" and "a@example.edu" not in term(you)
    assert act(you, "separate", "new@example.edu", other="a@example.edu") == ""
    you.grade()
    assert term(you) == apart and "Needs attention" not in you.get("", name="")


def test_a_merge_keeps_both_submissions_for_one_exercise(you):
    you.store(result("a", 10, "2026-03-08 10:00"), result("a2", 4, "2026-03-09 10:00"))
    assert act(you, "merge", "a", other="a2") == ""
    assert term(you) == {"a": "4 missing"}
    act(you, "separate", "a", other="a2")
    assert term(you) == {"a": "10 missing", "a2": "4 missing"}
    you.mark("a", -1), you.mark("a2", 1)
    assert "clear one first" in act(you, "merge", "a", other="a2") and term(you)["a2"] == "5 missing"


def entries(you):
    with open_gradebook(you.site.folder) as book:
        return [book.all(kind) for kind in (values.RESULT, *values.DECISIONS, values.WITHDRAWN)]


@pytest.mark.parametrize("seed", range(6))
def test_separating_gives_each_row_the_entries_that_it_had(you, seed):
    chance = random.Random(seed)
    for learner, day, check in zip("abc", chance.sample(range(8, 13), 3), ("", "right", ""), strict=True):
        you.do("", "add-learner", name="", id=learner)
        exercises = chance.sample((NAME, "quota"), chance.randint(1, 2))
        you.store(*(result(learner, day - 5, f"2026-03-{day:02} 10:00", exercise=one) for one in exercises))
        if learner != "c":
            you.mark(learner, 1, f"For {learner}", check)
        you.do("assignment", "extend", whom=learner, until=f"2026-03-{day + 9}T12:00")
    you.publish()
    act(you, "excuse", chance.choice("abc"), exercise="quota", accept="yes")
    act(you, "withdraw", chance.choice("abc"), accept="yes")
    before, (first, second, third) = entries(you), chance.sample("abc", 3)
    assert act(you, "merge", second, other=first) == act(you, "merge", third, other=second) == ""
    assert act(you, "separate", third, other=second) == act(you, "separate", second, other=first) == ""
    assert entries(you) == before


@pytest.mark.parametrize("seed", range(6))
def test_merges_can_be_separated_in_any_order(you, seed):
    chance = random.Random(seed)
    for learner, day in zip("abcd", chance.sample(range(6, 13), 4), strict=True):
        you.do("", "add-learner", name="", id=learner)
        exercises = chance.sample((NAME, "quota"), chance.randint(1, 2))
        you.store(*(result(learner, day - 5, f"2026-03-{day:02} 10:00", exercise=one) for one in exercises))
        you.do("assignment", "extend", whom=learner, until=f"2026-03-{day + 9}T12:00")
    before = entries(you)
    while len(rows := list(term(you))) > 1:
        learner, other = chance.sample(rows, 2)
        assert act(you, "merge", learner, other=other) == ""
    for count in (2, 3, 4):
        with open_gradebook(you.site.folder) as book:
            _, learner, other = chance.choice(sorted(book.all(values.MERGED)))
        assert act(you, "separate", learner, other=other) == ""
        assert other in term(you) and len(term(you)) == count
    assert entries(you) == before


def test_the_record_of_a_merge_does_not_contain_earlier_ones(you):
    you.store(*(result(learner, 5) for learner in "abcdef"))
    for other in "bcdef":
        act(you, "merge", "a", other=other)
    with open_gradebook(you.site.folder) as book:
        sizes = [len(repr(one)) for one in book.all(values.MERGED).values()]
    assert len(sizes) == 5 and max(sizes) < 5 * min(sizes)


def test_points_that_were_cleared_after_a_merge_stay_cleared(you):
    you.store(result("a", 8), result("b", 4, exercise="quota"))
    you.mark("a", -1)
    act(you, "merge", "a", other="b")
    you.mark("a", "")
    act(you, "separate", "a", other="b")
    assert term(you) == {"a": "8 missing", "b": "missing 4"}


def test_points_that_were_given_after_a_merge_go_with_their_work(you):
    you.store(result("a", 8, "2026-03-08 10:00"), result("b", 4, "2026-03-09 10:00"))
    you.mark("a", 9, check="right")
    act(you, "merge", "a", other="b")
    you.mark("a", -1)
    act(you, "separate", "a", other="b")
    assert term(you) == {"a": "9 missing", "b": "3 missing"}


def test_the_preview_shows_a_new_address_beside_an_id_that_stays(you):
    listed = "ID,Name,Email\n91,Learner A,{}@example.edu\n92,Learner B,b@example.edu\n"
    you.drop("class.csv", listed.format("a"), name="")
    you.drop("new.csv", listed.format("new"), name="", preview=1)
    page = you.get("class-list", name="", file="new.csv", digest=re.search(r"digest=(\w+)", you.response.body)[1])
    assert re.findall(r"now has <bdi>(.*?)<", page) == ["new@example.edu"]


def test_rows_that_differ_in_letter_case_are_offered_also_without_a_list(you):
    you.store(result("A@example.edu", 10), result("a@example.edu", 5, exercise="quota"), result("b", 1))
    (pair,) = re.findall(r'name="distinct" value="(\w+)"', you.get("", name=""))
    you.do("", "settle-duplicates", name="", distinct=pair)
    assert "Needs attention" not in you.get("", name="") and len(term(you)) == 3


def test_the_percentage_has_weights_and_leaves_out_what_is_excused(you):
    you.store(result("a", 10), result("b", 5), result("a", 4, exercise="quota"), result("c", 8, exercise="quota"))
    assert percentages(you) == {"a": "70", "b": "25", "c": "40"}
    assert you.do("", "set-weights", name="", **{f"weight:{NAME}": "75 %", "weight:quota": "25"}) == ""
    you.publish("quota")
    act(you, "excuse", "b", exercise="quota", accept="yes"), act(you, "excuse", "c", exercise="quota", accept="yes")
    assert percentages(you) == {"a": "85", "b": "50", "c": "0"} and term(you)["c"] == "missing excused"
    assert "The mark is withdrawn" in you.get("publish", name="quota")
    act(you, "excuse", "c", exercise="quota", accept="no")
    assert percentages(you)["c"] == "20"


def test_canvas_excuses_a_learner_until_the_instructor_says_otherwise(you):
    you.drop("canvas.csv", "Student,ID,SIS Login ID,Section,Week 1 (5)\nA,41,a,S,EX\nB,42,b,S,\n", name="")
    assert term(you) == {"a": "excused missing", "b": "missing missing"}
    act(you, "excuse", "a", exercise=NAME, accept="no")
    you.drop("work.zip", zipped({"a_41_9_a.ipynb": answer(10)}))
    you.grade()
    assert term(you)["a"] == "10 missing"


@pytest.mark.parametrize("seed", range(3))
def test_the_order_of_imports_changes_no_mark(instructor_at, tmp_path, seed):  # noqa: F811
    chance = random.Random(seed)
    scores = {one: (chance.randrange(11), chance.randrange(11)) for one in "abcd"}

    def rows(at):
        """Return a worksheet's rows. Some addresses are new or in capitals, but the ID number stays."""
        forms = {one: chance.choice((one, one.upper(), f"{one}{at}")) for one in scores}
        return {f"{at}{n},Learner {one},9{n},{forms[one]}@example.edu": scores[one][at] for n, one in enumerate(scores)}

    listed = "Student ID,Name\n" + "".join(f"9{n},Learner {one}\n" for n, one in enumerate(scores))
    steps = [("drop", "class.csv", listed, ""), ("moodle", NAME, BOTH, rows(0)), ("moodle", "quota", BOTH, rows(1))]
    for number, order in enumerate(chance.sample(list(itertools.permutations(steps)), 2)):
        you = instructor_at(tmp_path / str(number))
        for method, *arguments in order:
            getattr(you, method)(*arguments)
        assert list(term(you).values()) == [f"{first} {second}" for first, second in scores.values()]


def identify(*lists):
    """Return how the first row of the last list is matched to the learners of the others."""
    registry = Registry(People())
    found = [registry.add(mentions_of(read_list("list.csv", text.encode()).learners)) for text in lists]
    return found[-1][0].evidence and found[-1][0].evidence.name


CANVAS = "Student,ID,SIS Login ID,Section\n"


@pytest.mark.parametrize(
    ("first", "second", "evidence"),
    [
        ("email\na@x.edu", "login\na", "LOGIN"),
        ("email\na@x.edu\na@y.edu", "login\na", None),
        ("login\na", "email\na@x.edu\na@y.edu", None),
        ("name,email\nAda Alpha,a@x.edu", "name,login\nBo Alpha,a", None),
        ("name,email\nA,a@x.edu", "name,email\nA,a@y.edu", None),
        ("id\n017", "id\n17.0", "ZEROS"),
        ("student id\n1001", "login\n1001", "OTHER_KIND"),
        ("name,login,id\nOne,a,17", "name,login,id\nTwo,b,17", None),
        ("name,login,id number\nOne,a,1001", "name,login,id number\nTwo,b,1001", "EXACT"),
        ("name,login,id number\nOne,a,1001", "name,login,id number\nTwo,a,1002", None),
        (f"{CANVAS},17,a,S", "login,student id\nb,17", None),
        (f"{CANVAS},17,,S", "login\n17", None),
        (f"{CANVAS}One,17,a,S", f"{CANVAS}Two,17,b,S", "EXACT"),
        ("login,id\na,n/a\nb,n/a", "login,id\nc,n/a", None),
    ],
)
def test_an_identifier_matches_only_its_own_kind_exactly(first, second, evidence):
    assert identify(first, second) == evidence


def test_a_draft_in_moodle_needs_attention_until_it_is_submitted(you):
    you.drop("work.zip", zipped({"Learner A_1_assignsubmission_file/a.ipynb": answer(10)}))
    you.drop("sheet.csv", worksheet(MAIL, "1,Learner A,a@example.edu", status="Draft (not submitted)"))
    you.grade()
    assert "is a draft" in you.get("publish") and "Withheld: 1." in you.get("publish")
    you.drop("sheet.csv", worksheet(MAIL, "1,Learner A,a@example.edu"))
    you.grade()
    assert "Withheld: 0." in you.get("publish")


def test_work_stays_with_a_learner_whose_address_is_no_longer_in_a_list(you):
    listed = "name,email,student id\nLearner A,{}@example.edu,91\n"
    you.drop("class.csv", listed.format("a") + "Learner B,b@example.edu,92\n", name="")
    you.drop("work.zip", zipped({"a/a.ipynb": answer(10), "b/a.ipynb": answer(5)}))
    you.grade()
    act(you, "withdraw", "b@example.edu", accept="yes")
    you.drop("class.csv", listed.format("new"), name="")
    you.grade()
    confirm_matches(you)
    assert term(you) == {"new@example.edu": "10 missing"}


def test_moodles_number_is_not_the_id_of_a_learner_with_another_name(you):
    you.drop("class.csv", "name,email,student id\nOne,a@example.edu,91\nTwo,b@example.edu,92\n", name="")
    you.drop("work.zip", zipped({"One_92_assignsubmission_file/a.ipynb": answer(10)}))
    you.grade()
    assert term(you) == {"a@example.edu": "undecided missing", "b@example.edu": "missing missing"}


def test_a_list_that_gives_a_learners_id_to_another_is_refused(you):
    you.drop("class.csv", "id,name,email\n1,One,a@example.edu\n2,Two,b@example.edu\n", name="")
    you.store(result("2", 5))
    shifted = b"id,name,email\n1,New,c@example.edu\n2,One,a@example.edu\n3,Two,b@example.edu\n"
    assert "gives the ID 1 to New" in you.do("", "upload", shifted, name="", file="class.csv")
    you.drop("class.csv", re.sub(rb"(?m)^\w+,", b"", shifted), name="")
    assert term(you) == {"1": "missing missing", "2": "5 missing", "c@example.edu": "missing missing"}


def test_canvas_excuses_only_while_its_newest_list_says_so(you):
    listed = "Student,ID,SIS Login ID,Section,Week 1 (5)\nA,41,a,S,{}\n"
    you.store(result("a", 10))
    you.drop("first.csv", listed.format("EX"), name="")
    you.drop("second.csv", listed.format(""), name="")
    assert term(you) == {"a": "10 missing"}
    for removed, expected in (("second.csv", "excused missing"), ("first.csv", "10 missing")):
        you.do("", "remove-upload", name="", file=removed)
        assert term(you) == {"a": expected}


def test_a_weight_stays_when_an_assignment_gets_points_of_its_own(you):
    you.store(result("a", 10), result("a", 0, exercise="quota"))
    you.do("", "set-weights", name="", **{f"weight:{NAME}": "30"})
    assert you.assign(name=NAME, **{f"weight-{NAME}": "4"}) == ""
    assert percentages(you) == {"a": "75"}


def test_a_groups_members_are_found_in_any_letter_case(you):
    you.drop("class.csv", CLASS, name="")
    assert you.do("assignment", "set-groups", members="Team: A@example.edu, b@example.edu") == ""
    assert "Team: a@example.edu, b@example.edu" in you.get("assignment")


def test_a_second_list_with_the_same_numbers_is_refused(you):
    you.drop("first.csv", "id,name,email\n1,One,a@example.edu\n", name="")
    assert "gives the ID 1 to Two" in you.do("", "upload", b"id,name,email\n1,Two,b@example.edu", name="", file="b.csv")


def test_ex_counts_in_the_only_column_of_an_assignments_list(you):
    you.drop("canvas.csv", "Student,ID,SIS Login ID,Section,Lab A (5)\nA,41,a,S,EX\n")
    assert term(you) == {"a": "excused missing"}


def test_work_that_was_graded_during_a_merge_is_not_missing_afterwards(you):
    you.drop("class.csv", CLASS, name="")
    act(you, "merge", "a@example.edu", other="b@example.edu")
    you.drop("work.zip", zipped({"a/a.ipynb": answer(7), "b/a.ipynb": answer(9)}))
    you.grade()
    act(you, "separate", "a@example.edu", other="b@example.edu")
    assert term(you)["a@example.edu"] == "not graded missing"
    assert "Learner A" in you.get("person", name="", learner="a@example.edu").partition("<main")[0]
    you.grade()
    confirm_matches(you)
    assert [term(you)[f"{one}@example.edu"] for one in "ab"] == ["7 missing", "9 missing"]


def test_a_merge_cannot_be_undone_after_further_points(you):
    you.store(result("a", 10), result("b", 4, exercise="quota"))
    act(you, "merge", "b", other="a")
    merge = you.latest()
    you.mark("b", -3)
    assert "press Separate" in you.undo(merge)
    assert you.undo() == you.undo(merge) == "" and term(you) == {"a": "10 missing", "b": "missing 4"}


def test_a_former_address_is_still_a_learners_login(you, monkeypatch):
    listed, logins, run = "name,email,student id\nLearner A,{}@example.edu,91\n", [], grade._run
    monkeypatch.setattr(grade, "_run", lambda task, *rest: logins.extend(task.one.logins) or run(task, *rest))
    for address in ("old", "new"):
        you.drop("class.csv", listed.format(address), name="")
    you.drop("work.zip", zipped({"91/a.ipynb": answer(10)}))
    you.grade()
    assert {"old@example.edu", "new@example.edu"} <= set(logins)


def test_grading_again_keeps_the_better_work_of_two_merged_rows(you):
    you.drop("first.zip", zipped({"a/a.ipynb": answer(9), "b/a.ipynb": answer(1)}))
    you.drop("second.zip", zipped({"a2/a.ipynb": answer(4), "b/a.ipynb": answer(0)}))
    you.grade()
    act(you, "merge", "a", other="a2")
    you.grade()
    assert term(you) == {"a": "9 missing", "b": "0 missing"}
    assert "the best one counts, for a." in you.get("publish")


def test_separating_an_earlier_merge_keeps_later_points_and_a_withdrawal(you):
    you.store(result("a", 8, "2026-03-08 10:00"), result("b", 4, exercise="quota"), result("c", 4, "2026-03-09 10:00"))
    you.mark("a", -1)
    act(you, "merge", "a", other="b"), act(you, "merge", "a", other="c")
    you.mark("a", 2)
    act(you, "withdraw", "a", accept="yes")
    assert act(you, "separate", "a", other="b") == "" and term(you) == {"b": "missing 4"}
    act(you, "withdraw", "a", accept="no")
    assert term(you)["a"] == "6 missing"


def test_the_learners_of_a_wrong_download_leave_with_it(you):
    you.moodle(NAME, MAIL, {"1,Learner A,a@example.edu": 4})
    you.drop("other.zip", zipped({"Learner X_11_assignsubmission_file/a.ipynb": answer(3)}))
    you.drop("other.csv", worksheet(MAIL, "11,Learner X,x@example.edu", "12,Learner Y,y@example.edu"))
    you.grade()
    assert len(term(you)) == 3
    for file in ("other.zip", "other.csv"):
        you.do("assignment", "remove-upload", file=file)
    you.grade()
    assert list(term(you)) == ["a@example.edu"]


def test_an_excuse_stays_with_an_assignment_whose_exercise_changes(you):
    you.do("settings", "delete", name="quota")
    you.do("", "add-learner", name="", id="a")
    act(you, "excuse", "a", exercise=NAME, accept="yes")
    assert you.assign(name=NAME, exercise="quota") == you.assign(title="Week 5") == ""
    assert term(you) == {"a": "excused missing"}


def test_a_published_mark_stays_with_an_assignment_that_gets_points_of_its_own(you):
    you.store(result("a", 8))
    you.publish()
    assert you.assign(name=NAME, **{f"weight-{NAME}": "20"}) == ""
    act(you, "excuse", "a", exercise="week-1", accept="yes")
    assert "The mark is withdrawn" in you.get("publish", name="week-1")


def test_a_withdrawn_learners_work_outlasts_a_download_without_it(you):
    you.moodle(NAME, MAIL, {"1,Learner A,a@example.edu": 4, "2,Learner B,b@example.edu": 9})
    act(you, "withdraw", "b@example.edu", accept="yes")
    you.moodle(NAME, MAIL, {"1,Learner A,a@example.edu": 6}, day=10)
    assert act(you, "withdraw", "b@example.edu", accept="no") == ""
    assert term(you) == {"a@example.edu": "6 missing", "b@example.edu": "9 missing"}


def test_work_that_a_new_download_lacks_is_kept_and_reported(you):
    rows = {"1,Learner A,a@example.edu": 4, "2,Learner B,b@example.edu": 9}
    you.moodle(NAME, MAIL, rows)
    you.moodle(NAME, MAIL, rows | {"2,Learner B,b@example.edu": None})
    assert "the work of Learner B (b@example.edu), so their earlier work still counts" in you.get("publish")
    assert term(you) == {"a@example.edu": "4 missing", "b@example.edu": "9 missing"}


def test_a_learner_who_was_added_by_hand_stays_without_their_work(you):
    you.do("", "add-learner", name="", id="b")
    for learners in ("abc", "a"):
        you.drop("work.zip", zipped({f"{one}/a.ipynb": answer(5) for one in learners}))
        you.grade()
    assert you.do("assignment", "remove-work", all="", listed=["b", "c"]) == ""
    assert list(term(you)) == ["a", "b"]


def test_a_teammates_extension_leaves_a_learners_own(you):
    you.assign(name=NAME, due="2026-03-05T23:59")
    you.moodle(NAME, MAIL, {"1,Learner A,a@example.edu": 10, "2,Learner B,b@example.edu": None})
    you.do("assignment", "set-groups", members="Team: a@example.edu, b@example.edu")
    for learner in ("a@example.edu", "b@example.edu"):
        assert you.do("assignment", "extend", whom=learner, until="2026-03-20T23:59") == ""
    you.do("assignment", "set-groups", members="")
    you.grade()
    assert term(you)["a@example.edu"] == "10 missing"


def test_an_accepted_mark_stays_so_when_the_assignment_gets_points_of_its_own(you):
    you.drop("work.zip", zipped({"Learner A_1_assignsubmission_file/a.ipynb": answer(10)}))
    you.drop("sheet.csv", worksheet(MAIL, "1,Learner A,a@example.edu", status="Draft (not submitted)"))
    you.grade()
    accept_all(you)
    you.assign(name=NAME, **{f"weight-{NAME}": "20"})
    assert term(you) == {"a@example.edu": "20 missing"}


def test_merging_all_pairs_joins_no_two_rows_of_one_list(you):
    you.drop("class.csv", "Name,Email\nTwin,t1@example.edu\nTwin,t2@example.edu\n", name="")
    you.do("", "add-learner", name="", id="twin", full_name="Twin")
    pairs = re.findall(r'name="pair" value="(\w+)"', you.get("", name=""))
    assert "who are two people" in you.do("", "settle-duplicates", name="", all="", pair=pairs)
    assert len(term(you)) == 3


def test_a_wrong_lists_learner_leaves_with_it_after_a_merge_was_undone(you):
    you.drop("class.csv", CLASS, name="")
    you.drop("wrong.csv", "Name,Email\nLearner B,other@example.edu\n", name="")
    act(you, "merge", "b@example.edu", other="other@example.edu")
    you.undo()
    you.do("", "remove-upload", name="", file="wrong.csv")
    assert list(term(you)) == [f"{one}@example.edu" for one in "abc"]


def test_a_dropouts_work_keeps_its_owner_time_and_extension_without_their_row(you):
    you.assign(name=NAME, due="2026-03-05T23:59")
    rows = "1,Twin,t1@example.edu", "2,Twin,t2@example.edu"
    you.drop("work.zip", zipped({f"Twin_{one}_assignsubmission_file/a.ipynb": answer(10) for one in "12"}))
    for listed in (rows, rows[:1]):
        status = "Submitted for grading - Extension granted until: 2026-03-07 23:59"
        you.drop("sheet.csv", worksheet(MAIL, *listed, status=status))
        you.grade()
        assert term(you) == {"t1@example.edu": "8 missing", "t2@example.edu": "8 missing"}
    you.drop("sheet.csv", worksheet(MAIL, *rows).replace(b"2026-03-09 10:00", b"-"))
    you.grade()
    assert term(you) == {"t1@example.edu": "6 missing", "t2@example.edu": "6 missing"}
