"""Incidents and mock exams in the browser site, where a reload ends the kernel."""

from __future__ import annotations

import pytest

from tests.lite.learner import Learner

expect = pytest.importorskip("playwright.sync_api").expect

from tests.browser.practice import Practice, share_between_tabs, sit_exam, solve_incident  # noqa: E402
from tests.browser.terminal import PATIENCE  # noqa: E402


@pytest.mark.thorough
def test_links_open_an_incident_and_an_exam(chromium, address, shot):
    learner = Learner(chromium, address)
    page = learner.page

    def site_shot(page, name):
        shot(page, f"site-{name}")

    page.goto(f"{address}tree/index.html?practice=incident&seed=7&level=9")
    expect(page.locator(".jp-Dialog")).to_contain_text("The level must be 1, 2 or 3", timeout=PATIENCE)
    page.goto(f"{address}tree/index.html?practice=incident&seed=7&level=2")
    solve_incident(page, 7, 2, page.reload, site_shot)
    learner.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.get_by_role("button", name="Copy link").click()
    assert (
        page.evaluate("navigator.clipboard.readText()") == f"{address}tree/index.html?practice=incident&seed=7&level=2"
    )
    page.goto(f"{address}tree/index.html?practice=ckad&seed=7")
    sit_exam(page, "ckad", 7, page.reload, site_shot)
    drill = Practice(page)
    drill.press("Start the drill")
    drill.wait_until_saved()
    share_between_tabs(drill, page.url, site_shot)
    learner.close()
    assert learner.errors + learner.strangers == []
