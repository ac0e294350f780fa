"""The board and the scene stay below the thresholds for flashes of WCAG 2.3.1. The page's clock is the test's."""

from __future__ import annotations

import base64
import io
from itertools import cycle

import pytest
from PIL import Image

from k8slab.base.sim.clock import SECOND
from k8slab.widgets.feed import Feed
from k8slab.widgets.player import player_of
from tests.browser.flashes import FRAMES_PER_SECOND, MAX_SHARE, flashing_share
from tests.browser.live import LivePage
from tests.browser.page import Page
from tests.explain.views.sample import healthy, pod
from tests.explain.walkthrough.situations import WEB, fail, played
from tests.widgets.sample import Cluster

pytestmark = pytest.mark.thorough
WINDOW = {"width": 1024, "height": 768}
HIGHEST_SPEED = 300


def film(page, step, seconds=1.5):
    """Return a screenshot of each frame, after calling `step` with its number."""
    devtools, frames = page.context.new_cdp_session(page), []
    page.clock.install(time=0)
    page.clock.pause_at(3600)
    for number in range(round(seconds * FRAMES_PER_SECOND)):
        step(number)
        page.clock.run_for(1000 // FRAMES_PER_SECOND)
        picture = devtools.send("Page.captureScreenshot", {"optimizeForSpeed": True})["data"]
        frames.append(Image.open(io.BytesIO(base64.b64decode(picture))))
    assert len({frame.tobytes() for frame in frames}) > 3, "the picture did not change"
    return frames


@pytest.fixture
def live(chromium):
    made = LivePage(chromium, viewport=WINDOW)
    yield made
    made.page.close()
    assert made.errors == []


@pytest.mark.parametrize(
    ("colours", "frames_each", "side", "share"),
    [
        (("black", "white"), 3, 400, 1),
        (("black", "white"), 3, 100, 100 * 100 / (341 * 256)),
        (("black", "white"), 5, 400, 0),
        (("#777", "#808080"), 3, 400, 0),
        (("red", "#7f7f7f"), 3, 400, 1),
    ],
)
def test_the_measure_knows_rate_area_brightness_and_red(colours, frames_each, side, share):
    frames = [Image.new("RGB", (500, 500), "white") for _number in range(40)]
    for number, frame in enumerate(frames):
        frame.paste(colours[number // frames_each % 2], (50, 50, 50 + side, 50 + side))
    assert flashing_share(frames) == pytest.approx(share, abs=0.01)


@pytest.mark.parametrize(("mode", "replicas"), [("board", 12), ("board", 150), ("traffic", 12), ("chart", 12)])
def test_a_crash_loop_at_the_highest_speed(live, mode, replicas):
    lab = played(f"create deployment app --image=busybox:1.36 --replicas={replicas} -- sh -c 'sleep 15; exit 1'")
    live.show(board=lab.view(mode=mode))
    live.view.get_by_label("Speed").select_option(str(HIGHEST_SPEED))
    live.view.get_by_role("button", name="Play", exact=True).click()
    live.sync()

    def step(_number):
        player_of(lab).frame(1 / FRAMES_PER_SECOND)
        live.sync()

    share = flashing_share(film(live.page, step))
    assert lab.cluster.clock.now > HIGHEST_SPEED * SECOND
    assert share < MAX_SHARE


@pytest.mark.parametrize(
    ("workers", "pods", "dark"), [(6, 72, False), (12, 1200, True), (160, 3200, False), (400, 20_400, True)]
)
def test_all_pods_fail_and_recover_together_five_times_a_second(chromium, workers, pods, dark):
    sample = healthy(workers, pods)
    feed = Feed(cluster := Cluster(*sample.list("nodes"), *sample.list("pods")))
    shown = Page(chromium, dark, {"paused": False, "speed": HIGHEST_SPEED}, answer=feed.snapshot(), viewport=WINDOW)
    shown.settle(0)
    running = sample.list("pods")[:pods]
    failing = pod("any", "worker-1", ready=False, waiting="CrashLoopBackOff").status
    states = cycle([[one.replace(status=failing) for one in running], running])

    def step(number):
        if number % 3 == 0:
            cluster.advance(HIGHEST_SPEED * SECOND // 10)
            for one in next(states):
                cluster.put(one)
            shown.send(feed.pull())

    share = flashing_share(film(shown.page, step, 1.2))
    shown.close()
    assert share < MAX_SHARE


@pytest.mark.parametrize("frames_each", [1, 4])
def test_the_scene_while_an_arrow_key_repeats(live, frames_each):
    lab = played(WEB, "20s", fail("worker-1"), "7m")
    live.show(board=(view := lab.view()))
    view._step_through(lab._walkthrough(), 0)
    live.sync()
    live.view.locator(".k8slab-next").focus()
    steps = len(lab._walkthrough().entries) - 1
    keys = cycle(["ArrowRight"] * steps + ["ArrowLeft"] * steps)
    share = flashing_share(film(live.page, lambda number: number % frames_each or live.page.keyboard.press(next(keys))))
    assert share < MAX_SHARE
