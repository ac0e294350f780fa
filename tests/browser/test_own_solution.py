"""The quiz "Do you know your own solution?" in JupyterLab, from the passed check to the review."""

from __future__ import annotations

import pytest

from k8slab.course.publishing.folder import prepare

expect = pytest.importorskip("playwright.sync_api").expect

from tests.browser import own_solution  # noqa: E402
from tests.browser.terminal import Workbench  # noqa: E402
from tests.browser.test_reopening import COURSE, Course  # noqa: E402


@pytest.fixture
def course(chromium, tmp_path, shot):
    (tmp_path / "source").mkdir()
    (tmp_path / "source/course.yaml").write_text(COURSE)
    prepare(tmp_path / "copy", tmp_path / "source")
    opened = Course(chromium, tmp_path / "copy", shot)
    yield opened
    opened.page.close()
    opened.server.close()


@pytest.mark.thorough
def test_a_question_that_is_missed_in_the_workbench_returns_in_the_review(course, shot):
    page = course.page
    course.open("exercises/quota/exercise.ipynb")
    workbench = Workbench(page, is_open=True)
    own_solution.pass_quota(workbench)
    own_solution.miss_a_question(page, workbench.root, shot)
    expect(workbench.terminal.root).to_be_visible()
    page.evaluate("() => jupyterapp.shell.currentWidget.sessionContext.restartKernel()")
    page.evaluate("() => jupyterapp.shell.currentWidget.context.save()")
    page.reload()
    expect(workbench.root.get_by_text("check again")).to_be_visible()
    workbench.wait_until_ready()
    assert "widget" not in workbench.root.get_by_role("region", name="Task").inner_text()
    shot(page, "own-solution-after-restart")
    course.open("start.ipynb")
    expect(page.locator(".k8slab-home")).to_contain_text("1 item is due")
    page.get_by_role("link", name="Review for five minutes").click()
    own_solution.answer_in_the_review(page, shot)
