"""The replay of a failed check: what it reveals, what it accepts from the check's process, and how it is returned."""

import base64
import json
import re
import shutil
import zipfile
from contextlib import nullcontext

import msgspec
import pytest

from k8slab.base.i18n import using
from k8slab.classroom.gradebook.local import open_site
from k8slab.classroom.gradebook.runner import Options
from k8slab.classroom.grader.checks import judge, server
from k8slab.classroom.grader.checks.messages import Answer, Evidence, Question
from k8slab.classroom.grader.commands import batch
from k8slab.classroom.grader.commands.returning import return_grades
from k8slab.classroom.grader.export import feedback, replays
from k8slab.classroom.grader.export.feedback_pages import Page, write_linked
from k8slab.classroom.grader.export.grade_tables import write_all
from k8slab.classroom.grader.export.return_grades import return_all
from k8slab.classroom.grader.model import replay_recording
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.record import database, values
from k8slab.classroom.grader.record.earlier_batches import read_all
from k8slab.classroom.grader.run.graded_batch import Details
from k8slab.course.checks.check import Case, Check, Failed
from k8slab.notebook.export import reduced, replay_page
from tests.classroom.gradebook.classes import Instructor
from tests.classroom.grader.replaying import NAME, grade_class, text_in, unpacked
from tests.classroom.grader.submitting import GOOD

#: Values of `hidden_experiment` that a full replay shows and its picture does not. The last is a Pod's requests.
HIDDEN = (
    *("hidden-probe", "hidden-space", "hidden-job", "hidden-image", "hidden-taint", "hidden-role"),
    *("ErrImagePull", "worker-3", "[777, 0]"),
)
PATCH = {
    "name": "web",
    "image": "nginx:hidden-image",
    "env": [{"name": "A", "value": "hidden-variable"}],
    "resources": {"requests": {"cpu": "777m"}},
}


def hidden_experiment(case):
    lab = case.applied(workers=3)
    # A chart names only the first ten of the commands that are close together.
    harmless = [f"create configmap c{number}" for number in range(10)]
    patch = json.dumps({"spec": {"template": {"spec": {"containers": [PATCH]}}}})
    steps = (
        [
            "create namespace hidden-space",
            "run hidden-probe --image=nginx:1.29 --labels=a=hidden-label",
            "create job hidden-job --image=busybox -- true",
            "taint node worker-3 hidden-taint=1:NoSchedule",
            "taint node worker-2 hidden-taint=1:PreferNoSchedule",
            "label node worker-2 node-role.kubernetes.io/hidden-role=",
            f"patch deployment web -p '{patch}'",
        ],
        [
            "run web --image=nginx:1.29 -n hidden-space",
            "rollout undo deployment web",
        ],
        [
            "delete namespace hidden-space --wait=false",
            "delete pod hidden-probe --wait=false",
            "delete job hidden-job --wait=false",
            "taint node worker-2 hidden-taint-",
            "label node worker-2 node-role.kubernetes.io/hidden-role-",
            "delete node worker-3",
        ],
    )
    for number, commands in enumerate(steps):
        lab.run("20s")
        for command in (*(f"{one}-{number}" for one in harmless), *commands):
            lab.kubectl(command, echo=False)
    lab.run("2m")
    first = lab.list("pods", namespace="default")[0].metadata.name
    lab.kubectl("scale deployment web --replicas=0", echo=False)
    lab.fail_node("worker-1")
    lab.run("7m")
    lab.recover_node("worker-1")
    lab.run("1m")
    raise Failed(first)


def short(case):
    case.applied(workers=1).run("10s")
    raise Failed("no", share=0.5)


def without_charts(case):
    lab = case.lab(workers=1)
    lab.run("10s")
    raise Failed("no")


@pytest.fixture(autouse=True)
def no_timers(monkeypatch):
    """The judge's timers would end the tests' process."""
    monkeypatch.setattr(judge, "_set_time_limit", lambda seconds: None)


def answer_of(function, case=None, **options):
    case = case or Case({"manifest": GOOD})
    question = Question(Evidence({}, {}, None), 1, 30, diagnoses=False, **options)
    return judge._run(Check(function, "A check", 2, (), ""), case, question)


@pytest.fixture(scope="module")
def recording():
    case = Case({"manifest": GOOD})
    case.applied(workers=1).run("10s")
    return replay_recording.record(case.labs[-1], case.picture())


