"""The markers by which the Makefile selects tests, and the summary of what a run has skipped.

`python -m tests.tiers MARKER` prints the paths of a marker's tests, so that pytest need not collect all others.
"""

import os
import shutil
import sys
from collections import Counter
from pathlib import Path

import pytest

from tests.browser.jupyter import CHROMIUM
from tests.shared_data import MISSING, SHARED

#: The tests of each marker, as beginnings of their IDs below `tests/`. pyproject.toml describes the markers.
MARKED = {
    "journey": (
        "browser/test_dock.py::test_the_first_lesson_shows_the_deleted_pod_and_its_replacement",
        "browser/test_home.py::test_a_learner_goes_from_home_through_a_lesson_and_back",
        "browser/test_workbench.py::test_dead_scheduler_is_solved_in_the_workbench",
    ),
    "integration": (
        "cli/test_installed.py",
        "comparison/",
        "containers/test_background_processes.py",
        "course/incidents/test_incident.py",
        "course/incidents/test_kinds.py",
        "course/exam_tasks/test_exam_tasks.py::test_another_attempt_fails_exactly_the_checks_that_it_should",
        "course/lessons/test_exercise_notebooks.py",
        "diagnosis/test_rules.py::test_the_first_finding_is_the_cause",
        "docs/test_examples.py::test_examples_run",
        "docs/test_site.py",
        "grader/test_dask.py",
        "grader/test_exercises.py",
        "grader/test_learner_extensions.py",
        "grader/test_limits.py",
        "grader/test_platforms.py::test_without_fork_the_reference_gets_all_points",
        "grader/test_practice.py",
        "kubectl/test_cluster.py::test_recorded_sessions_come_out_alike",
        "lab/test_scenarios.py::test_each_goes_as_it_says",
        "notebooks/test_stages.py::test_each_step_names_its_mistake",
        "real_cluster/test_real_cluster.py",
        "scheduler/test_recordings.py::test_every_recorded_decision_is_made_again",
        "serve/",
        "terminal/test_background_output.py",
        "terminal/test_command_cost.py",
        "widgets/test_threads.py::test_the_history_is_the_same_with_every_view_open",
    ),
    "thorough": (
        "lite/test_language.py",
        "lite/test_offline.py::test_the_course_is_downloaded_updated_and_used_offline[firefox]",
        "lite/test_practice.py",
        "lite/test_workbench.py",
        "locales/test_chinese.py::test_the_first_lesson_of_each_part_runs_under_papermill",
        "notebooks/test_lessons.py::test_every_cell_can_be_run_twice_after_wrong_answers",
        "notebooks/test_pasted_commands.py",
        "notebooks/test_task_samples.py::test_the_other_samples",
    ),
}


def missing_tools():
    """Return a line for each absent tool without which many tests are skipped or not collected."""
    tools = {
        f"needs Chromium at {CHROMIUM}: install it, or set CHROMIUM": Path(CHROMIUM).exists(),
        "needs kubectl on the PATH: install it": shutil.which("kubectl"),
        MISSING: SHARED.is_dir(),
    }
    return [line for line, is_there in tools.items() if not is_there]


def pytest_sessionstart():
    if os.environ.get("CI") and (missing := missing_tools()):
        raise pytest.UsageError(f"CI {'; '.join(missing)}")


def pytest_itemcollected(item):
    for marker, beginnings in MARKED.items():
        if item.nodeid.removeprefix("tests/").startswith(beginnings):
            item.add_marker(marker)


def pytest_terminal_summary(terminalreporter):
    skipped = terminalreporter.stats.get("skipped", ())
    reasons = Counter(report.longrepr[2].removeprefix("Skipped: ") for report in skipped)
    lines = [f"{count} skipped: {reason}" for reason, count in reasons.most_common(8)]
    lines += [f"A whole run {line}." for line in missing_tools()]
    if lines:
        terminalreporter.section("not run")
        terminalreporter.line("\n".join(lines))


if __name__ == "__main__":
    print(*dict.fromkeys(f"tests/{beginning.partition('::')[0]}" for beginning in MARKED[sys.argv[1]]))
