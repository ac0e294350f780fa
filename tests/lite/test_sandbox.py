"""The site's sandbox: saving, tabs, links and files."""

from __future__ import annotations

import contextlib
import re

import pytest
from playwright.sync_api import expect

from tests.browser.firefox import FIREFOX, Firefox
from tests.browser.jupyter import PATIENCE
from tests.browser.sandbox import SandboxPage
from tests.lite import snapshot
from tests.lite.learner import Learner

#: This writes a file although `FILL_STORAGE` refuses the page's own writes.
STORE = """text => new Promise(done => {
    indexedDB.open(`k8slab sandbox - ${location.pathname}`).onsuccess = ({target}) => {
        const transaction = target.result.transaction("files", "readwrite");
        window.put.call(transaction.objectStore("files"), text, "sandbox.k8slab");
        transaction.oncomplete = () => done();
    };
})"""
FILL_STORAGE = """() => {
    window.put = IDBObjectStore.prototype.put;
    IDBObjectStore.prototype.put = () => { throw new DOMException("", "QuotaExceededError"); };
}"""


@pytest.fixture
def sandbox(chromium, address):
    learner = Learner(chromium, address)
    made = SandboxPage(learner.page)
    made.page.goto(f"{address}#sandbox")
    made.press("Start")
    made.sees("4 Running")
    yield made
    learner.close()
    assert (learner.strangers, learner.errors) == ([], [])


def share(sandbox, question=""):
    sandbox.press("Share…")
    sandbox.root.get_by_label("Your question").fill(question)
    sandbox.press("Copy link")
    expect(sandbox.root).to_contain_text(re.compile(r"link is copied|Ctrl\+C"), timeout=PATIENCE)
    return sandbox.root.get_by_label("Link", exact=True).input_value()


def test_work_survives_a_link_a_reload_and_a_reset(sandbox, shot, tmp_path):
    sandbox.run("kubectl create secret generic key --from-literal=a=b", "secret/key created")
    shot(sandbox.page, "sandbox-site")
    link = share(sandbox, "Why is <b>this</b> slow?")
    sandbox.sees("a Secret's value")
    assert sandbox.root.get_by_label("Mask them").is_checked()
    shot(sandbox.page, "sandbox-share")
    sandbox.press("Close")
    sandbox.export(tmp_path / "replay.html", "4 Running", secret="a Secret's value in the command at")
    sandbox.run("echo $((6*7))mine > note; kubectl scale deploy/shop --replicas=5", "6 Running")

    sandbox.page.goto(link[:-9])
    sandbox.sees("cut off")
    sandbox.page.goto(link)
    sandbox.sees("4 Running")
    sandbox.sees("The sender asks: Why is <b>this</b> slow?")
    shot(sandbox.page, "sandbox-question")
    for width, height in ((800, 500), (375, 667), (1000, 500)):
        sandbox.page.set_viewport_size({"width": width, "height": height})
        board = sandbox.root.locator("[data-pane=board]").bounding_box()
        assert board["y"] < 80 and board["width"] > width - 20 and board["height"] > 400, (width, board)
        shot(sandbox.page, f"sandbox-shared-{width}")
    sandbox.page.set_viewport_size({"width": 1366, "height": 768})
    assert "history differs" not in sandbox.root.inner_text()
    sandbox.run("kubectl delete deploy/shop", "deleted")
    sandbox.press("Go to my sandbox", "Discard changes")
    sandbox.sees("6 Running")
    assert "The sender asks" not in sandbox.root.inner_text()

    sandbox.press("Reset…", "Reset")
    sandbox.sees("4 Running")
    sandbox.sees("Saved")
    snapshot.wait_until_stored(sandbox.page)
    sandbox.page.reload()
    sandbox.sees("4 Running")
    assert snapshot.is_restored(sandbox.page)
    sandbox.press("Previous sandbox")
    sandbox.sees("6 Running")
    sandbox.run("cat note", "42mine")
    # The first page's cluster starts only when that page is shown.
    assert sandbox.page.locator("#board .k8slab-view").count() == 0
    sandbox.page.get_by_role("link", name="Back to the course").click()
    sandbox.page.locator("#demo[data-python=ready]").wait_for()


@pytest.mark.thorough
def test_a_second_tab_takes_over_with_the_work_and_the_editors_text(sandbox):
    sandbox.press("YAML")
    sandbox.root.get_by_label("Manifest in YAML").fill("kind: Draft")
    sandbox.wait_until_saved()
    second = SandboxPage(sandbox.page.context.new_page())
    second.page.goto(sandbox.page.url)
    second.press("Continue here", "YAML")
    second.sees("kind: Draft")
    sandbox.sees("open in another tab")
    second.run("kubectl scale deploy/shop --replicas=5", "6 Running")
    second.wait_until_saved()
    second.page.close()
    sandbox.run("kubectl get deploy/shop", "6 Running")


@pytest.mark.thorough
def test_full_storage_and_a_newer_file_lose_nothing(sandbox, tmp_path, shot):
    page, newer = sandbox.page, '{"kind": "lab", "format": 99}'
    page.evaluate(FILL_STORAGE)
    sandbox.run("kubectl scale deploy/shop --replicas=5", "6 Running")
    sandbox.sees("Your work is not saved")
    sandbox.press("Reset…", "Reset")
    sandbox.download("Download file", tmp_path / "mine.k8slab")
    shot(page, "sandbox-full")
    page.evaluate(STORE, newer)
    page.reload()
    sandbox.sees("newer release")
    shot(page, "sandbox-newer")
    sandbox.download("Download it and start again", tmp_path / "newer.k8slab")
    assert (tmp_path / "newer.k8slab").read_text() == newer
    sandbox.upload(tmp_path / "mine.k8slab")
    sandbox.press("Keep as my sandbox…", "Keep as my sandbox")
    sandbox.sees("Saved")
    sandbox.run("true", "6 Running")


def test_a_kernel_that_is_stuck_in_a_link_is_ended(sandbox, address):
    sandbox.sees("Saved")
    sandbox.page.workers[0].evaluate(
        "() => { const handle = onmessage; onmessage = e => { while (e.data.name === 'open_link'); handle(e); }; }"
    )
    sandbox.page.goto(f"{address}#share=1.a")
    sandbox.sees("more than 45 seconds")
    sandbox.press("Go to my sandbox")
    sandbox.sees("4 Running")


@pytest.mark.thorough
@pytest.mark.skipif(FIREFOX is None, reason="Firefox is not installed")
def test_a_link_from_chromium_opens_the_same_cluster_in_firefox(sandbox, tmp_path):
    sandbox.press("Break something…")
    sandbox.root.get_by_label("Fault").select_option("bad-image")
    sandbox.press("Apply")
    sandbox.sees("rollout undo")
    sandbox.run("sleep 3; kubectl get pods -o name", "pod/shop-")
    names = [word for word in sandbox.root.locator(".xterm-rows").inner_text().split() if word.startswith("pod/")]
    assert len(names) == 5
    with contextlib.closing(Firefox(tmp_path)) as firefox:
        firefox.open(share(sandbox))
        firefox.click(".xterm-rows", "root@")
        firefox.type("kubectl get pods -o name\n")
        firefox.wait_for_text(".xterm-rows", r"\s+".join(names))
        assert "history differs" not in firefox.evaluate("document.body.innerText")
        firefox.screenshot(tmp_path / "firefox.png")
        assert firefox.errors == []