def test_a_replay_has_no_value_that_its_picture_hides():
    case = Case({"manifest": GOOD})
    answer = answer_of(hidden_experiment, case)
    full, shown = text_in(replay_page(case.labs[-1])), text_in(replays.page(answer.replay))
    assert [one for one in HIDDEN if one in answer.picture] == []
    assert [one for one in HIDDEN if one not in full] == []
    assert [one for one in (*HIDDEN, "hidden") if one in shown] == []
    # The learner's own Pod has gone at the end, and only the chart names its Deployment.
    assert answer.output not in answer.picture and answer.output in shown
    marks = [mark[1:3] for part in unpacked(replays.page(answer.replay))["parts"] for mark in part["marks"]]
    assert ["fault", "power off worker-1"] in marks


def test_a_replay_is_deterministic_and_in_the_learners_language(recording):
    case = Case({"manifest": GOOD})
    case.applied(workers=1).run("10s")
    assert replays.page(replay_recording.record(case.labs[-1], case.picture())) == replays.page(recording) != ""
    with using("zh"):
        chinese = replay_recording.record(case.labs[-1], case.picture())
    assert '<html lang="zh">' in replays.page(chinese)


def test_there_is_no_replay_without_a_picture():
    assert answer_of(short).replay
    assert not answer_of(short, pictures=False).replay
    assert not answer_of(lambda case: case.expect(case.lab() is None, "no")).replay


def test_without_the_saved_lab_only_a_picture_with_charts_has_a_replay(monkeypatch):
    assert answer_of(without_charts).replay
    monkeypatch.setattr(judge, "MAX_LAB", 0)
    assert not answer_of(without_charts).replay
    assert answer_of(short).replay


@pytest.mark.parametrize(
    ("module", "name", "value"),
    [
        (replay_recording, "MAX_BYTES", 9),
        (reduced, "MAX_REVISIONS", 9),
        (reduced, "MAX_ROWS", 3),
        (reduced, "marks_of", None),
    ],
)
def test_a_replay_that_is_too_large_or_fails_changes_nothing_else(monkeypatch, module, name, value):
    expected = msgspec.structs.replace(answer_of(short), replay="")
    monkeypatch.setattr(module, name, value)
    assert answer_of(short) == expected


def verdict_with(replay, picture="<svg/>"):
    check = {"name": "a", "title": "A", "max_score": 2, "hint": "", "status": "failed"}
    return server._verdict(check, Answer(False, "no", picture, share=0.5, replay=replay), "process")


def test_a_picture_that_is_dropped_has_no_replay(recording):
    assert "replay" not in verdict_with(recording, "<form>")


@pytest.mark.thorough
def test_recording_does_not_use_the_checks_time(template, rubric):
    slow = "lambda *_: any(time.process_time() > 3 for _ in itertools.count()) and ''"
    lines = (
        "import itertools, time",
        "from k8slab.classroom.grader.model import replay_recording as r",
        f"r.record = {slow}",
    )
    one = rubric("; ".join((*lines, "case.lab(workers=1).run('5s')", "case.expect(False, 'no')")))
    (verdict,) = template.bench.judge(one.rubrics["self-healing"], Evidence({}, {}, None), 2)
    assert verdict["output"] == "no"


def test_fields_that_the_front_end_inserts_as_html_are_dropped(recording):
    markup, forged = "<img src=x>", json.loads(recording)
    forged |= {"drawings": [[0, {"k": "drawing", "html": markup}]], "cards": {"a": markup}, "language": markup}
    forged["options"] = {"theme": markup}
    forged["parts"][1] |= {"problems": {"a": [markup]}, "page": markup, "drawings": [markup], "events": [markup]}
    forged["parts"][0]["messages"][0][0] |= {"html": markup, "ev": [markup]}
    assert verdict_with(json.dumps(forged))["replay"] == recording
    assert replays.page(json.dumps(forged)) == replays.page(recording)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        *(('"k":"names"', f'"k":"{kind}"') for kind in ("picture", "told", "drawing", "stage", "detail")),
        ('"command"', '"a b"'),
        ('"schema":', '"schema":9'),
        ('"parts":', '"parts":' + "[" * 100_000),
        ('"command"', '"\ud800"'),
    ],
    ids=range(9),
)
def test_an_invalid_recording_loses_only_the_replay(recording, old, new):
    assert old in recording
    assert verdict_with(recording.replace(old, new)) == verdict_with("")
    assert replays.page(recording.replace(old, new)) == ""


@pytest.mark.parametrize("change", [{}, {"picture": ""}, {"status": "passed"}, {"replay": "{}"}])
def test_a_page_links_to_a_replay_only_if_it_was_written(recording, tmp_path, change):
    test = verdict_with(recording) | {"lab": ""} | change
    result = Result(exercise="x", learner="ann", verdict="graded", tests=[test])
    write_linked(None, Page(result, "", Details(), {}), tmp_path)
    assert ("ann-a.replay.htm" in feedback.page(result, "")) == any(tmp_path.iterdir()) == (not change)


