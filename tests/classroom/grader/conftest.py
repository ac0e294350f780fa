import contextlib

import pytest

pytest.importorskip("papermill")

from k8slab.classroom.grader.checks.rubric import load_rubrics
from k8slab.classroom.grader.commands import batch
from k8slab.classroom.grader.run.grade import Settings
from k8slab.classroom.grader.workers.forks import Template
from tests.classroom.grader.submitting import EXERCISES, RUBRICS


@pytest.fixture(scope="session")
def template(tmp_path_factory):
    with pytest.MonkeyPatch.context() as patch:
        # What earlier runs of the tests learnt must not decide what this one does.
        patch.setenv("XDG_CACHE_HOME", str(tmp_path_factory.mktemp("cache")))
        running = Template()
    with running:
        yield running


@pytest.fixture
def warm(template, monkeypatch):
    """Lets batches use the template that runs already."""
    monkeypatch.setattr(batch, "Template", lambda **_: contextlib.nullcontext(template))


@pytest.fixture
def settings():
    return Settings(EXERCISES, load_rubrics(RUBRICS, EXERCISES), "self-healing", timeout=30)


@pytest.fixture
def rubric(tmp_path, settings):
    """Settings with one hidden check of one line."""

    def make(line):
        folder = tmp_path / "rubrics" / "self-healing"
        folder.mkdir(parents=True)
        lines = "from pathlib import Path", "from k8slab import Lab", "from k8slab.course import check"
        check = '@check("It is right", answers=("manifest",))', f"def right(case):\n    {line}"
        (folder / "checks.py").write_text("\n".join((*lines, *check)))
        one = settings.rubrics["self-healing"]._replace(folder=folder, answers=["manifest", "command"])
        return settings._replace(rubrics={"self-healing": one})

    return make
