"""The challenge of the lesson on alerts, with rule files that it cannot accept."""

import pytest

from tests.course.alerts.test_rules import rule


@pytest.mark.parametrize(
    ("text", "told"),
    [
        (rule("up == 0"), "! Not checked."),
        (rule("1 +"), "the rule file is invalid"),
        (rule(more="  - {alert: Other, expr: vector(1)}"), "several rules"),
        (rule(), "does not fire in `retries`"),
    ],
    ids=["not simulated", "invalid", "two rules", "wrong"],
)
def test_the_challenge_judges_the_latest_cell_if_it_can(text, told, run_cell):
    run_cell('%load_ext k8slab\nfrom k8slab.course import Alert, Lesson\nalert = Alert("errors", 5, "1m")')
    run_cell('lesson = Lesson("logs-metrics-alerts")')
    run_cell(text)
    feedback = run_cell("lesson.check()")[0]
    assert told in repr(feedback) and not feedback.passed
    assert ("Not correct" in repr(feedback)) == ("Not checked" not in told)
