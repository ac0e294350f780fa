"""Real Prometheus accepts the same rules as the lab, and gets the same values and states from the lab's samples."""

import json
import math
import subprocess
from pathlib import Path

import pytest
import yaml

from k8slab.course import Alert
from k8slab.course.alerts.metrics import INTERVAL, STEP, WINDOW
from k8slab.course.alerts.promql.tree import type_of
from k8slab.course.alerts.replays import LENGTH, REPLAYS, recorded
from k8slab.course.alerts.rule_file import RuleError, UnsupportedRuleError
from k8slab.course.alerts.rules import RuleFile, _evaluator, outcome_of
from k8slab.course.alerts.signals import SIGNALS
from tests.comparison.client import real_promtool

pytestmark = pytest.mark.skipif(real_promtool() is None, reason="no promtool here: tests/comparison/install brings it")

THRESHOLDS = {"errors": (0, 5, 50.5), "cpu": (20, 70), "unavailable": (0, 1), "restarts": (0, 2)}
ALERTS = [
    Alert(signal, above, duration)
    for signal in SIGNALS
    for above in THRESHOLDS[signal]
    for duration in ("0s", "20s", "1m", "1m30s")
]


def file_with(expression):
    rule = {"alert": "Sample", "expr": expression, "for": "30s"}
    return yaml.safe_dump({"groups": [{"name": "shop", "rules": [rule]}]})


SAMPLES = yaml.safe_load((Path(__file__).parent / "prometheus_rules.yaml").read_text())
FILES = [*map(file_with, SAMPLES["expressions"]), *SAMPLES["files"]]


def run_promtool(folder, *arguments):
    return subprocess.run([real_promtool(), *arguments], cwd=folder, capture_output=True, text=True, check=False)


def promtool(folder, *arguments):
    done = run_promtool(folder, *arguments)
    assert done.returncode == 0, done.stdout + done.stderr


def input_series(event):
    """Yield an event's samples in promtool's notation, in which the time 0 is one window before the event."""
    for metric, by_labels in recorded(event).items():
        for labels, series in by_labels.items():
            times = range(-WINDOW, LENGTH, STEP)
            values = (series.get(time, "stale" if time - INTERVAL in series else "_") for time in times)
            yield {"series": f"{metric}{{{labels}}}", "values": " ".join(map(str, values))}


def expectation(expression, time, labels):
    """Expect one sample with these labels and the value 1, or no sample if there are no labels."""
    samples = [{"labels": labels, "value": 1}] if labels else []
    return {"expr": expression, "eval_time": f"{time + WINDOW}s", "exp_samples": samples}


def expectations(event):
    for name, signal in SIGNALS.items():
        for time, value, _ in Alert(name, 0).replay(event).graph[event].evaluations:
            is_close = f"abs(({signal.expression}) - {value or 0}) < bool 1e-6"
            yield expectation(is_close, time, "" if value is None else "{}")
    for number, alert in enumerate(ALERTS):
        for time, _, state in alert.replay(event).graph[event].evaluations:
            states = f'sum by (alertstate) (ALERTS{{number="{number}"}})'
            yield expectation(states, time, "" if state == "inactive" else f'{{alertstate="{state}"}}')


def compare(folder, events):
    rules = []
    for number, alert in enumerate(ALERTS):
        (group,) = yaml.safe_load(alert.rule().text)["groups"]
        # Alerts on one signal have the same name, so a label tells them apart.
        rules.append(group["rules"][0] | {"labels": {"number": str(number)}})
    tests = [
        {
            "name": event,
            "interval": f"{STEP}s",
            "input_series": list(input_series(event)),
            "promql_expr_test": list(expectations(event)),
        }
        for event in events
    ]
    suite = {"rule_files": ["rules.json"], "evaluation_interval": group["interval"], "tests": tests}
    (folder / "rules.json").write_text(json.dumps({"groups": [group | {"rules": rules}]}))
    (folder / "tests.json").write_text(json.dumps(suite))
    promtool(folder, "test", "rules", "tests.json")


def test_the_printed_rules_are_valid(tmp_path):
    alerts = [*ALERTS, Alert("errors", 1e-7, "99999h90m90s")]
    for number, alert in enumerate(alerts):
        (tmp_path / f"{number}.yaml").write_text(alert.rule().text)
    promtool(tmp_path, "check", "rules", *(path.name for path in tmp_path.iterdir()))


def test_values_and_states_agree_in_an_outage(tmp_path):
    compare(tmp_path, ["liveness"])


@pytest.mark.thorough
def test_values_and_states_agree_in_every_replay(tmp_path):
    compare(tmp_path, REPLAYS)


def rule_expectations(rule, event):
    """Yield the lab's state of a rule, and the labels and values of its expression, at each evaluation."""
    for time, _, state in outcome_of(rule, event).evaluations:
        alerts = f'group by (alertstate) (ALERTS{{alertname="{rule.name}",alertstate="STATE"}})'
        most_severe = f"{alerts.replace('STATE', 'firing')} or on() {alerts.replace('STATE', 'pending')}"
        yield expectation(most_severe, time, "" if state == "inactive" else f'{{alertstate="{state}"}}')
        # promtool compares numbers exactly, and cannot expect NaN, so both sides map their values to whole numbers.
        value = f"({rule.expr}\n)" if type_of(rule.root) != "scalar" else f"vector({rule.expr}\n)"
        rounded = f"(floor(clamp({value}, -1e6, 1e6) * 1e6 + 0.37) > -Inf) or ({value} != bool 0) / 2"
        samples = []
        for labels, number in _evaluator(event).vector(rule.root, time).items():
            text = ",".join(f'{name}="{value}"' for name, value in labels if name != "__name__")
            whole = 0.5 if math.isnan(number) else math.floor(max(-1e6, min(1e6, number)) * 1e6 + 0.37)
            samples.append({"labels": f"{{{text}}}", "value": whole})
        yield {"expr": rounded, "eval_time": f"{time + WINDOW}s", "exp_samples": samples}


def disagreement(folder, text, events):
    """Return how promtool and the lab differ on a rule file, or ""."""
    (folder / "rules.yaml").write_text(text)
    try:
        rules = RuleFile(text).rules
        expected = {event: [one for rule in rules for one in rule_expectations(rule, event)] for event in events}
        error = None
    except UnsupportedRuleError as unsupported:
        return str(unsupported)
    except RuleError as found:
        # The file must then fail to load, or to evaluate.
        expected, error = {event: [expectation("vector(1)", LENGTH, "{}")] for event in events}, found
    tests = [
        {"name": event, "interval": f"{STEP}s", "input_series": list(input_series(event)), "promql_expr_test": cases}
        for event, cases in expected.items()
    ]
    suite = {"rule_files": ["rules.yaml"], "evaluation_interval": f"{INTERVAL}s", "tests": tests}
    (folder / "tests.json").write_text(json.dumps(suite))
    done = run_promtool(folder, "test", "rules", "tests.json")
    if error is not None:
        return "" if done.returncode else f"only the lab rejects it: {error}"
    return (done.stdout + done.stderr)[:600] if done.returncode else ""


@pytest.mark.parametrize("events", [["liveness"], pytest.param(list(REPLAYS)[1:], marks=pytest.mark.thorough)])
def test_rule_files_agree(events, tmp_path):
    found = [f"{text}{problem}" for text in FILES if (problem := disagreement(tmp_path, text, events))]
    assert not found, f"{len(found)} of {len(FILES)} differ:\n" + "\n\n".join(found)
