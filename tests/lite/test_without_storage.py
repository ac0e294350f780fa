"""The site in a browser that blocks its storage: it runs, says that it cannot save, and never claims to have saved."""

from __future__ import annotations

import json
import re
import shutil

import pytest
from playwright.sync_api import expect

from tests.browser.backup import export, unzipped
from tests.browser.jupyter import FLAGS
from tests.browser.practice import Practice
from tests.browser.sandbox import SandboxPage
from tests.browser.terminal import PATIENCE, Workbench, grade, solve_quota
from tests.lite.learner import Learner

NOTICE = "This page cannot save your work"
LESSON = "lessons/01-first-cluster.ipynb"
#: Firefox without cookies throws as soon as a page reads one of these names.
BLOCK = """names => {
    const get = () => { throw new DOMException("The operation is insecure.", "SecurityError"); };
    for (const name of names)
        Object.defineProperty(name in navigator ? navigator : window, name, {get, configurable: true});
}"""
EVERYTHING = ("localStorage", "sessionStorage", "indexedDB", "caches", "locks", "serviceWorker", "storage")
CONTENTS = "window.jupyterapp.serviceManager.contents"


@pytest.fixture
def learner(chromium, address):
    found = Learner(chromium, address)
    found.page.set_viewport_size({"width": 1366, "height": 768})
    yield found
    found.close()
    assert found.errors == []


def block(learner, names=EVERYTHING):
    learner.context.add_init_script(f"({BLOCK})({json.dumps(names)})")


def test_a_lesson_runs_and_shares_its_files_with_the_page(learner, shot):
    block(learner)
    page = learner.page
    learner.open(LESSON)
    expect(page.locator("#k8slab-not-saved")).to_contain_text(NOTICE)
    page.get_by_role("button", name="Start", exact=True).click()
    page.locator(".k8slab-legend").first.get_by_text("4 of 4 nodes Ready").wait_for()
    shot(page, "no-storage-lesson")
    assert page.get_by_text("Last Checkpoint").locator("visible=true").count() == 0

    page.evaluate(f"{CONTENTS}.save('lessons/page.txt', {{type: 'file', format: 'text', content: '副本'}})")
    assert learner.run("print(open('page.txt').read())") == "副本\n"
    learner.run("import os; os.mkdir('a'); os.rename('page.txt', 'a/moved.txt'); os.rename('a', 'b')")
    assert page.evaluate(f"{CONTENTS}.get('lessons/b/moved.txt', {{content: true}})")["content"] == "副本"
    assert page.evaluate(f"{CONTENTS}.get('lessons/page.txt').catch(() => null)") is None
    assert not page.evaluate("dispatchEvent(new Event('beforeunload', {cancelable: true}))")


@pytest.fixture
def full_chromium(playwright):
    """Under Playwright, Chromium denies storage to a frame of another site. Its headless shell does not."""
    browser = playwright.chromium.launch(executable_path=shutil.which("chromium"), args=FLAGS)
    yield browser
    browser.close()


@pytest.mark.thorough
@pytest.mark.skipif(not shutil.which("chromium"), reason="only the headless shell of Chromium is installed")
def test_a_whole_lesson_runs_in_a_frame_of_another_site(full_chromium, address, shot):
    learner = Learner(full_chromium, address)
    page, blog = learner.page, address.replace("127.0.0.1", "localhost") + "blog.html"
    frame = f'<iframe src="{address}notebooks/index.html?path={LESSON}" width=1200 height=700></iframe>'
    page.goto(blog)
    page.set_content(frame)
    learner.page = page.frames[1]
    learner.wait_for_kernel()
    link = learner.page.get_by_role("link", name="Start in a new tab")
    assert link.get_attribute("href").startswith(f"{address}notebooks/")
    learner.run_all()
    said = learner.outputs()
    assert [text for kind, text in said if kind in ("error", "streamstderr")] == []
    assert re.search(r"Outage 1, on worker-2: 3[45]\d seconds", str(said))
    shot(page, "no-storage-frame")
    with pytest.raises(AssertionError, match="needs a service worker"):
        learner.run("input()")


