"""A small released lesson with checkpoints."""

import json
import re

import pytest

from k8slab.course.records.results import Records
from k8slab.course.structure.release import with_original
from k8slab.notebook.terminal.shell_session import ShellSession
from tests.notebooks.conftest import shell  # noqa: F401
from tests.notebooks.trial import type_lines

TASKS = """
make:
  answer: |
    kubectl create configmap menu --from-literal=price=3
    kubectl label configmap menu day=monday
  wait: 0s
  checks:
  - {get: configmap/menu .data.price, is: 3, hint: "The price is {found}."}
  - {get: configmap/menu .metadata.labels.day, is: monday, hint: The label is missing.}
read:
  answer: kubectl get configmap first
  checks:
  - {sent: api, lacks: ^(create|delete), hint: Only read.}
  - {sent: api, has: ^get configmaps default first, hint: Read `first`.}
"""
CHECKS = """
from k8slab.course import Failed, check
@check("A Secret", answers=("manifest",))
def done(case):
    if "Secret" not in case.answer("manifest"):
        raise Failed("no Secret")
"""
CELLS = {
    "setup": 'from k8slab.course import *\nlesson = Lesson("mine", checkpoints=True)\nlab = Lab(workers=1)',
    "first": "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: first",
    "handles": 'client, began = lab.client, lab.now\nlab.node("control-plane-1").sh("echo lesson > given.txt")',
    "task-make": "# task: make\n___",
    "task-read": "# task: read\n___",
    "list": 'print(began, *[one.metadata.name for one in client.list("configmaps", "default").items])',
    "challenge": "# Write your answer here.",
    "check": "lesson.check()",
}
CREATE, LABEL = "kubectl create configmap menu --from-literal=price=3", "kubectl label configmap menu day=monday"
#: The output of the cell `list` in an undisturbed lesson.
USUAL = "0.1 first kube-root-ca.crt menu\n"


class Page:
    """The lesson's notebook as a learner uses it. `cells` has its present sources."""

    def __init__(self, shell, folder, capsys):  # noqa: F811
        self.shell, self._folder, self._capsys, self.has_ids = shell, folder, capsys, True
        self._work = {}
        self.release(CELLS)

    def release(self, cells):
        self.cells = dict(cells)
        self._metadata = with_original({"cells": self._stored(), "metadata": {}})["metadata"]

    def _stored(self):
        return [
            {"cell_type": "code", "id": name, "source": text, "metadata": self._work}
            for name, text in self.cells.items()
        ]

    def run(self, name, text=None):
        """Edit a cell, save the notebook, run the cell, and return its output."""
        self.cells[name] = self.cells[name] if text is None else text
        (self._folder / "03-mine.ipynb").write_text(json.dumps({"cells": self._stored(), "metadata": self._metadata}))
        self._capsys.readouterr()
        self.shell.run_cell(self.cells[name], cell_id=name if self.has_ids else None)
        self.shell.k8slab_tasks.store = lambda cell, source: self.cells.update({cell.id: source})
        # The number in the prompt depends on the version of IPython.
        output = re.sub(r"Out\[\d+\]: ", "", "".join(self._capsys.readouterr()))
        assert "Error in callback" not in output, output
        return output

    def play(self, until):
        """Run the cells above one, and return their output."""
        names = list(self.cells)
        return "".join(self.run(name) for name in names[: names.index(until)])

    def restart(self):
        runner = self.shell.k8slab_tasks
        if work := runner.stored_work.changed(runner.place == "challenge"):
            self._work = {"k8slab_work": work}
        runner.detach()
        del self.shell.k8slab_tasks

    def type(self, *lines):
        return type_lines(ShellSession(self.lab), "\n".join(lines))

    def names(self):
        return {one.metadata.name for one in self.lab.list("configmaps", namespace="default")} - {"kube-root-ca.crt"}

    @property
    def lab(self):
        return self.shell.user_ns["lab"]

    @property
    def records(self):
        """The first and the latest verdict of each task."""
        return {name: (one.first, one.correct) for name, one in Records(self._folder).results("mine").items()}


@pytest.fixture
def page(shell, tmp_path, capsys):  # noqa: F811
    (tmp_path / ".k8slab").mkdir()
    (support := tmp_path / "support/mine").mkdir(parents=True)
    (support / "tasks.yaml").write_text(TASKS)
    (support / "checks.py").write_text(CHECKS)
    return Page(shell, tmp_path, capsys)
