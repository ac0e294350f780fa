"""The intended differences between the lab and the recordings of an older Kubernetes, from `differences.yaml`."""

from __future__ import annotations

import re
from collections import Counter
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from tests.golden.placeholders import Bindings, differences


class Rule(NamedTuple):
    """How an intended difference shows in one area. `differences.yaml` describes the fields."""

    name: str
    area: str
    example: str
    lines: str
    where: str = ""
    was: str = ""


ENTRIES = yaml.safe_load(Path(__file__).with_name("differences.yaml").read_text(encoding="utf-8"))
RULES = [Rule(name, **rule) for name, entry in ENTRIES.items() for rule in entry["rules"]]
used: Counter[Rule] = Counter()
"""How often each rule has explained a line."""


def rule_for(area: str, subject: str, line: str) -> Rule | None:
    """Return the rule that explains a line about a subject, and count its use."""
    for rule in RULES:
        if rule.area == area and re.search(rule.where, subject) and re.fullmatch(rule.lines, line):
            used[rule] += 1
            return rule
    return None


def unexplained(area: str, subject: str, lines: list[str]) -> list[str]:
    """Return the differences that are not intended."""
    return [line for line in lines if rule_for(area, subject, line) is None]


def assert_as_recorded(request_id: str, recorded: Any, got: Any) -> None:
    """Check that data equals a recorded answer of the API server, or differs from it as intended."""
    found = [] if got == recorded else differences(recorded, got, Bindings())
    assert unexplained("api", request_id, found) == []
    assert found or got == recorded


def as_recorded(command: str, recorded: str, output: str) -> str:
    """Return kubectl's output with the intended changes undone."""
    known, lines = recorded.split("\n"), []
    for line in output.split("\n"):
        rule = None if line in known else rule_for("kubectl", command, line)
        if rule is None:
            lines.append(line)
        elif rule.was:
            lines.append(re.sub(rule.lines, rule.was, line))
    return "\n".join(lines)


def report(area: str) -> None:
    """Print the intended differences that the comparisons of an area have met."""
    names = dict.fromkeys(rule.name for rule in RULES if rule.area == area and used[rule])
    if names:
        print("Intended differences (tests/golden/differences.yaml), which count as equal:", *names, sep="\n  ")
