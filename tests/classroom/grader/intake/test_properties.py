"""Seeded classes: the others decide no ID, and a grade only with a warning, and no file vanishes."""

import html
import json
import random
import re

import pytest

from k8slab.classroom.grader import intake
from k8slab.classroom.grader.checks.rubric import public_rubric
from k8slab.classroom.grader.commands.batch import grade_folder
from k8slab.classroom.grader.intake import earlier_ids, file_list, repository_ids
from k8slab.classroom.grader.intake.enrol import enrol
from k8slab.classroom.grader.intake.systems import nbgrader
from k8slab.classroom.grader.lms.class_list import ClassList
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.record.earlier_batches import read_all
from k8slab.classroom.hub.submissions import folder_name
from k8slab.course.structure.release import read_exercise, release_notebook
from tests.classroom.grader.intake.test_systems import collect
from tests.classroom.grader.repository.samples import JOB, POD, below, tarred, write, zipped
from tests.classroom.grader.submitting import EXERCISES

LOGINS = ["ada", "ada-b", "o'hara", "o_hara", "a+b", "张伟", "20231234", "bo.ek@example.org", "deploy-dan", "lab-rat"]
CHECKS = """### PUBLIC CHECKS
from k8slab.course import check

@check("It is a Job", answers=("manifest",))
def job(case):
    case.expect("Job" in case.answer("manifest"), "it is not")
"""
HUB = "{}+hw+2026-03-12 10_00_00.000000 UTC+v1"


def notebook(exercise, source):
    cells = [{"cell_type": "code", "metadata": {}, "source": source}]
    return json.dumps({"cells": cells, "metadata": {"k8slab": {"exercise": exercise}}})


def hand_in(chance, login):
    """Return a learner's ID, their files in a download, and the names of the files inside, which no other has."""
    number = 1000 + LOGINS.index(login)
    exercise, manifest = chance.choice(["first", "second"]), chance.choice([JOB, POD])
    name, text = chance.choice([("yaml", manifest), ("ipynb", notebook(exercise, f"manifest = {manifest!r}"))])
    extras = {"notes.ipynb": notebook("", "# kubectl"), "a.pdf": "", "old.zip": "cut", "b.rar": "", "c.yml": "a: b"}
    work = {f"k8s/{number}-work.{name}": text}
    work |= {f"{number}-{one}": extras[one] for one in chance.sample(sorted(extras), 2)}
    work |= {f"db/2026_{day}_{number}.sql": "" for day in range(chance.choice([0, 0, 20]))}
    repository = work | {"k8slab.toml": f"exercise = '{exercise}'"}
    inside = [path.rpartition("/")[2] for path in work]
    forms = [
        (login, {f"{login}.{name}": text}, [f"{login}.{name}"]),
        (login, {f"{login}.zip": "cut"}, [f"{login}.zip"]),
        (login, below(login, work), inside),
        (login, {f"{login}.zip": zipped(repository)}, inside),
        (login, {f"{login}.tar.gz": tarred(work)}, inside),
        (login, below(f"hw1-{login}", repository), inside),
        (login, {f"{exercise}-{login}-main.zip": zipped(below("x", repository))}, inside),
        (login, below(HUB.format(folder_name(login)), work), inside),
        (f"A_B_{number}", below(f"A B_{number}_assignsubmission_file", repository), inside),
        (f"ab_{number}", {f"ab_{number}_9{number}_work.zip": zipped(work)}, inside),
        (f"A_B_ab_{number}", below(f"HW/Abgaben/A_B_ab_{number}", work), inside),
    ]
    return chance.choice(forms)


def draw(seed, size):
    chance = random.Random(seed)
    return [hand_in(chance, login) for login in chance.sample(LOGINS, size)]


def download(folder, learners):
    return write(folder / "in", {name: data for _, files, _ in learners for name, data in files.items()})


def read(folder, learners):
    found = collect(folder, download(folder, learners))
    return found, [
        (one.student, one.learner, one.name, one.origin, one.left_out, [name for name, _ in one.files])
        for one in intake.submissions(found)
    ]


@pytest.mark.parametrize("seed", range(25))
def test_a_hand_in_is_read_alike_alone_and_in_a_class(tmp_path, seed):
    learners = draw(seed, 2 + seed % 5)
    found, together = read(tmp_path, learners)
    assert sorted(one[0] for one in together) == sorted(student for student, _, _ in learners)
    assert sorted(together) == sorted(
        one for at, each in enumerate(learners) for one in read(tmp_path / str(at), [each])[1]
    )
    named = {use.name.rpartition("/")[2] for use in file_list.uses(found) if use.cause or use.owner.notebook}
    assert {name for _, _, inside in learners for name in inside} <= named


def grade(folder, learners, strays=(), exercise=None):
    write(folder, {f"exercises/{name}/exercise.ipynb": notebook(name, CHECKS) for name in ("first", "second")})
    place = write(download(folder, learners), dict.fromkeys(strays, JOB))
    grade_folder(place, folder / "exercises", None, folder / "out", exercise=exercise, trust=True)
    return {one.student: one for one in read_all(folder / "out")}


