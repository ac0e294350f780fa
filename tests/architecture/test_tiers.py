"""Each test is in one tier, which its cost and one marker decide. A missing tool is an error only in CI."""

import json
import os
import subprocess
import sys

import pytest

from tests.architecture.sample_suite import SampleSuite
from tests.runner import cost_table
from tests.tiers import much_too_slow, thorough_except
from tools.assign_tiers import LIMIT, STANDARD, Record, exists, update, updated
from tools.changed_tests import ROOT


def test_the_table_of_costs_has_no_stale_row():
    stale = [row for row in cost_table.read(ROOT) if not exists(row, ROOT)]
    assert stale == [], "these tests were renamed or removed; run: make tiers FILES=THEIR_FILES"


def test_the_closest_row_counts(tmp_path):
    (tmp_path / "tests").mkdir()
    file = "tests/browser/test_a.py"
    cost_table.write(tmp_path, {"tests/browser": 20, f"{file}::test_a": 2, f"{file}::test_a[a/b]": 50})
    tests = f"{file}::test_a[a/b]", f"{file}::test_a[c]", f"{file}::test_new[a/b]", "tests/test_a.py::test_a"
    assert [cost_table.cost_of(one, tmp_path) for one in tests] == [50, 2, 20, 0]


def test_ci_cannot_lose_a_case_that_is_renamed():
    assert [bool(case.marks) for case in thorough_except(["b"], "abc")] == [True, False, True]
    with pytest.raises(AssertionError, match="do not exist"):
        thorough_except(["gone"], "abc")


def passed(name, own, **shared):
    """Return the record of a test, whose costs are given in multiples of the limit of a quick test."""
    return Record(f"tests/test_a.py::{name}", "passed", own * LIMIT, {one: shared[one] * LIMIT for one in shared})


@pytest.mark.parametrize(
    ("records", "before", "after"),
    [
        pytest.param([passed("a", 0.9), passed("b", 1.1)], "", "b", id="limit"),
        pytest.param([passed("a[1]", 1.8), passed("a[2]", 0), passed("b[1]", 1.1)], "", "b", id="mean"),
        pytest.param([passed("a", 0.9), passed("b", 0.7)], "ab", "a", id="noise"),
        pytest.param([passed("a", 0.1)], "ab", "b", id="not measured"),
        pytest.param([passed("a", 0.1, lab=1.5), passed("b", 0.1, lab=0)], "", "", id="fixture is divided"),
        pytest.param([passed("a", 0.1, lab=3), passed("b", 0.1, lab=0), passed("c", 0.1)], "", "ab", id="all pay"),
        pytest.param([passed("a", 5, lab=1.5), passed("b", 0.1, lab=0)], "", "ab", id="the last user pays alone"),
        pytest.param([Record("tests/test_a.py::a", "skipped", 0, {})], "a", "a", id="skipped"),
        pytest.param([Record("tests/test_a.py::a", "failed", 9, {})], "", "", id="failed"),
    ],
)  # fmt: skip
def test_costs_decide_which_functions_are_slow(records, before, after):
    before, after = ({f"tests/test_a.py::{name}" for name in names} for names in (before, after))
    assert set(updated(dict.fromkeys(before, 1), records)) == after


@pytest.mark.parametrize("slowness", [0.5, 5])
def test_a_refresh_is_the_same_on_any_machine_and_removes_stale_rows(tmp_path, slowness):
    (tmp_path / "tests").mkdir()
    (tmp_path / "tests/test_a.py").write_text("def a(): ...\ndef b(): ...\ndef kept(): ...\ndef gone_away(): ...")
    kept = {"tests": 20, "tests/test_a.py::kept": 1}
    cost_table.write(tmp_path, {**kept, "tests/gone": 1, "tests/test_a.py::gone[1]": 1, "tests/test_b.py::a": 1})
    common = {"outcome": "passed", "shared": {}, "reference": STANDARD * slowness}
    costs = {"a": 0.9 * LIMIT * slowness, "b": 3 * slowness}
    lines = [json.dumps({"id": f"tests/test_a.py::{name}", "own": own, **common}) for name, own in costs.items()]
    (tmp_path / "costs").write_text("\n".join(lines))
    update(tmp_path / "costs", tmp_path)
    assert cost_table.read(tmp_path) == {**kept, "tests/test_a.py::b": 3}


