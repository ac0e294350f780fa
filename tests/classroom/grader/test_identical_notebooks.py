"""Notebooks whose code is the same run once, and each keeps its own text."""

import json

import pytest

from k8slab.classroom.grader.model.submission import Submission
from k8slab.classroom.grader.run import grade
from k8slab.classroom.grader.workers.run_cache import key_of
from tests.classroom.grader.submitting import GOOD, notebook

CODE = f"manifest = {GOOD!r}\nprint('applied')"


@pytest.fixture
def grade_all(template, settings, monkeypatch, tmp_path):
    """Grades notebooks, and says which of them were run."""
    started, session = [], grade.Session
    monkeypatch.setattr(grade, "Session", lambda *rest, **more: started.append(1) or session(*rest, **more))
    monkeypatch.setattr(template, "runs", {})

    def all_of(*notebooks):
        results, runs = [], []
        for number, content in enumerate(notebooks):
            path = tmp_path / f"{number}.ipynb"
            path.write_text(json.dumps(content), encoding="utf-8")
            before = len(started)
            results.append(grade.grade_one(Submission(f"learner-{number}", path), settings, template))
            runs.append(len(started) > before)
        return results, runs

    return all_of


def test_the_same_code_is_run_once(grade_all):
    said = notebook(f"# my own words\n{CODE}  # done\n\n", "# nothing yet")
    (first, second, other), runs = grade_all(notebook(CODE, ""), said, notebook(CODE.replace("applied", "done")))
    assert runs == [True, False, True]
    assert first.score == second.score == other.score == 6
    assert [test["status"] for test in first.tests] == [test["status"] for test in second.tests]
    copy = json.loads(second.notebook)["cells"]
    assert "".join(copy[0]["source"]).startswith("# my own words")
    assert "".join(copy[0]["outputs"][0]["text"]) == "applied\n"


def test_its_mistakes_are_told_to_everybody(grade_all):
    results, runs = grade_all(*[notebook("1 / 0", CODE)] * 2)
    assert runs == [True, False]
    assert [one.flags[0] for one in results] == ["Cell 1 ended with ZeroDivisionError: division by zero"] * 2
    assert results[0].flags == results[1].flags


def test_a_run_that_was_stopped_is_nobody_elses(grade_all):
    results, runs = grade_all(*[notebook("import os; os._exit(1)")] * 2)
    assert ([one.verdict for one in results], runs) == (["crashed"] * 2, [True, True])


@pytest.mark.parametrize(
    ("one", "other", "same"),
    [
        ("a = 1", "a  =  1  # one", True),
        ("a = '# 1'", "a = '# 2'", False),
        ("if a:\n  b()", "if a:\n  b()\n# else:\n", True),
        ("lab.now;", "lab.now", False),
        ("!echo a # b", "!echo a # c", False),
        ("%%kubectl\nget pods # x", "%%kubectl\nget pods # y", False),
        ("files = !ls # x", "files = !ls # y", False),
        ("lab.run?", "lab.run??", False),
        ("(", "( # open", False),
    ],
)
def test_only_what_python_does_not_read_makes_no_difference(one, other, same, tmp_path):
    keys = {key_of(notebook(source), Submission("x", tmp_path)) for source in (one, other)}
    assert (len(keys) == 1) is same


def test_files_beside_the_notebook_count(tmp_path):
    keys = set()
    for text in ("a", "b"):
        (tmp_path / text).write_text(text)
        keys.add(key_of(notebook("a"), Submission("x", tmp_path, files=(("web.yaml", tmp_path / text),))))
    assert len(keys) == 2
