"""In a laptop's dock, every step shows its actor, what that acts on and the deciding fields at the same time."""

import pytest
from playwright.sync_api import expect

from tests.browser.live import LivePage
from tests.explain.walkthrough.situations import WEB, fail, played

DOCK = '<div id=here class=k8slab-docked style="height:100vh;max-width:460px"></div>'
#: Lists the actor, the arrows from and to it, and the deciding fields that are not wholly within the picture's window.
OUT_OF_VIEW = """scene => {
  const window = scene.getBoundingClientRect();
  const parts = [...scene.querySelectorAll('[data-key^="actor/"], [data-key^="path/"], [data-target^="field:"]')];
  const isOut = ({ top, bottom }) => top < window.top - 1 || bottom > window.bottom + 1;
  const out = parts.filter((one) => isOut(one.getBoundingClientRect())).map(({ dataset }) => dataset.key);
  return parts.length < 2 ? ["no actor"] : out;
}"""


@pytest.fixture
def steps(chromium):
    live = LivePage(chromium, viewport={"width": 1366, "height": 740}, reduced_motion="reduce")
    lab = played(WEB.replace("=2", "=3"), "20s", fail("worker-2"), "7m", workers=3)
    view = lab.view(system=False)
    live.show(DOCK, board=view)
    view._step_through(lab.walkthrough()._found, 0)
    live.sync()
    yield live.view.locator(".k8slab-walkthrough")
    live.page.close()
    assert live.errors == []


def test_each_step_fits_and_the_folded_cards_can_be_shown(steps):
    scene = steps.locator(".k8slab-scene")
    cards, strips = scene.locator('[data-key^="card/"][data-key$="/box"]'), scene.locator('[data-key$="/strip"]')
    total = steps.get_by_role("list", name="Steps").locator("li").count()
    assert total > 10
    for number in range(1, total + 1):
        expect(steps).to_contain_text(f"{number} of {total}")
        assert scene.evaluate(OUT_OF_VIEW) == [], f"step {number}"
        if number < total:
            steps.locator(".k8slab-next").click()

    # The last step has the Deployment, its ReplicaSet, the Node and four Pods.
    for unfold in (scene.get_by_text("more").first.click, lambda: scene.press("Enter")):
        assert cards.count() < 7
        unfold()
        expect(strips).to_have_count(0)
        expect(cards).to_have_count(7)
        steps.get_by_role("button", name="Back").click()
        steps.locator(".k8slab-next").click()
