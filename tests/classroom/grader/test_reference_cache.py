"""What a batch learnt from the reference solution serves the next ones, as long as exercise and checks are the same."""

import pytest

from k8slab.classroom.grader.workers import reference
from k8slab.engine.cluster.cache.disk import Shelf
from tests.classroom.grader.submitting import EXERCISES


@pytest.fixture
def tries(template, tmp_path, monkeypatch):
    """The reference solutions that were run, on a shelf of their own."""
    found, session = [], reference.Session
    monkeypatch.setattr(reference, "Session", lambda *rest, **more: found.append(1) or session(*rest, **more))
    monkeypatch.setattr(template, "shelf", Shelf(tmp_path / "shelf"))
    return found


def test_the_next_batch_knows_the_reference_solution(template, rubric, tries):
    def tried(settings, **how):
        template.references.clear()
        return reference.try_reference(settings.rubrics["self-healing"], EXERCISES / "self-healing", template, **how)

    settings = rubric("case.measured(len_of); expected\ndef len_of(case): return 3")
    assert reference.recall(settings.rubrics["self-healing"], EXERCISES / "self-healing", template) is None
    first = tried(settings)
    assert (first.faulty, first.measured, len(tries)) == (["right"], {"len_of": 3}, 1)
    assert first.evidence.answers["manifest"]
    assert first.labs
    assert tried(settings, coming=reference.MANY) == first
    assert len(tries) == 1
    checks = settings.rubrics["self-healing"].folder / "checks.py"
    checks.write_text(checks.read_text().replace("; expected", ""))
    assert (tried(settings).faulty, len(tries)) == ([], 2)


def test_where_notebooks_come_one_by_one_it_is_tried_with_the_second(template, rubric, tries):
    settings = rubric("pass")
    for batch in range(4):
        template.references.clear()
        for _ in range(2):
            known = reference.recall(settings.rubrics["self-healing"], EXERCISES / "self-healing", template)
        assert (known is None, len(tries)) == ((True, 0) if batch == 0 else (False, 1))


def test_without_a_shelf_it_is_tried_each_time(template, rubric, tries, monkeypatch):
    settings = rubric("pass")
    monkeypatch.setattr(template, "shelf", None)
    for _ in range(2):
        template.references.clear()
        reference.try_reference(settings.rubrics["self-healing"], EXERCISES / "self-healing", template)
    assert len(tries) == 2
