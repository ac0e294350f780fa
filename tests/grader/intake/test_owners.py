"""Names that can be read in more than one way: no learners are merged without a warning."""

import pytest

from tests.grader.intake.test_systems import NOTEBOOK, collect
from tests.grader.repository.samples import JOB, write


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
    assert [one.id for one in found] == ["ada_101", "bo_102"] and "ada_101_2_job.yaml" in found.warnings[0]