def changed_by_the_class(folder, learners, results, exercise=None):
    """Return the results that differ if the class is graded in two parts."""
    halves = grade(folder / "a", learners[:2], (), exercise) | grade(folder / "b", learners[2:], (), exercise)
    assert halves.keys() == results.keys()
    grades = {name: (one.verdict, one.score) for name, one in halves.items()}
    return [one for name, one in results.items() if (one.verdict, one.score) != grades[name]]


def named_in_guesses(output):
    """Return the names and IDs of the learners whose exercise, as a warning says, was taken from the class."""
    found = re.findall(r"like most of the class: (.*)\. If that is wrong", output)
    if "from what the class submitted" in output:
        found += re.findall(r"warning: (.*) gets no points: .* but the assignment is", output)
    return set(re.split(r", | \(|\)", ", ".join(found))) - {""}


@pytest.mark.parametrize("seed", [0, *(pytest.param(one, marks=pytest.mark.thorough) for one in range(1, 10))])
def test_the_class_changes_no_grade_in_silence_and_each_file_is_graded_or_named(tmp_path, warm, capsys, seed):
    learners, strays = draw(seed, 6), ("README.md", "deployment.yaml", "cy.pdf")
    results = grade(tmp_path, learners, strays)
    output = capsys.readouterr().out
    warnings = "".join(line for line in output.splitlines() if line.startswith("warning"))
    assert all(name in warnings for name in strays)
    top = html.unescape((tmp_path / "out/class.html").read_text("utf-8")).partition("<h3>")[0]
    for student, _, inside in learners:
        one = results[student]
        is_notebook = one.verdict == "graded" and not one.files
        # A notebook receives the files beside it.
        needed = [name for name in inside if not is_notebook or name.endswith((".ipynb", ".zip"))]
        graded = " ".join(one.files) or one.submission * is_notebook
        assert [name for name in needed if name not in graded and name not in top] == []
    changed = changed_by_the_class(tmp_path, learners, results)
    named = named_in_guesses(output + capsys.readouterr().out)
    assert [one.student for one in changed if not {one.student, one.origin.name} & named] == []
    told = tmp_path / "told"
    assert changed_by_the_class(told, learners, grade(told, learners, exercise="first"), "first") == []


def test_a_login_returns_to_its_folder_on_the_hub_and_keeps_its_former_rows(tmp_path):
    logins = [*LOGINS, "a b", "a%2Bb", "o’hara"]
    files = {f"{HUB.format(folder_name(one))}/a.ipynb": notebook("first", "") for one in logins}
    found = collect(tmp_path, write(tmp_path / "in", files))
    back = {one.student: nbgrader.SYSTEM.back(one.origin.place, "a") for one in intake.submissions(found)}
    assert back == {one: f"feedback/{folder_name(one)}/hw/a" for one in logins}
    renamed = earlier_ids.renamed(found, ClassList([]))
    assert renamed["o_27hara"] == "o'hara" and "o_hara" not in renamed


@pytest.mark.parametrize("which", ["handout", "notes", "other", "solved"])
def test_a_notebook_is_graded_instead_of_the_files_only_if_it_is_an_answer(tmp_path, which):
    exercise = EXERCISES / "one-time-task"
    texts = {
        "handout": json.dumps(release_notebook(read_exercise(exercise))),
        "notes": notebook("", "import k8slab"),
        "other": notebook("sidecar", POD),
        "solved": notebook(exercise.name, JOB),
    }
    folder = write(tmp_path / "in/ada", {"a.ipynb": texts[which], "job.yaml": JOB})
    expected = intake.Expected({exercise.name: public_rubric(exercise)}, exercise.name)
    found = *collect(tmp_path, folder.parent, expected=expected), intake.collect_one(folder, tmp_path, expected)
    assert [one.has_yaml for one in found] == [which != "solved"] * 2


def test_a_clone_with_an_unusual_prefix_gets_its_login_from_the_roster_or_the_stored_grades(tmp_path):
    files = {f"in/my-shop-{login}/{name}": JOB for login in ("ada", "bo-ada") for name in (".git", "job.yaml")}
    write(tmp_path, files | {"roster.csv": "login\nada\nbo-ada\n"})
    rostered, regraded = collect(tmp_path, tmp_path / "in"), collect(tmp_path, tmp_path / "in")
    enrol(rostered, ClassList([tmp_path / "roster.csv"]))
    stored = [
        Result(exercise="", learner="", verdict="", student=one.student, origin=one.origin)
        for one in intake.submissions(rostered)
    ]
    repository_ids.assign(regraded, repository_ids.named_in(stored), lambda one: False)
    renamed = collect(tmp_path, (tmp_path / "in").rename(tmp_path / "my-shop-submissions"))
    assert [one.id for one in (*rostered, *regraded, *renamed)] == ["ada", "bo-ada"] * 3
