"""A learner's version of a lesson's file stays while it passes its task, and is otherwise kept out of the way."""

import pytest

from tests.course.lessons.checkpoints.conftest import CELLS

TASK = """
make:
  answer: |
    %%terminal
    mkdir -p chart; echo 'price: 3' > chart/values.yaml; echo 'a: 1' > chart/unchecked.yaml
  wait: 0s
  checks: [{run: cat chart/values.yaml, has: "^price: 3$", hint: Wrong price.}]
"""


@pytest.fixture
def written(page, tmp_path):
    (tmp_path / "support/mine/tasks.yaml").write_text(TASK)
    page.release({"setup": CELLS["setup"], "task-make": CELLS["task-make"], "list": "kubectl get nodes", "last": "1"})
    page.play("list")
    page.run("list")
    return page


def test_a_file_stays_until_it_fails_its_task(written):
    written.type("echo 'name: tea' >> chart/values.yaml")
    assert "own version" not in written.run("list") + written.run("list")
    assert written.type("cat chart/values.yaml") == "price: 3\nname: tea\n"
    written.type("sed -i s/3/4/ chart/values.yaml")
    assert "Yours is now /root/my-versions/chart/values.yaml" in written.run("list")
    shown = written.type("ls -1 chart; cat chart/values.yaml my-versions/chart/values.yaml")
    assert shown == "unchecked.yaml\nvalues.yaml\nprice: 3\nprice: 4\nname: tea\n"


@pytest.mark.parametrize(("line", "stays"), [("# my note", True), ("not: [valid", False)])
def test_a_file_that_no_task_examines_stays_only_with_new_comments(written, line, stays):
    written.type(f"echo '{line}' >> chart/unchecked.yaml")
    written.run("list")
    assert (line in written.type("cat chart/unchecked.yaml")) == stays
    assert (line in written.type("cat my-versions/chart/unchecked.yaml")) != stays