@pytest.mark.thorough
def test_starting_a_lesson_again_keeps_the_earlier_notebook_in_memory(learner):
    block(learner)
    learner.open(LESSON)
    learner.write("mine = 1")
    learner.page.get_by_role("button", name="Start again").click()
    learner.page.evaluate("void (window.first = jupyterapp.shell.currentWidget)")
    learner.page.locator(".jp-Dialog").get_by_role("button", name="Start again").click()
    learner.page.wait_for_function("window.first.isDisposed")
    learner.wait_for_kernel()
    assert "mine = 1" not in learner.sources()
    assert "mine = 1" in learner.run("print(open('01-first-cluster.earlier1.ipynb').read())")


@pytest.mark.thorough
def test_an_exercise_and_an_incident_run_without_a_claim_to_save(learner, address, tmp_path, shot):
    block(learner)
    page = learner.page
    page.on("dialog", lambda dialog: dialog.accept())
    learner.open("exercises/quota/exercise.ipynb")
    workbench = Workbench(page, is_open=True)
    solve_quota(workbench)
    (tmp_path / "in").mkdir()
    workbench.download(tmp_path / "in/quota.ipynb")
    expect(workbench.header).to_contain_text("Not saved")
    shot(page, "no-storage-exercise")
    assert grade(tmp_path / "in", tmp_path / "out") == [1]
    files = unzipped(export(page, page.get_by_role("button", name="Export your work").click))
    assert json.loads(files[".k8slab/progress.json"])["quota"]

    page.goto(f"{address}tree/index.html?practice=incident&seed=7&level=1")
    Practice(page).shows("of requests succeed")
    assert "incident-7-level-1" in page.url
    shot(page, "no-storage-incident")


@pytest.mark.thorough
def test_without_only_a_service_worker_and_locks_two_tabs_keep_their_progress(learner, address):
    block(learner, ("serviceWorker", "locks", "caches", "localStorage"))
    note = "from k8slab.course import path; path().progress.note({!r}, ['a'])"
    learner.open(LESSON)
    first, learner.page = learner.page, learner.context.new_page()
    learner.open("lessons/04-pods.ipynb")
    learner.run(note.format("pods"))
    learner.page = first
    learner.run(note.format("nodes"))
    learner.write("mine = 1")
    learner.save()
    learner.open(LESSON)
    assert "mine = 1" in learner.sources() and first.locator("#k8slab-not-saved").count() == 0
    assert {"pods", "nodes"} <= json.loads(learner.run("print(open('../.k8slab/progress.json').read())")).keys()


@pytest.mark.thorough
def test_the_first_page_and_the_sandbox_run(learner, address, tmp_path, shot):
    block(learner)
    page = learner.page
    page.goto(address)
    expect(page.locator("#storage-notice")).to_contain_text(NOTICE)
    page.locator("#demo[data-python=ready]").wait_for(timeout=PATIENCE)
    assert "Your work is stored" not in page.locator("body").inner_text()
    shot(page, "no-storage-start")
    page.goto(f"{address}#sandbox")
    sandbox = SandboxPage(page)
    sandbox.sees(NOTICE)
    assert "Your work is saved" not in sandbox.root.inner_text()
    sandbox.press("Start")
    sandbox.run("kubectl scale deploy/shop --replicas=5", "6 Running")
    sandbox.press("Reset…", "Reset")
    sandbox.sees("4 Running")
    sandbox.press("Previous sandbox")
    sandbox.sees("6 Running")
    sandbox.sees(NOTICE)
    shot(page, "no-storage-sandbox")
    assert not re.search(r"\bSaved\b", sandbox.root.inner_text())
    assert not page.evaluate("dispatchEvent(new Event('beforeunload', {cancelable: true}))")
    sandbox.download("Download file", tmp_path / "mine.k8slab")
