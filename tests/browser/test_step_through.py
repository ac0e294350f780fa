"""Step through: a walkthrough on the board, and the board's notice while the cluster accepts no writes."""

import pytest
from playwright.sync_api import expect

from k8slab.explain.walkthrough import walkthrough
from k8slab.explain.walkthrough.model import Chapter, Outcome
from k8slab.widgets.step_through import steps_data
from tests.browser.live import LivePage
from tests.explain.walkthrough.situations import WEB, fail, played

DOCK = '<div id=here class=k8slab-docked style="height:100vh"></div>'


@pytest.fixture
def live(chromium):
    made = LivePage(chromium, viewport={"width": 460, "height": 400}, reduced_motion="reduce")
    yield made
    made.page.close()
    assert made.errors == []


def opened(live, lab):
    live.show(DOCK, board=lab.view(system=False))
    live.page.get_by_role("button", name="Step through").click()
    live.sync()
    return live.view.locator(".k8slab-steps")


def test_each_step_lights_up_its_actor_and_shows_the_board_of_that_moment(live):
    lab = played(WEB, "20s")
    digest, steps = lab.history.digest(), opened(live, lab)
    actor, legend = live.view.locator(".is-acting"), live.view.locator(".k8slab-legend")
    expect(actor).to_contain_text("You")
    expect(steps.get_by_role("button", name="Next")).to_be_focused()
    for _ in range(2):
        live.page.keyboard.press("ArrowRight")
    expect(actor).to_have_text("ControllersReplicaSet")
    expect(legend).to_contain_text("2Pending")
    expect(live.view.locator(".k8slab-workload")).to_contain_text("2 desired, 0 ready")
    steps.get_by_role("button", name="Next").click()
    expect(actor).to_have_text("Scheduler")
    words = live.drawing().words()
    assert "Filtered out: had untolerated taint(s)" in words and sum(word.startswith("score ") for word in words) == 2
    box = legend.bounding_box()
    assert box["y"] + box["height"] <= 400 and live.view.locator("canvas").bounding_box()["height"] > 80
    steps.get_by_role("button", name="Back").click()
    expect(steps).to_contain_text("3 of 8")
    live.page.keyboard.press("Escape")
    live.sync()
    expect(steps).to_be_hidden()
    expect(legend).to_contain_text("2Running")
    assert lab.history.digest() == digest


def test_the_steps_play_by_themselves_and_close_when_the_lab_goes_on(live):
    lab = played("run app --image=nginx:1.29", "20s")
    steps = opened(live, lab)
    steps.get_by_role("button", name="Play").click()
    expect(steps).to_contain_text("3 of 5", timeout=30_000)
    lab.run("1s")
    live.sync()
    expect(steps).to_be_hidden()


def test_a_lab_whose_help_is_limited_offers_no_steps(live):
    lab = played(WEB, "1s")
    lab.hints_enabled = False
    live.show(DOCK, board=lab.view())
    expect(live.view.locator(".k8slab-legend")).to_contain_text("nodes Ready")
    expect(live.page.get_by_role("button", name="Step through")).to_be_hidden()


def test_the_board_says_while_etcd_has_no_quorum(live):
    lab = played("20s", fail("control-plane-2", "control-plane-3"), "20s", control_planes=3, workers=1)
    live.show(DOCK, board=(view := lab.view()))
    notice = live.view.locator(".k8slab-outage")
    expect(notice).to_contain_text("no quorum")
    for time, is_shown in ((10, False), (40, True)):
        view.time = time
        live.sync()
        expect(notice).to_be_visible(visible=is_shown)
    lab.recover_node("control-plane-2")
    lab.run("1m")
    live.sync()
    expect(notice).to_be_hidden()


