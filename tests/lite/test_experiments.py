"""Experiments and tasks in the terminal work in the site, whose kernel has no threads."""

import pytest
from playwright.sync_api import expect

from tests.browser.experiments import confirm, solve_and_break
from tests.browser.guide import GuidedLearner
from tests.lite.learner import Learner


@pytest.mark.thorough
def test_a_curious_learner_breaks_the_first_lesson(chromium, address, shot):
    visitor = Learner(chromium, address, dark=True, is_new_user=True)
    page = visitor.page
    page.set_viewport_size({"width": 1366, "height": 768})
    visitor.open("lessons/01-first-cluster.ipynb")
    learner = GuidedLearner(page, "first-cluster", lambda step: shot(page, f"site-{step}"))
    solve_and_break(learner)
    with page.expect_popup() as opened:
        page.get_by_role("button", name="Copy to the sandbox").click()
    opened.value.locator("#workspace").get_by_text("This is a copy of your experiment").wait_for()
    opened.value.close()

    visitor.save()
    page.set_viewport_size({"width": 390, "height": 664})
    page.reload()
    page.get_by_role("button", name="Restore my place").click()
    page.locator(".k8slab-restore").wait_for(state="hidden")
    expect(learner.cell("task-create")).to_contain_text("✓ Correct")
    learner.look("phone")
    page.wait_for_function("jupyterapp.shell.currentWidget.content.node.offsetHeight / innerHeight >= 2 / 3")

    page.get_by_role("button", name="Menu", exact=True).click()
    page.get_by_role("button", name="Start again").click()
    with page.expect_event("load"):
        confirm(page, "Start again")
    visitor.wait_for_kernel()
    assert "# task: nodes\n___" in visitor.sources()
    assert visitor.strangers == []
    visitor.close()