@pytest.fixture(scope="module")
def graded(tmp_path_factory, template):
    folder = tmp_path_factory.mktemp("class")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(batch, "Template", lambda **_: nullcontext(template))
        grade_class(folder)
    return folder


@pytest.fixture
def grades(graded, tmp_path):
    return shutil.copytree(graded / "out", tmp_path / "grades")


def test_the_feedback_folder_has_the_replay(grades):
    page = (grades / "feedback/ada.html").read_text(encoding="utf-8")
    assert f'<a href="{NAME}">' in page and "<script" not in page
    assert "power off worker-1" in text_in((grades / "feedback" / NAME).read_text(encoding="utf-8"))
    assert "replay" not in read_all(grades)[0].tests[0]


@pytest.mark.parametrize("is_imported", [False, True])
def test_the_gradebook_stores_the_recording_and_builds_the_page(graded, grades, tmp_path, is_imported):
    if is_imported:
        (grades / database.FILE).unlink()
    site = open_site(grades, Options(1, trust=True), (None, graded / "exercises", graded / "grading"))
    instructor, written = Instructor(site), (grades / "feedback" / NAME).read_text(encoding="utf-8")
    for page in ("preview", "marking"):
        (digest,) = re.findall(r'href="./replay\?recording=(\w+)"', instructor.get(page, name="web", learner="ada"))
        response = instructor.send("replay", recording=digest)
        assert (response.body, response.is_replay) == (written, True)
    assert instructor.send("replay", recording="unknown").status == 400
    list(return_grades(grades, [], tmp_path / "back", "", [], name="web"))
    assert (tmp_path / "back/marks/feedback/ada-web-survives.replay.htm").read_text(encoding="utf-8") == written
    with database.open_gradebook(grades) as book:
        (published,) = book.all(values.PUBLISHED).values()
        assert published.files["ada-web-survives.replay"] == digest
        stored = [book.file(one) for (one,) in book._sql.execute("SELECT digest FROM files").fetchall()]
        assert not any(b'id="front-end"' in one for one in stored)
        # Another stored file is never sent as a page with scripts.
        other = published.files["feedback.html"]
    assert instructor.send("replay", recording=other).status == 400


def returned(grades, system, place):
    """Return the files of the feedback zip by their names, for a submission from a learning system."""
    (result,) = read_all(grades)
    result.origin = msgspec.structs.replace(result.origin, system=system, place=place)
    write_all([result], grades)
    list(return_all(read_all(grades), grades, [], grades / "back", "", []))
    with zipfile.ZipFile(next(grades.glob("back/*.zip"))) as archive:
        return {name.rpartition("/")[2]: archive.read(name) for name in archive.namelist()}


def test_a_zip_has_the_replay_beside_the_page(grades):
    files = returned(grades, "Moodle", "Ada L_12_assignsubmission_file/a.ipynb")
    assert files[NAME] == (grades / "feedback" / NAME).read_bytes()
    assert files["web.html"] == (grades / "feedback/ada.html").read_bytes()


def test_a_zip_has_no_replay_from_an_earlier_grading(grades):
    (grades / "feedback/ada.html").write_text("All checks have passed.")
    assert NAME not in returned(grades, "Moodle", "Ada L_12_assignsubmission_file/a.ipynb")


def test_a_zip_for_a_hub_has_only_the_recording(grades):
    files = returned(grades, "nbgrader", "submitted/ada+web+2026-03-10 12:00:00.000000 UTC+v1/a.ipynb")
    assert not any(b"<script" in one for one in files.values())
    assert replays.page(files["ada-survives.replay"]) == (grades / "feedback" / NAME).read_text(encoding="utf-8")


@pytest.mark.parametrize(
    ("system", "place"), [("Canvas", "ada_123_456_a.ipynb"), ("nbgrader", "submitted/ada/web/a.ipynb")]
)
def test_a_page_that_travels_alone_holds_its_replay(grades, system, place):
    (page,) = (content for name, content in returned(grades, system, place).items() if ".htm" in name)
    link = re.search(rf'<a download="{NAME}" href="data:text/html;base64,([^"]*)"', page.decode())
    assert base64.b64decode(link[1]) == (grades / "feedback" / NAME).read_bytes()


def test_nbgrader_gets_no_replay_for_a_picture_without_charts(grades):
    (grades / "feedback" / NAME).write_text(replays.page(answer_of(without_charts).replay), encoding="utf-8")
    page = returned(grades, "nbgrader", "submitted/ada/web/a.ipynb")["ada.html"]
    assert b"<figure>" in page and b"Replay this check" not in page
