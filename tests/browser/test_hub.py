"""A learner and an instructor on a real JupyterHub: the live view, handing in, and feedback."""

import hashlib
import zipfile

import pytest

from tests.browser.jupyter import PATIENCE
from tests.hub import real_hub
from tests.hub.real_hub import INSTRUCTOR, RealHub

pytestmark = pytest.mark.skipif(not real_hub.IS_INSTALLED, reason=real_hub.MISSING)

FEEDBACK = "<h1>Well done</h1><a href='a.k8slab'>its file</a><script>document.write('A script ran')</script>"


@pytest.fixture
def hub(tmp_path):
    made = RealHub(tmp_path)
    yield made
    made.close()


def log_in(chromium, hub, login, url):
    context = chromium.new_context(viewport={"width": 1366, "height": 768})
    context.set_default_timeout(PATIENCE)
    page = context.new_page()
    page.goto(url)
    page.get_by_label("Username").fill(login)
    page.get_by_label("Password").fill(hub.password)
    page.get_by_role("button", name="Sign in").click()
    return page


def test_a_learner_hands_in_and_gets_feedback(chromium, hub, tmp_path):
    from playwright.sync_api import expect

    learner, instructor = log_in(chromium, hub, "ann", hub.url), log_in(chromium, hub, INSTRUCTOR, hub.pages)
    card = learner.locator(".k8slab-home .is-class")
    expect(card).to_contain_text("You have not handed in anything yet")

    learner.locator(".k8slab-home a.is-step", has_text="Pods").click()
    expect(learner.locator(".k8slab-live-notice")).to_contain_text("your current step and your predictions")
    learner.locator(".k8slab-guide").get_by_role("button", name="Start").click()
    instructor.get_by_role("link", name="Open the live view").click()
    expect(instructor.locator("header")).to_contain_text("1 learner")
    instructor.get_by_role("link", name="Class page").click()

    home = learner.locator(".lm-DockPanel-tabBar .lm-TabBar-tab").first
    home.click()
    learner.locator(".k8slab-home a.is-step[href*=one-time-task]").click()
    # The exercise is unsolved, and no cell has run in this kernel.
    learner.locator(".jp-Toolbar .k8slab-hand-in").click()
    receipt = learner.locator(".jp-Dialog .k8slab-receipt")
    expect(receipt).to_contain_text("Handed in: version 1")
    expect(receipt).to_contain_text("Checks that failed in this version")
    (stored,) = hub.data.glob("submissions/one-time-task/ann+*")
    expect(receipt).to_contain_text(hashlib.sha256((stored / "exercise.ipynb").read_bytes()).hexdigest())
    learner.get_by_role("button", name="Close", exact=True).click()

    with zipfile.ZipFile(tmp_path / "feedback.zip", "w") as archive:
        archive.writestr("feedback/ann/one-time-task/exercise.html", FEEDBACK)
        archive.writestr("feedback/ann/one-time-task/a.k8slab", "a saved lab")
        archive.write(stored / "timestamp.txt", "feedback/ann/one-time-task/timestamp.txt")
    instructor.locator("[type=file]").set_input_files(tmp_path / "feedback.zip")
    instructor.get_by_role("button", name="Return feedback").click()
    expect(instructor.locator("section")).to_contain_text("1 feedback page is now")

    home.click()
    with learner.context.expect_page() as opened:
        card.get_by_role("link", name="Feedback").click()
    feedback = opened.value
    expect(feedback.locator("h1")).to_have_text("Well done")
    assert feedback.evaluate("[window.origin, document.body.innerText.includes('A script ran')]") == ["null", False]
    with feedback.expect_download() as download:
        feedback.get_by_role("link", name="its file").click()
    assert download.value.path().read_text() == "a saved lab"
    for page in (learner, instructor):
        page.context.close()
