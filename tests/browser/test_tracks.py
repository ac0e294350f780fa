"""Tracks on the home page: the goal, Continue, Next steps, the review and the finish."""

from __future__ import annotations

import pytest

from k8slab.course.lessons.track_choice import chosen_track
from k8slab.course.publishing.folder import prepare
from k8slab.course.records.results import Records
from k8slab.course.structure.syllabus import read_course
from tests.course.publishing.test_tracks import course_with, finish

expect = pytest.importorskip("playwright.sync_api").expect

from tests.browser.terminal import LAPTOP, PATIENCE  # noqa: E402


def test_a_learner_finishes_a_track_and_changes_to_another(chromium, server, folder, tmp_path):
    course_with(tmp_path, "steps: [first-cluster, dns, {incident: 1}, {exam: cka}]")
    prepare(root := folder / "tracks", tmp_path)
    page, records = chromium.new_page(viewport=LAPTOP), Records(root)
    page.set_default_timeout(PATIENCE)
    page.goto(f"{server.url}/lab/workspaces/tracks/tree/tracks/start.ipynb?reset")
    card, goals = page.locator(".is-continue"), page.locator(".is-goals button")
    goals.last.click()
    expect(card).to_contain_text("Short", timeout=PATIENCE)
    assert chosen_track(read_course(root)).track.name == "short"

    card.get_by_role("link").click()
    steps = page.locator("h2 + ul", has_text="Course overview")
    expect(steps).to_contain_text("3. DNS", timeout=PATIENCE)
    assert "Keep three" not in steps.inner_text()
    finish(root, "first-cluster")
    finish(root, "dns")
    records.write("incident/unsolved", {"level": 1, "score": 0})
    records.write("exam/failed", {"practice": "cka", "percent": 65})
    records.write("exam/drill", {"practice": "cka", "domain": "storage", "percent": 100})
    steps.get_by_role("link").last.click()
    expect(card).to_contain_text("2 h 20 min left", timeout=PATIENCE)

    page.get_by_role("link", name="Review for five minutes").click()
    page.get_by_text("Item 1 of").wait_for()
    assert not page.locator(".k8slab-review-cell .jp-InputArea").is_visible()
    records.write("incident/solved", {"level": 1, "score": 1})
    records.write("exam/passed", {"practice": "cka", "percent": 66})
    page.get_by_role("link", name="Course overview").click()
    card.get_by_role("button", name="See your results").click()
    expect(page.locator(".k8slab-finish")).to_contain_text("Passed: 66 %", timeout=PATIENCE)
    page.keyboard.press("Escape")

    goals.first.click()
    expect(card).to_contain_text("Keep three replicas running", timeout=PATIENCE)
    assert "Finished" in goals.last.inner_text()
    page.evaluate("jupyterapp.serviceManager.sessions.stopIfNeeded('tracks/review.ipynb')")
    page.close()
