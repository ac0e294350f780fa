"""The comparison of a run's outcomes with the list of expected failures."""

from __future__ import annotations

from collections.abc import Container, Mapping
from pathlib import Path

from k8slab.kube.api import yaml_reader
from tests.upstream.suite import PASSED

EXPECTED_FAILURES = Path(__file__).with_name("expected_failures.yaml")


def expected_failures() -> dict[int, dict[str, str]]:
    """Return the subject and the reason of each expected failure, by the test's number."""
    return yaml_reader.load(EXPECTED_FAILURES.read_text(encoding="utf-8"))


def surprises(outcomes: Mapping[int, str], expected: Container[int]) -> list[str]:
    """Return a line for each test whose outcome disagrees with the expected failures."""
    lines = []
    for number, outcome in sorted(outcomes.items()):
        if outcome == PASSED and number in expected:
            lines.append(f"Test {number} passed: remove it from {EXPECTED_FAILURES.name}.")
        elif outcome != PASSED and number not in expected:
            lines.append(f"Test {number} {outcome}: see {number}.log.")
    return lines
