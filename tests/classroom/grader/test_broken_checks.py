"""A broken hidden check costs no learner points, and the batch reports it."""

import pytest

from k8slab.classroom.grader.run.broken_checks import report
from tests.classroom.grader.submitting import GOOD, grade, notebook

MISTAKES = {
    "a name that is nowhere": "expected",
    "a manifest that the cluster refuses": "Lab(workers=1).apply({'apiVersion': 'v1', 'kind': 'Podd'}, echo=False)",
    "a wrong sum": "1 / 0",
}


@pytest.mark.parametrize("mistake", MISTAKES)
def test_a_check_that_stumbles_over_the_reference_costs_nobody(template, rubric, mistake):
    settings = rubric(MISTAKES[mistake])
    answered = grade(template, settings, notebook(f"manifest = {GOOD!r}"))
    untouched = grade(template, settings, notebook("manifest = ''"))
    assert [(one.score, one.max_score) for one in (answered, untouched)] == [(1, 1), (0, 1)]
    (line,) = report([answered, untouched])
    assert "The check right of self-healing is broken" in line


def test_an_answer_that_nobody_thought_of_is_shown_to_the_instructor(template, rubric):
    settings = rubric("int(case.answer('manifest').count('replicas') or 'none')")
    result = grade(template, settings, notebook("manifest = 'x'"))
    assert (result.score, result.tests[0]["status"]) == (0, "failed")
    assert "could not be completed on 1 answers, such as that of someone" in report([result])[0]


def test_a_refused_answer_is_a_verdict_like_any_other(template, rubric):
    settings = rubric("case.lab(workers=1).apply(case.answer('manifest'), echo=False)")
    result = grade(template, settings, notebook("manifest = 'apiVersion: v1\\nkind: Podd'"))
    assert (result.score, report([result])) == (0, [])
    assert "Podd" in result.tests[0]["output"]
