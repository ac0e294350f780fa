"""A lesson's question and **What if…?** in the scene, with the real kernel side."""

import pytest
from playwright.sync_api import expect

from tests.browser.live import LivePage
from tests.explain.walkthrough.situations import WEB, played

DOCK = '<div id=here class=k8slab-docked style="height:100vh;max-width:460px"></div>'


@pytest.fixture
def live(chromium):
    made = LivePage(chromium, viewport={"width": 1366, "height": 768}, reduced_motion="reduce")
    yield made
    made.page.close()
    assert made.errors == []


def test_a_lessons_question_hides_the_details_and_takes_one_answer(live):
    lab, answers = played(WEB, "20s"), []
    view = lab.view()
    live.show(DOCK, board=view)
    question = {"text": "Who acts?", "choices": ["The kubelet", "The scheduler"], "right": 1}
    view._step_through(lab._walkthrough(), 1, stops=True, question=question, on_answer=answers.append)
    live.sync()
    expect(live.page.get_by_role("button", name="Details")).to_be_disabled()
    live.page.get_by_role("button", name="Back").click()
    expect(live.page.get_by_text("Who acts?")).to_be_hidden()
    live.page.get_by_role("button", name="Next").click()
    live.page.get_by_role("button", name="The kubelet").click()
    live.sync()
    assert answers == [0]
    expect(live.view.locator(".k8slab-verdict")).to_contain_text("You chose: The kubelet")
