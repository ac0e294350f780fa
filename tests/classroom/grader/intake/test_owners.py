"""Names that can be read in more than one way: no learners are merged without a warning."""

import pytest

from tests.classroom.grader.intake.test_systems import NOTEBOOK, collect
from tests.classroom.grader.repository.samples import JOB, POD, below, write, zipped


def read(folder, files):
    return collect(folder, write(folder / "in", files))


def ids(folder, files):
    return [one.id for one in read(folder, files)]


@pytest.mark.parametrize(
    "names",
    [
        ["hw_1_20231234_exercise"],
        ["hw_1_20231234_exercise", "hw_1_20231235_exercise"],
        ["hw_1_20231234_ada", "hw_1_20231235_bo"],
        ["cs_101_2001_exercise", "cs_101_2002_exercise"],
    ],
)
def test_student_numbers_are_not_the_files_of_one_canvas_user(tmp_path, names):
    assert ids(tmp_path, {f"{name}.ipynb": NOTEBOOK for name in names}) == names


def test_a_canvas_user_with_one_file_name_twice_gets_a_warning(tmp_path):
    found = read(tmp_path, {f"{name}_job.yaml": JOB for name in ("ada_101_1", "ada_101_2", "bo_102_3")})
    assert [one.id for one in found] == ["ada_101", "bo_102"] and "ada_101_2_job.yaml" in str(found.warnings[0])


def clones(*names):
    return {f"{name}/{file}": JOB for name in names for file in (".git/HEAD", "job.yaml")}


@pytest.mark.parametrize(("prefix", "logins"), [("lab2-jobs", ["ada", "bo"]), ("hw1", ["ada", "jobs-ada", "k8s-ada"])])
def test_clones_keep_the_ids_of_release_1_1(tmp_path, prefix, logins):
    assert ids(tmp_path, clones(*(f"{prefix}-{login}" for login in logins))) == logins


@pytest.mark.parametrize("names", [["ada", "k8s-ada"], ["hw1-web", "hw1-web-master"]])
def test_clones_that_would_share_an_id_keep_their_names(tmp_path, names):
    found = read(tmp_path, clones(*names, "hw1-zoe"))
    assert [one.id for one in found] == [*names, "zoe"] and "keeps its whole name" in str(found.warnings[0])


def test_a_folder_of_manifests_shows_a_project_unless_another_folder_has_the_same_answer(tmp_path):
    assert ids(tmp_path, {"k8s/job.yaml": JOB, "monitoring/pod.yaml": POD}) == ["in"]
    assert ids(tmp_path / "b", {"k8s/job.yaml": JOB, "ada/job.yaml": JOB}) == ["ada", "k8s"]


@pytest.mark.parametrize("learners", [["ada"], ["ada", "bo"]])
def test_a_loose_answer_keeps_its_id_beside_an_answer_without_a_name(tmp_path, learners):
    found = read(tmp_path, {f"{name}.yaml": JOB for name in (*learners, "job")})
    assert [one.id for one in found] == learners and [one.name for one in found.left_out] == ["job.yaml"]


def test_loose_files_with_different_objects_are_one_project_with_a_warning(tmp_path):
    found = read(tmp_path, {"job.yaml": JOB, "debug.yaml": POD})
    assert [one.id for one in found] == ["in"] and "`debug.yaml` was read as a part" in str(found.warnings[0])


@pytest.mark.parametrize(
    ("wrapper", "files"),
    [
        ("spring", clones("hw1-ada", "hw1-bo")),
        ("2026/spring", {f"{name}.zip": zipped({"job.yaml": JOB}) for name in ("ada", "bo")}),
        ("spring", {"ada/web.ipynb": NOTEBOOK, "bo/web.ipynb": NOTEBOOK}),
        ("shop-submissions", clones("shop-ada", "shop-bo")),
        ("hw1", {"ada/job.yaml": JOB, "bo.yaml": JOB}),
        ("in", {"ada/job.yaml": JOB, "bo/k8s/job.yaml": JOB}),
    ],
)
def test_the_learners_in_a_wrapper_folder_are_kept_apart(tmp_path, wrapper, files):
    files = below(wrapper, files) | {"notes.txt": "", f"__MACOSX/{wrapper}/._ada": ""}
    archive = write(tmp_path, {"in.zip": zipped(files)}) / "in.zip"
    assert ids(tmp_path, files) == [one.id for one in collect(tmp_path, archive)] == ["ada", "bo"]


@pytest.mark.parametrize(
    "files",
    [
        {"dev/job.yaml": JOB, "prod/job.yaml": JOB},
        {"hw1/report.yaml": JOB, "hw1/debug.yaml": POD},
        {"submissions/first/job.yaml": JOB},
        clones("week1", "week2"),
        clones("jobs-lab", "sidecar")
        | {f"{name}/k8slab.toml": f"exercise = '{name}'" for name in ("jobs-lab", "sidecar")},
    ],
)
def test_the_folder_of_the_only_learner_is_no_wrapper(tmp_path, files):
    assert set(ids(tmp_path, below("ada", files))) == {"ada"}
