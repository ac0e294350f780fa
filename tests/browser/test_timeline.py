"""The timeline of the live view and of a fork comparison, and the keyboard focus."""

import pytest

from k8slab.widgets.options import MODES
from tests.browser import geometry
from tests.browser.live import LivePage
from tests.browser.test_interactive import exchange
from tests.widgets.test_timeline import node_failure


@pytest.fixture(scope="module")
def labs():
    return node_failure()


@pytest.fixture(scope="module")
def live(chromium):
    made = LivePage(chromium, reduced_motion="reduce", viewport={"width": 720, "height": 1400})
    yield made
    made.page.close()
    assert made.errors == []


def test_the_timeline_is_wide_and_its_marks_rewind(live, labs):
    live.show("<div id=here style='width: 460px'></div>", board=labs[0].view())
    exchange(live)
    slider = live.view.get_by_role("slider", name="Timeline")
    box = slider.bounding_box()
    assert box["width"] > 0.8 * 460
    live.view.get_by_text("power off worker-2").click()
    live.view.get_by_text("Looking back: 1m40s").wait_for()
    assert slider.bounding_box() == box
    slider.press("PageUp")
    live.view.get_by_text("2 of 3 nodes Ready").wait_for()
    # Nothing changes after this time, so the replay has only the present to go to.
    slider.fill("499000")
    live.view.get_by_role("button", name="Replay").click()
    live.view.get_by_text("Paused").wait_for()


def test_the_number_keys_work_after_each_change_of_mode(live, labs):
    view = labs[0].view(mode="access")
    live.show(board=view)
    exchange(live)
    live.view.locator(".k8slab-interactive").focus()
    for key in "1351":
        live.page.keyboard.press(key)
        exchange(live)
        assert view.mode == MODES[int(key) - 1] and live.page.locator(".k8slab-board:focus-within").count() == 1
        live.page.keyboard.press("Tab")


def test_one_timeline_moves_both_boards(live, labs):
    live.show(comparison=labs[0].compare(labs[1]), board=labs[0].view())
    shown = live.page.locator(".k8slab-comparison")
    original, fork = (shown.get_by_role("group", name=name) for name in ("Original", "Fork"))
    for second, ready in ((90, (3, 3)), (200, (2, 2)), (600, (2, 3))):
        shown.get_by_role("slider").fill(str(second * 1000))
        for side, count in zip((original, fork), ready, strict=True):
            side.get_by_text(f"{count} of 3 nodes Ready").wait_for()
    assert "only until 8m20s" in original.inner_text() and "only until" not in fork.inner_text()
    assert geometry.faults(shown) + geometry.accessibility(shown) == []
