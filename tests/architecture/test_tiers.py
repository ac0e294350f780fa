"""Each test is in one tier, which its measured cost decides. A missing tool is an error in CI and a note elsewhere."""

import json
import os
import subprocess
import sys

import pytest

from tests.architecture.sample_suite import SampleSuite
from tests.tiers import SLOW_LIST, SMOKE, function_of, is_thorough_only, much_too_slow, read_slow, thorough_functions
from tools.assign_tiers import COSTS, LIMIT, Record, as_text, assign, exists, update, update_costs
from tools.changed_tests import ROOT


def test_the_marked_tests_exist():
    assert [one for one in (*SMOKE, *thorough_functions()) if not exists(function_of(one), ROOT)] == []


@pytest.mark.parametrize(
    "function",
    [
        "tests/notebooks/test_lessons.py::test_runs_with_papermill_and_shows_what_it_says",
        "tests/grader/test_rubrics.py::test_the_reference_gets_all_points",
        "tests/course/exam_tasks/test_exam_tasks.py::test_every_check_fails_before_the_solution_and_passes_after_it",
    ],
)
def test_every_lesson_and_reference_solution_stays_in_ci(function):
    assert exists(function, ROOT) and function not in thorough_functions()


def test_a_step_keeps_a_sample_of_the_cases(monkeypatch):
    monkeypatch.setattr("tests.tiers.thorough_functions", lambda: {"none": 0, "some": 3})
    kept = {name: [at for at in range(4) if not is_thorough_only(name, at)] for name in ("none", "some", "all")}
    assert kept == {"none": [], "some": [0, 3], "all": [0, 1, 2, 3]}


def test_the_list_of_slow_tests_has_no_stale_entry():
    slow = read_slow(ROOT / SLOW_LIST)
    stale = sorted(one for one in slow if not exists(one, ROOT))
    assert stale == [], "these tests were renamed or removed; run: make tiers FILES=THEIR_FILES"


def passed(name, own, **shared):
    return Record(f"tests/test_a.py::{name}", "passed", own, shared)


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
    assert assign(records, before, limit=1) == after


@pytest.mark.parametrize("speed", [0.01, 0.1])
def test_a_refresh_is_the_same_on_any_machine_and_removes_stale_entries(tmp_path, speed):
    (tmp_path / "tests").mkdir()
    (tmp_path / "tests/test_a.py").write_text("def a(): ...\ndef b(): ...\ndef kept(): ...\ndef gone_away(): ...")
    (tmp_path / SLOW_LIST).write_text(as_text({"tests/test_a.py::kept", "tests/test_a.py::gone", "tests/test_b.py::a"}))
    common = {"outcome": "passed", "shared": {}, "reference": speed}
    costs = {"a": 0.9 * LIMIT * speed, "b": 1.1 * LIMIT * speed}
    lines = [json.dumps({"id": f"tests/test_a.py::{name}", "own": own, **common}) for name, own in costs.items()]
    (tmp_path / "costs").write_text("\n".join(lines))
    update(tmp_path / "costs", tmp_path)
    assert read_slow(tmp_path / SLOW_LIST) == {"tests/test_a.py::b", "tests/test_a.py::kept"}


@pytest.mark.parametrize(("own", "listed"), [(4.5, 10), (6, 14), (1, 4)])
def test_the_table_of_costs_shows_a_change_but_no_noise(tmp_path, own, listed):
    (tmp_path / "tests").mkdir()
    for name in "ab":
        (tmp_path / f"tests/test_{name}.py").touch()
    (tmp_path / COSTS).write_text("seconds\tfile\n10\ttests/test_a.py\n7\ttests/test_b.py\n5\ttests/test_gone.py\n")
    assert update_costs([passed("a", own, lab=1)], 2, tmp_path) == listed + 7
    assert (tmp_path / COSTS).read_text() == f"seconds\tfile\n{listed}\ttests/test_a.py\n7\ttests/test_b.py\n"


def test_only_quick_tests_that_took_far_too_long_are_listed(tmp_path):
    (tmp_path / "tests").mkdir()
    (tmp_path / SLOW_LIST).write_text(as_text({"tests/test_a.py::slow"}))
    seconds = {"slow": 9, "new": 9, "cases[1]": 4, "cases[2]": 0}
    reports = [
        pytest.TestReport(f"tests/test_a.py::{name}", ("", 0, ""), {}, "passed", None, "call", duration=duration)
        for name, duration in seconds.items()
    ]
    assert much_too_slow(reports, tmp_path) == ["9.0 s tests/test_a.py::new"]


def test_each_test_is_in_one_tier_and_has_its_time_limit(tmp_path):
    marker = "request.node.get_closest_marker('timeout', pytest.mark.timeout(60))"
    limit = f"def test_{{}}(request): assert {marker}.args == ({{}},)\n"
    suite = SampleSuite(tmp_path, slow={"tests/test_mixed.py::test_slow", "tests/test_slow.py::test_slow"})
    suite.write("test_mixed.py", limit.format("slow", 900) + limit.format("new", 60))
    suite.write("test_slow.py", limit.format("slow", 900))
    suite.write("test_other.py", "@pytest.mark.thorough\ndef test_rare(): assert False")
    suite.write("browser/test_page.py", limit.format("page", 900))
    assert suite.passed("--tier", "test") == ["tests/test_mixed.py::test_new"]
    assert sorted(suite.passed("--tier", "integration")) == [
        "tests/browser/test_page.py::test_page",
        "tests/test_mixed.py::test_slow",
        "tests/test_slow.py::test_slow",
    ]


@pytest.mark.parametrize(("ci", "code"), [("true", pytest.ExitCode.USAGE_ERROR), ("", pytest.ExitCode.OK)])
def test_missing_tools_fail_only_in_ci(ci, code, tmp_path):
    missing = str(tmp_path / "missing")
    environment = os.environ | {"CI": ci, "CHROMIUM": missing, "PATH": missing, "K8SLAB_SHARED": missing}
    command = [sys.executable, "-m", "pytest", "-p", "no:cacheprovider", f"{__file__}::test_the_marked_tests_exist"]
    done = subprocess.run(command, env=environment, cwd=ROOT, capture_output=True, text=True, check=False)
    output = done.stdout + done.stderr
    assert done.returncode == code, output
    assert [words for words in ("needs Chromium", "needs kubectl", "K8SLAB_SHARED") if words not in output] == []