def test_an_object_changes_only_when_the_request_has_arrived(live):
    live.page.emulate_media(reduced_motion="no-preference")
    # The clock is replaced before the first step, because the fake one cannot cancel a timer of the real one.
    live.page.clock.install()
    steps = opened(live, played(WEB, "20s"))
    steps.get_by_role("button", name="Next").click()
    live.page.clock.pause_at(live.page.evaluate("Date.now()") / 1000 + 60)
    steps.get_by_role("button", name="Next").click()
    legend = live.view.locator(".k8slab-legend")
    live.page.clock.run_for(300)
    expect(live.view.locator(".is-acting")).to_have_text("ControllersReplicaSet")
    assert "Pending" not in legend.inner_text()
    live.page.clock.run_for(400)
    expect(legend).to_contain_text("2Pending")


def test_a_learner_can_be_asked_before_each_step(live):
    steps = opened(live, played(WEB, "20s"))
    steps.get_by_label("Ask me what happens next").check()
    steps.get_by_role("button", name="Next", exact=True).click()
    expect(steps).to_contain_text("1 of 8")
    steps.get_by_role("button", name="The scheduler").click()
    expect(steps).to_contain_text("✗ You chose: The scheduler")
    expect(steps).to_contain_text("The Deployment controller creates")
    live.page.keyboard.press("Enter")
    steps.get_by_role("button", name="The ReplicaSet controller").click()
    expect(steps).to_contain_text("✓ Correct")
    live.page.keyboard.press("Enter")
    steps.get_by_role("button", name="Show the answer").click()
    expect(steps).to_contain_text("4 of 8")


def shown(live, lab, change=lambda data: None):
    """Open the steps of a lab's whole history, after a function has changed their data."""
    live.show(DOCK, board=(view := lab.view(system=False)))
    with lab.lock:
        found = walkthrough(lab.cluster, 0)
        chapters = (Chapter("The request", 0, 1), Chapter("The reaction", 1, len(found.entries)))
        data = steps_data(lab.cluster, found._replace(chapters=chapters, outcome=Outcome("stuck", "It is stuck.")))
    change(data)
    view.walkthrough = data
    live.sync()
    return live.view.locator(".k8slab-steps")


def test_a_step_shows_its_chapter_and_details_and_the_last_one_the_outcome(live):
    lab = played(WEB, "20s")
    steps, keyboard = shown(live, lab), live.page.keyboard
    details = steps.get_by_role("group", name="Details")
    expect(steps).to_contain_text("The request")
    expect(details).to_be_hidden()
    steps.get_by_role("button", name="Details").press("Enter")
    for _ in range(2):
        keyboard.press("ArrowRight")
    expect(steps).to_contain_text("The reaction")
    expect(details).to_contain_text("spec.replicas: 2")
    expect(steps).not_to_contain_text("It is stuck.")
    live.page.evaluate(
        "addEventListener('copy', e => window.copied = e.clipboardData.getData('text') || `${getSelection()}`)"
    )
    names = [one.metadata.name for one in lab.list("pods", "default")]
    steps.locator(".k8slab-sentence").select_text()
    keyboard.press("Control+c")
    assert all(
        name in live.page.evaluate("copied") and name not in steps.locator(".k8slab-sentence").inner_text()
        for name in names
    )
    details.get_by_role("button", name="Copy").press("Enter")
    assert sorted(live.page.evaluate("copied").split()) == sorted(f"pod/{name}" for name in names)
    for _ in lab.walkthrough():
        keyboard.press("ArrowRight")
    expect(steps).to_contain_text("It is stuck.")
    steps.get_by_label("Ask me what happens next").check()
    expect(steps).not_to_contain_text("The reaction")


def test_steps_that_an_earlier_release_recorded_still_open(live):
    def as_before(data):
        del data["outcome"]
        for step in data["steps"]:
            del step["chapter"], step["details"], step["fullNames"]

    steps = shown(live, played(WEB, "20s"), as_before)
    steps.get_by_role("button", name="Details").click()
    live.page.keyboard.press("ArrowRight")
    expect(steps).to_contain_text("The Deployment controller creates")
