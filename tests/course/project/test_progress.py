"""The project's checks and experiments show each result while the next step runs, and leave only the final one."""

import re
from pathlib import Path
from types import SimpleNamespace

import IPython.display
import pytest

from k8slab import Lab
from k8slab.course import ProjectExercise
from k8slab.course.project.progress import chaos_progress

EXERCISE = Path(__file__).parents[3] / "exercises/project-run"


@pytest.fixture
def shown(monkeypatch):
    """The lines of text in each state of a cell's temporary output, in a kernel whose ``request`` a test may change."""
    states, request = [], {"allow_stdin": True}

    def display(data, **_):
        lines = re.sub("<[^>]*>", "", data["text/html"].replace("<div", "\n<div")).replace("&nbsp;", "").splitlines()
        states.append([line for line in lines if line])
        return SimpleNamespace(update=display)

    shell = SimpleNamespace(kernel=SimpleNamespace(get_parent=lambda: {"content": request}))
    system = SimpleNamespace(modules={"IPython": SimpleNamespace(get_ipython=lambda: shell)}, platform="linux")
    for module in ("progress", "headless_runs"):
        monkeypatch.setattr(f"k8slab.widgets.{module}.sys", system)
    monkeypatch.setattr(IPython.display, "display", display)
    return SimpleNamespace(states=states, request=request)


@pytest.fixture
def exercise(tmp_path, monkeypatch):
    """The first milestone with its starting files, which fail the checks."""
    (tmp_path / ".k8slab").mkdir()
    monkeypatch.chdir(tmp_path)
    return ProjectExercise("project-run", EXERCISE)


def test_each_verdict_is_shown_before_the_next_check_runs(exercise, shown, monkeypatch):
    run, seen = exercise._run, []
    monkeypatch.setattr(exercise, "_run", lambda *arguments: seen.append(shown.states[-1]) or run(*arguments))
    verdicts = exercise.check().verdicts
    assert len(seen) == len(verdicts) > 1 and not verdicts[0].passed
    for done, (title, *rows) in enumerate(seen):
        assert title == f"Running check {done + 1} of {len(verdicts)}…"
        marks = [*("✓" if one.passed else "✗" for one in verdicts[:done]), "▸", *"○" * (len(verdicts) - done - 1)]
        expected = [f"{mark} {one.title}".replace("`", "") for mark, one in zip(marks, verdicts, strict=True)]
        assert [row for row in rows if row[0] in "✓✗▸○"] == expected
    assert shown.states[-1] == []


def test_a_headless_run_gets_the_same_result_and_no_progress(exercise, shown):
    watched = exercise.check()._repr_html_()
    shown.states.clear()
    shown.request["allow_stdin"] = False
    assert exercise.check()._repr_html_() == watched
    with chaos_progress() as progress:
        assert progress is None and shown.states == []


def test_an_interrupt_removes_the_progress(exercise, shown, monkeypatch):
    def interrupt(*_):
        raise KeyboardInterrupt

    monkeypatch.setattr(exercise, "_run", interrupt)
    with pytest.raises(KeyboardInterrupt):
        exercise.check()
    assert len(shown.states) == 2 and shown.states[-1] == []


def test_each_run_of_an_experiment_is_shown_before_the_next(shown):
    lab = Lab(workers=1)
    lab.kubectl("create deployment web --image=nginx", echo=False)
    lab.kubectl("expose deployment web --port=80", echo=False)
    shown.states.clear()
    with chaos_progress() as progress:
        report = lab.chaos(experiments=["delete-pod", "rollout"], fixes=False, rps=5, progress=progress)
    first, second = (f"{run['experiment']} {run['target']}" for run in report.runs)
    preparing, one, two, end = shown.states
    assert (preparing, end) == (["Preparing the application…"], [])
    assert one == ["Running experiment 1 of 2…", f"▸ {first}"]
    assert two[::2] == ["Running experiment 2 of 2…", f"▸ {second}"]
    assert two[1].startswith(f"✗ {first}: failed · {report.runs[0]['lost']} lost within ")
