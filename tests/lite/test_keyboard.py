"""The keyboard journeys in the browser site."""

from __future__ import annotations

from urllib.parse import urlencode

import pytest

from tests.browser import journeys
from tests.browser.journeys import EXERCISE, FIRST, INCIDENT, LessonLearner
from tests.browser.keyboard import TERMINAL, KeyboardLearner
from tests.browser.keyboard_audit import problems
from tests.lite.learner import Learner
from tests.notebooks.lessons import COURSE

pytestmark = pytest.mark.thorough


@pytest.fixture
def visitor(chromium, address):
    made = Learner(chromium, address, is_new_user=True)
    made.page.set_viewport_size({"width": 1366, "height": 768})
    yield made
    made.close()
    assert made.errors + made.strangers == []


def test_the_first_lesson_with_keys_alone(visitor):
    visitor.open(COURSE.entry(FIRST).place)
    learner = LessonLearner(visitor.page)
    journeys.do_first_lesson(learner)
    # A reload ends the site's kernel, so the board and the terminal return only with the learner's place.
    visitor.page.reload()
    visitor.wait_for_kernel()
    visitor.page.get_by_role("button", name="Restore my place").press("Enter")
    visitor.page.locator(".k8slab-restore").wait_for(state="hidden")
    journeys.find_screen_reader_switch_on(learner)


def test_an_exercise_with_keys_alone(visitor):
    visitor.open(f"exercises/{EXERCISE}/exercise.ipynb")
    journeys.do_exercise(KeyboardLearner(visitor.page))


def test_an_incident_with_keys_alone(visitor):
    visitor.page.goto(f"{visitor.address}tree/index.html?practice=incident&{urlencode(INCIDENT)}")
    visitor.page.locator(".k8slab-practice").wait_for()
    journeys.do_incident(KeyboardLearner(visitor.page))


def test_the_first_page_and_the_sandbox_with_keys_alone(visitor):
    page = visitor.page
    page.goto(visitor.address)
    learner = KeyboardLearner(page)
    page.locator("#demo[data-python=ready]").wait_for()
    assert [text for text in learner.heard if "offline" not in text] == [], "the page has talked by itself"
    learner.activate("Fail worker-1 yourself", limit=15)
    learner.hears(r"^worker-1 has lost power\. Its Pods have stopped")
    learner.activate("Reset the cluster")
    assert problems(page.locator("html")) == []
    page.get_by_label("What is your goal?").press("ArrowDown")
    learner.hears("^Deploy, secure and update a shop")
    learner.activate("Paste your YAML")
    learner.sees_in_terminal()
    assert (page.title(), learner.name) == ("Sandbox · k8slab", "Sandbox")
    learner.activate("Apply", limit=20)
    learner.hears("deployment.apps/web created")
    learner.press(TERMINAL)
    learner.has_focus(".xterm textarea")
    assert problems(page.locator("html")) == []
