"""The runner's guard and verdicts. These tests do not need the suite."""

import re
import socket
from pathlib import Path

import pytest

from tests import loopback
from tests.upstream import report, suite

ONE_PASSED = "SUCCESS! -- 1 Passed | 0 Failed | 0 Pending | 900 Skipped"


def test_nothing_starts_beside_another_interface(monkeypatch, tmp_path):
    monkeypatch.setattr(socket, "if_nameindex", lambda: [(1, "lo"), (2, "eth0")])
    monkeypatch.setattr(suite, "PROGRAMS", tmp_path)
    monkeypatch.setenv("K8SLAB_NETWORK_NAMESPACE", "1")
    with pytest.raises(SystemExit, match="found eth0"):
        loopback.isolate()
    with pytest.raises(SystemExit, match="found eth0"):
        suite.run("a test", tmp_path / "kubeconfig", tmp_path / "log", 1)


def test_a_pass_needs_both_the_exit_code_and_the_count():
    assert suite.outcome(0, ONE_PASSED) == suite.PASSED
    assert suite.outcome(1, ONE_PASSED) == suite.FAILED
    assert suite.outcome(0, ONE_PASSED.replace("1 Passed", "0 Passed")) == suite.SKIPPED


def test_every_outcome_that_disagrees_with_the_list_is_reported():
    outcomes = {1: suite.PASSED, 2: suite.FAILED, 3: suite.PASSED, 4: suite.SKIPPED, 5: suite.TIMED_OUT}
    lines = report.surprises(outcomes, {2, 3})
    assert [line.partition(":")[0] for line in lines] == ["Test 3 passed", "Test 4 skipped", "Test 5 timed out"]


def test_the_manual_agrees_with_the_expected_failures():
    manual = (Path(__file__).parents[2] / "docs" / "real-cluster.md").read_text(encoding="utf-8")
    passed, total = map(int, re.search(r"(\d+) of the (\d+) conformance tests", manual).groups())
    failures = report.expected_failures()
    assert passed + len(failures) == total
    assert all(failure["subject"] and failure["reason"] for failure in failures.values())
