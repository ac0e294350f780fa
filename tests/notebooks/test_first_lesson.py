"""The first lesson explains the failed node within eight presses, and its challenge measures the outage."""

import pytest

from k8slab import Lab
from k8slab.course import Lesson
from k8slab.course.lessons.cell_roles import kinds
from tests.notebooks.lessons import COURSE, load, source

CELLS = load(COURSE.entry("first-cluster").path)["cells"]
#: The presses that a cell needs in the guided view, including Continue. The task needs a key for its digit too.
PRESSES = {"setup": 1, "task": 3, "question": 2, "run": 2}


def test_the_failed_node_is_explained_within_eight_presses():
    """`tests/browser/test_lesson_screen.py` makes these presses in JupyterLab."""
    explanation = next(at for at, cell in enumerate(CELLS) if "heartbeats" in source(cell))
    assert any("fail_node" in source(cell) for cell in CELLS[:explanation])
    assert sum(PRESSES.get(role, 0) for role, _is_hidden in kinds(CELLS)[:explanation]) <= 8


@pytest.mark.parametrize(
    ("old", "new", "told"),
    [
        ("300", "50", ""),
        ("300", "120", ""),
        ("300", "30", "its Pod was evicted"),
        ("300", "140", "missing for about 19"),
        ("tolerationSeconds: 300", "", "still missing"),
        ("replicas: 3", "replicas: 4", "needs 3 ready replicas"),
    ],
)
def test_the_challenge_accepts_each_value_that_meets_both_limits(old, new, told, tmp_path):
    lab = Lab(workers=3)
    lab.apply(next(source(cell) for cell in CELLS if cell["id"] == "challenge").replace(old, new))
    (verdict,) = Lesson("first-cluster", tmp_path, edition=2).judge({}, lab)
    assert verdict.passed == (not told) and told in verdict.reason
