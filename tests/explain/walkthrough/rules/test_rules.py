"""Each rule of a component has a case that changes its deciding field."""

import re

import pytest

from tests.explain.walkthrough.rules.harness import cases, defined_rules, told

CASES = cases()


@pytest.mark.parametrize("case", CASES, ids=[case.rule.key for case in CASES])
def test_another_value_gives_another_decision(case):
    entries = [one for one in told(case.situation(case.value)).entries if one.rule == case.rule.key]
    assert any(re.search(case.says, f"{one.text} {one.reason}") for one in entries), entries
    assert bool(case.field) == bool(case.rule.fields)
    if case.field:
        assert (case.field, case.value) in [(path, value) for one in entries for _, path, value in one.decided_by]
    assert case.rule.key not in [one.rule for one in told(case.situation(case.other)).entries]


def test_every_rule_has_a_case_and_a_key_of_its_own():
    assert sorted(defined_rules()) == sorted({case.rule.key for case in CASES})
