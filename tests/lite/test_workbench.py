"""The workbench in the browser site, where the kernel has no threads."""

from __future__ import annotations

import pytest

from tests.lite.learner import Learner

pytest.importorskip("playwright")

from tests.browser.terminal import Workbench, grade, solve_dead_scheduler, solve_quota


@pytest.mark.thorough
def test_two_exercises_are_solved_in_the_workbench(chromium, address, tmp_path, shot):
    learner = Learner(chromium, address)
    submissions = tmp_path / "submissions"
    submissions.mkdir()
    # After a reload, the workbench opens while the kernel is still starting.
    learner.page.add_init_script("sessionStorage.setItem('k8slab:workbench:exercises/quota/exercise.ipynb', 'open')")
    for name, solve in (("dead-scheduler", solve_dead_scheduler), ("quota", solve_quota)):
        learner.open(f"exercises/{name}/exercise.ipynb")
        workbench = Workbench(learner.page, is_open=name == "quota")
        solve(workbench)
        shot(learner.page, f"site-workbench-{name}")
        workbench.download(submissions / f"{name}.ipynb")
    workbench.terminal.focus()
    workbench.terminal.run("yes", r"\A(y\n){5}")
    workbench.terminal.press("Control+c")
    workbench.terminal.run("echo $?", "^130$")
    learner.close()
    assert learner.errors + learner.strangers == []
    assert grade(submissions, tmp_path / "out") == [1, 1]
