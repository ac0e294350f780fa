"""The scene with which the home page opens, and the download with which the afternoon track ends."""

from __future__ import annotations

import re
import zipfile

import pytest

from k8slab.course.publishing.folder import prepare
from k8slab.course.records.results import Records
from tests.browser.jupyter import AS_JUPYTER
from tests.course.download.solved_copy import solved_afternoon

expect = pytest.importorskip("playwright.sync_api").expect

from tests.browser.terminal import PATIENCE  # noqa: E402

#: A screen of 1366x768 pixels, and what a browser's own bars leave of it.
SCREEN, WINDOW = {"width": 1366, "height": 768}, {"width": 1366, "height": 650}


def open_home(chromium, server, name):
    page = chromium.new_page(viewport=SCREEN)
    page.set_default_timeout(PATIENCE)
    page.add_init_script(AS_JUPYTER)
    page.goto(f"{server.url}/lab/workspaces/{name}/tree/{name}/start.ipynb?reset")
    return page


def test_the_home_page_opens_with_the_scene_above_the_start_button(chromium, server, folder, shot):
    prepare(folder / "scene")
    page = open_home(chromium, server, "scene")
    scene, start = page.frame_locator(".k8slab-home iframe"), page.get_by_role("link", name="Start the course")
    expect(scene.locator(".k8slab-sentence").first).to_contain_text("worker-2 loses power", timeout=PATIENCE)
    for size in (WINDOW, SCREEN):
        page.set_viewport_size(size)
        expect(start).to_be_in_viewport(ratio=1)
        shot(page, f"home-scene-{size['height']}")
    assert scene.locator(".k8slab-scene").evaluate("scene => scene.scrollHeight - scene.clientHeight") <= 1
    for _step in range(6):
        scene.locator(".k8slab-next").click()
    scene.get_by_role("button", name="What if…? tolerationSeconds").click()
    scene.get_by_role("button", name="Try 30").click()
    expect(scene.locator("main")).to_contain_text("Replaced after 6 minutes")
    expect(scene.locator("main")).to_contain_text(re.compile(r"Replaced after 8\d seconds"))
    shot(page, "home-what-if")
    assert not page.evaluate("[...jupyterapp.serviceManager.sessions.running()].some(s => s.path.startsWith('scene/'))")
    page.close()


@pytest.mark.thorough
def test_a_finished_track_stays_finished_and_offers_the_download(chromium, server, folder, tmp_path, shot):
    root = solved_afternoon(folder / "afternoon")
    (root / ".k8slab/track.json").write_text('{"track/chosen": {"name": "afternoon", "at": ""}}')
    Records(root).write("incident/solved", {"level": 1, "score": 1})
    page = open_home(chromium, server, "afternoon")
    card = page.locator(".is-continue")
    expect(card).to_contain_text("You have finished “An afternoon”", timeout=PATIENCE)
    expect(card.get_by_role("button", name="See your results")).to_be_visible()
    shot(page, "home-finished")
    card.get_by_role("link", name="Take it to a real cluster").click()
    with page.expect_download() as download:
        page.get_by_role("link", name="Download my-manifests.zip").click()
    download.value.save_as(tmp_path / "got.zip")
    with zipfile.ZipFile(tmp_path / "got.zip") as archive:
        assert "name: storefront" in archive.read("my-manifests/02-orchestration.yaml").decode()
    shot(page, "download")
    page.get_by_role("link", name="Course overview").click()
    expect(card.get_by_role("link")).to_have_count(0, timeout=PATIENCE)
    step = page.locator(".is-step:visible", has_text="Take it to a real cluster")
    expect(step.get_by_role("img")).to_have_accessible_name("Complete")
    page.evaluate("jupyterapp.serviceManager.sessions.stopIfNeeded('afternoon/my-manifests.ipynb')")
    page.close()
