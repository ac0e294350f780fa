"""A command means the same in a lesson's cell and in its terminal, and a task's given lines run in either release."""

import pytest

from tests.course.lessons.checkpoints.conftest import CELLS, CREATE, LABEL, TASKS

LINES = [
    "k get cm first -o name",
    "k -n default get cm first -o name",
    "ls",
    "pwd",
    "cat /etc/hostname",
    "ls -1 /etc/kubernetes",
    "for name in a b; do echo $name; done",
    "cat <<EOF\nlab.run(1)\nEOF",
]


@pytest.mark.parametrize("around", ["{}", 'lab.run("1s")\n{}\nlab.run("1s")', '{}\nlab.run("1s")'])
def test_a_line_prints_the_same(page, around):
    page.play("task-make")
    for line in LINES:
        assert page.run("own", around.format(line)).split() == page.type(line).split(), line


def test_python_keeps_its_names(page):
    page.play("task-make")
    assert page.run("own", "k = ls = 3\nprint(k in [3], k -1)\nls").split() == ["True", "2", "3"]


def test_the_cells_later_lines_may_complete_a_terminal_answer(page):
    page.release(CELLS | {"task-make": f"# task: make\n___\n{LABEL}"})
    page.play("task-make")
    page.type(CREATE + "0")
    assert "✓" not in page.run("task-make")
    page.type("kubectl delete configmap menu", CREATE)
    assert "✓ Correct" in page.run("task-make")


@pytest.mark.parametrize(
    "cells",
    [{"given": CREATE, "task-make": "# task: make\n___"}, {"task-make": f"# task: make\n{CREATE}\n___"}],
    ids=["own-cell", "earlier-release"],
)
def test_given_lines_run_once_if_their_task_is_skipped(page, tmp_path, cells):
    (tmp_path / "support/mine/tasks.yaml").write_text(
        TASKS.replace(f"answer: |\n    {CREATE}", f"given: {CREATE}\n  answer: |")
    )
    page.release({"setup": CELLS["setup"], **cells, "list": "kubectl get configmap menu --show-labels"})
    shown = page.play("list") + page.run("list")
    assert "so that you can continue" in shown and "day=monday" in shown
    assert "exists" not in shown