@pytest.mark.parametrize(("own", "listed"), [(6, 8), (9, 10), (1, 2)])
def test_the_table_of_costs_shows_a_change_but_no_noise(own, listed):
    assert updated({"a": 8}, [Record("a", "passed", own, {"lab": 1})]) == {"a": listed}


def test_a_costly_case_has_its_own_row():
    records = [Record(f"a[{at}]", "passed", own, {}) for at, own in enumerate((1, 3, 200))]
    assert updated({"a[0]": 50, "a[not measured]": 60}, records) == {"a": 2, "a[2]": 200, "a[not measured]": 60}


def test_only_quick_tests_that_took_far_too_long_are_listed(tmp_path):
    (tmp_path / "tests").mkdir()
    cost_table.write(tmp_path, {"tests/test_a.py::slow": 9})
    seconds = {"slow": 9, "new": 9, "cases[1]": 4, "cases[2]": 0}
    reports = [
        pytest.TestReport(f"tests/test_a.py::{name}", ("", 0, ""), {}, "passed", None, "call", duration=duration)
        for name, duration in seconds.items()
    ]
    assert much_too_slow(reports, tmp_path) == ["9.0 s tests/test_a.py::new"]


def test_each_test_is_in_one_tier_and_has_its_time_limit(tmp_path):
    marker = "request.node.get_closest_marker('timeout', pytest.mark.timeout(60))"
    limit = f"def test_{{}}(request): assert {marker}.args == ({{}},)\n"
    slow = "tests/test_mixed.py::test_slow", "tests/test_slow.py::test_slow", "tests/browser"
    suite = SampleSuite(tmp_path, costs=dict.fromkeys(slow, 1))
    suite.write("test_mixed.py", limit.format("slow", 900) + limit.format("new", 60))
    suite.write("test_slow.py", limit.format("slow", 900))
    sampled = "@pytest.mark.thorough(keep_every=2)\n@pytest.mark.parametrize('n', range(3))\ndef test_n(n): pass"
    suite.write("test_other.py", f"@pytest.mark.thorough\n{limit.format('rare', 900)}{sampled}")
    suite.write("browser/test_page.py", limit.format("page", 900))
    assert suite.passed("--tier", "test") == [
        "tests/test_mixed.py::test_new",
        "tests/test_other.py::test_n[0]",
        "tests/test_other.py::test_n[2]",
    ]
    assert sorted(suite.passed("--tier", "integration")) == [
        "tests/browser/test_page.py::test_page",
        "tests/test_mixed.py::test_slow",
        "tests/test_slow.py::test_slow",
    ]
    assert suite.passed("--tier", "thorough") == ["tests/test_other.py::test_rare", "tests/test_other.py::test_n[1]"]


@pytest.mark.parametrize(("ci", "code"), [("true", pytest.ExitCode.USAGE_ERROR), ("", pytest.ExitCode.OK)])
def test_missing_tools_fail_only_in_ci(ci, code, tmp_path):
    missing = str(tmp_path / "missing")
    environment = os.environ | {"CI": ci, "CHROMIUM": missing, "PATH": missing, "K8SLAB_SHARED": missing}
    command = [
        sys.executable,
        "-m",
        "pytest",
        "-p",
        "no:cacheprovider",
        f"{__file__}::test_the_closest_row_counts",
    ]
    done = subprocess.run(command, env=environment, cwd=ROOT, capture_output=True, text=True, check=False)
    output = done.stdout + done.stderr
    assert done.returncode == code, output
    assert [words for words in ("needs Chromium", "needs kubectl", "K8SLAB_SHARED") if words not in output] == []
