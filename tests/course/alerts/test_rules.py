"""Rule files in cells: errors, limits and notes. tests/comparison/test_promtool.py compares values with Prometheus."""

import re

import pytest

from k8slab.course.alerts.rule_file import RuleError, UnsupportedRuleError
from k8slab.course.alerts.rules import RuleFile
from k8slab.kernel.cells import speak_kubernetes

DOWN = "kube_deployment_status_replicas_unavailable"


def rule(expr=f"{DOWN} > 0", more=""):
    """Return a file whose expression starts in line 5."""
    return f"groups:\n- name: shop\n  rules:\n  - alert: Test\n    expr: {expr}\n{more}"


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (rule(f"|\n      # a comment\n      {DOWN}\n      > 5%"), "line 8: PromQL has no percent sign"),
        (rule(f">-\n      1 +\n\n      rat({DOWN}[1m])"), "line 8: .* Did you mean `rate`"),
        (rule(f"{DOWN}\n      = 1"), "line 6: .* Write `==`"),
        (rule(f"rate({DOWN})"), r"line 5: .*`rate\(METRIC\[1m\]\)`"),
        (rule("http_requests_total{code=503}"), "line 5: .*value in quotes"),
        (rule("http_requests_total / on(service) http_requests_total"), "line 5: Several series"),
        (rule("http_requests_total", "    labels: {code: x}"), "line 5: Several alerts"),
        (rule(more="    for: 60"), "line 6: `60` is not a duration"),
        (rule(more="  for: 1m"), "line 6: There is no field `for` here. Check its indentation"),
        (rule(more="    label: {}"), "line 6: .* Did you mean `labels`"),
        (rule(more="  - for: 1m"), "line 6: This item needs a value for `alert`"),
        (rule(more="    expr: up"), "line 6: `expr` appears twice"),
        (rule(more="    annotations:\n      summary: '{{ $value | percent }}'"), 'line 7: .*"percent" not defined'),
        (rule(more="    annotations:\n      summary: {{ $value }} are down"), "line 7: .* needs quotes"),
        (rule(more="\tfor: 1m"), "line 6: "),
        ("- alert: Test\n  expr: up", "line 1: A rule file needs this structure"),
        ("groups: " + "[" * 5000, "max depth"),
    ],
)
def test_an_error_names_its_line_and_the_fix(text, message):
    with pytest.raises(RuleError, match=message):
        RuleFile(text).replay("zone")
    assert RuleFile(text).is_simulated


@pytest.mark.parametrize(
    "text",
    [
        rule("up == 0"),
        rule(f'{DOWN}{{namespace="default"}} > 0'),
        rule(f"topk(1, {DOWN}) > 0"),
        rule(f"predict_linear({DOWN}[1m], 60) > 0"),
        rule(f"max_over_time(sum({DOWN})[1m:15s]) > 0"),
        rule(f"{DOWN} offset -1m > 0"),
        rule(f"max_over_time({DOWN}[60]) > 0"),
        rule(more="    labels: {count: '{{ $value }}'}"),
        rule(more="  interval: 1m"),
        rule().replace("alert:", "record:"),
        rule("(" * 100 + "1" + ")" * 100),
        rule("1" + " + 1" * 2000),
        rule(f'{DOWN}{{deployment=~"(a{{999}}){{999}}"}}'),
        rule(f'{DOWN}{{deployment=~"a{{999}}"}}'),
        rule(more="  - {alert: Other, expr: vector(1)}\n" * 5),
        rule(more="#" * 20_000),
    ],
    ids=lambda text: text[39:100],
)
def test_what_prometheus_may_accept_is_not_called_wrong(text):
    with pytest.raises(UnsupportedRuleError, match="simulated"):
        RuleFile(text).replay("zone")
    assert not RuleFile(text).is_simulated


@pytest.mark.parametrize(
    ("expr", "note"),
    [
        ("rate(http_requests_total[5m]) > 1", "looks further back"),
        ('http_requests_total{code="500"} > 1', "Line 5 selects no series. .* 200, 503"),
        (f"{DOWN} > bool 0", "Add a comparison"),
        (f"-{DOWN} / 0 < 1 / 0", "Test"),
    ],
)
def test_a_surprising_result_is_explained(expr, note):
    shown = RuleFile(rule(expr)).replay("zone")
    assert re.search(note, shown.text) and re.search(note, shown.html)


def test_a_rule_s_name_stays_text():
    assert "<script>" not in RuleFile(rule().replace("Test", "<script>")).replay("zone").html


@pytest.mark.parametrize(
    ("text", "is_replayed"),
    [
        ("# task: errors\n" + rule(), True),
        ("groups：\n- name: shop", True),
        ("  - alert: Test\n    expr: up", True),
        ("alert: Test\nexpr: up == 0", True),
        ("groups: list = []", False),
        ("alert: str = 'a'\nexpr: str = 'b'", False),
        ("rules: list[str] = [\nkubectl get pods", False),
        (f'text = """\n{rule()}"""', False),
    ],
)
def test_a_rule_file_is_told_from_python(text, is_replayed):
    assert (speak_kubernetes(text.splitlines(keepends=True))[0] == "%%rules\n") == is_replayed
