"""The keyboard journeys in the browser site."""

from __future__ import annotations

from urllib.parse import urlencode

import pytest

from tests.browser import journeys
from tests.browser.journeys import EXERCISE, FIRST, INCIDENT, LessonLearner
from tests.browser.keyboard import KeyboardLearner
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
    visitor.page.reload()
    journeys.find_screen_reader_switch_on(learner)


def test_an_exercise_with_keys_alone(visitor):
    visitor.open(f"exercises/{EXERCISE}/exercise.ipynb")
    journeys.do_exercise(KeyboardLearner(visitor.page))


def test_an_incident_with_keys_alone(visitor):
    visitor.page.goto(f"{visitor.address}tree/index.html?practice=incident&{urlencode(INCIDENT)}")
    visitor.page.locator(".k8slab-practice").wait_for()
    journeys.do_incident(KeyboardLearner(visitor.page))
