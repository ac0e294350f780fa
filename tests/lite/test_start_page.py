"""The site's first page. Its tests share one page, because Python takes seconds to start."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import expect

from tests.browser.geometry import WIDTHS, accessibility, faults
from tests.lite.learner import Learner

POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: mine}\nspec:\n  containers: [{name: a, image: 'nginx:1.29'}]\n"
NOTE_TITLES = """const titles = (window.titles = new Set());
new MutationObserver(() => titles.add(document.querySelector("#demo-title")?.textContent))
  .observe(document, { subtree: true, childList: true })"""


@pytest.fixture(scope="module")
def page(chromium, address):
    visitor = Learner(chromium, address)
    visitor.page.set_viewport_size({"width": 1366, "height": 768})
    yield visitor.page
    visitor.close()
    assert (visitor.strangers, visitor.errors) == ([], [])


def wait_for_text(page, selector, text):
    """Wait for a pattern, or for words that may be in separate elements."""
    pattern = re.compile(r"\s*".join(map(re.escape, text.split()))) if isinstance(text, str) else text
    expect(page.locator(selector)).to_contain_text(pattern, timeout=60_000)


def test_the_replay_needs_no_python_and_an_early_click_fails_the_node(page, address, shot):
    held = []
    page.context.route("**/static/embed/worker.js*", lambda route: held.append(route))  # noqa: PLW0108
    page.goto(address)
    wait_for_text(page, "#demo-title", "NotReady")
    wait_for_text(page.frame_locator("#replay"), ".k8slab-legend", "3 of 4 nodes Ready")
    shot(page, "start-replay")
    page.get_by_role("button", name="Fail worker-1").click()
    wait_for_text(page, "#demo-title", "Starting the cluster")
    while not held:
        page.wait_for_timeout(50)
    held[0].continue_()

    wait_for_text(page, "#demo-title", "NotReady")
    assert page.locator("#replay").count() == 0
    wait_for_text(page, "#demo-title", "6 of 6 replicas are ready again")
    for text in ("3 of 4 nodes Ready", "6 Running", "2 Terminating"):
        wait_for_text(page, "#board .k8slab-legend", text)
    # Kubernetes' defaults: up to 50 s until the node is NotReady, and then a toleration of 300 s.
    assert "about 6 minutes" in page.locator("#demo-text").inner_text()
    shot(page, "start-healed")

    page.get_by_role("button", name="Reset the cluster").click()
    wait_for_text(page, "#board .k8slab-legend", "4 of 4 nodes Ready")
    wait_for_text(page, "#demo-title", "6 replicas run on 3 workers")


@pytest.mark.thorough
@pytest.mark.parametrize("visitor", ["watches", "clicks", "prefers no motion"])
def test_the_live_cluster_takes_over_unless_the_replay_is_in_use(chromium, address, visitor):
    learner = Learner(chromium, address)
    page, replay = learner.page, learner.page.frame_locator("#replay")
    page.emulate_media(reduced_motion="reduce" if visitor == "prefers no motion" else "no-preference")
    page.add_init_script(NOTE_TITLES)
    page.goto(address)
    if visitor == "clicks":
        # Playwright's retries of a click scroll the replay out of view, which pauses it. A forced click has none.
        replay.get_by_role("button", name="3 of 4 nodes Ready").click(force=True)
        replay.get_by_text("InternalIP").wait_for()
        assert page.evaluate("scrollY") == 0
        page.mouse.move(0, 0)
        page.locator("#demo[data-python=ready]").get_by_text("are ready again").wait_for()
        page.wait_for_timeout(6000)
        assert page.locator("#replay").count() == 1
        page.get_by_role("button", name="Fail worker-1").click()
    page.locator("#demo[data-state=live]").wait_for()
    titles = page.evaluate("[...titles].join()")
    assert ("ready again" in titles, "NotReady" in titles) == (visitor != "prefers no motion",) * 2
    learner.close()
    assert learner.errors + learner.strangers == []


@pytest.mark.thorough
def test_the_playgrounds_address_opens_the_sandbox_at_its_yaml_editor(page, address, shot):
    page.goto(f"{address}#playground")
    apply, editor = page.get_by_role("button", name="Apply"), page.get_by_label("Manifest in YAML")
    apply.click()
    wait_for_text(page, "#output", "deployment.apps/web created\nservice/web created")
    wait_for_text(page, "[data-pane=board] .k8slab-legend", "3 Running")

    page.get_by_label("Sample").select_option("A manifest with a mistake")
    apply.click()
    wait_for_text(page, "#output .is-error", re.compile(r"line 10.*prots.*ports", re.S))
    page.locator("[data-pane=terminal] .xterm").click()
    page.keyboard.type("kubectl scale deployment/web --replicas=4\n")
    wait_for_text(page, "[data-pane=board] .k8slab-legend", "4 Running")
    shot(page, "start-yaml")

    editor.fill(POD.replace("kind: Pod", "kind: <b>Pod</b>"))
    editor.press("Shift+Enter")
    wait_for_text(page, "#output .is-error", "<b>Pod</b>")

    page.get_by_role("button", name="Reset…").click()
    page.get_by_label("Sample application").select_option("None")
    page.get_by_role("button", name="Reset", exact=True).click()
    page.get_by_role("button", name="Previous sandbox").wait_for()
    editor.fill(POD)
    apply.click()
    wait_for_text(page, "[data-pane=board] .k8slab-legend", "1 Running")
    page.locator("[data-pane=terminal] .xterm").click()
    page.keyboard.type("kubectl delete pod mine\n")
    wait_for_text(page, "[data-pane=terminal]", 'pod "mine" deleted')
    page.locator("[data-pane=board]").get_by_role("button", name="Pause").click()
    page.get_by_role("link", name="Back to the course").click()
    expect(page.locator("#workspace")).to_be_hidden()
    page.get_by_role("link", name="Paste your YAML").click()
    expect(editor).to_contain_text("name: mine")


@pytest.mark.thorough
@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_the_page_is_readable_at_every_width(page, address, scheme):
    page.goto(f"{address}#yaml")
    page.locator("[data-pane=board] canvas").wait_for()
    page.emulate_media(color_scheme=scheme, reduced_motion="reduce")
    for width in WIDTHS:
        page.set_viewport_size({"width": width, "height": 768})
        # A board adapts to the width only while it is in the window.
        for fragment, board in (("#yaml", "[data-pane=board]"), ("#top", "#demo")):
            page.goto(address + fragment)
            page.locator(board).scroll_into_view_if_needed()
            page.evaluate("async () => { for (let i = 0; i < 6; i++) await new Promise(requestAnimationFrame) }")
            assert faults(page.locator("body")) == [], (fragment, width)
            if width == WIDTHS[-1]:
                assert accessibility(page.locator("html")) == []
        assert page.locator(".contents").evaluate("list => list.getBoundingClientRect().bottom + scrollY") < 600, width
