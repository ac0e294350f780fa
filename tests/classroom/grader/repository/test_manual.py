"""The manual's list of the exercises that can be graded from files."""

import re

from k8slab.course.project import files as project
from tests.classroom.grader.repository.test_grading import FROM_FILES
from tests.classroom.grader.submitting import EXERCISES


def test_the_manual_lists_the_exercises_that_take_files():
    manual = (EXERCISES.parent / "docs/reference/grading-files.md").read_text("utf-8")
    listed = re.findall(r"`(.+?)`", manual.partition("exercises take files:")[2].partition("\n\n")[0])
    assert sorted([*listed, *project.MILESTONES]) == sorted(FROM_FILES)
