"""The presenter's "What if?" prompt in a browser: typing, its buttons, and the way back to the slide."""

from __future__ import annotations

import pytest

from k8slab import Lab
from k8slab.notebook.lab.scenario import Performance, read
from k8slab.widgets import present
from tests.browser import geometry
from tests.browser.test_interactive import exchange
from tests.browser.test_present import live, no_waiting, open_stage  # noqa: F401

SCENARIO = """
title: Small
steps:
- say: A web server
  view: map
  do: kubectl create deployment web --image=nginx:1.29 --replicas=2
  wait: 10s
  expect: {kubectl get deployment web: {AVAILABLE: "2"}}
- predict: {question: And then?, choices: [{text: there, right: true}, {text: gone}]}
"""


@pytest.fixture
def page(live):  # noqa: F811
    return live


def press(page, *keys):
    for key in keys:
        page.page.keyboard.press(key)
        page.sync()


def start(page, full):
    shown = present.Presentation(Performance(Lab(workers=2), read(SCENARIO)))
    stage = open_stage(page, shown, full)
    page.resize(1366, 768)
    press(page, "PageDown")
    return shown, stage


@pytest.mark.parametrize(("full", "scheme"), [(True, "light"), pytest.param(False, "dark", marks=pytest.mark.thorough)])
def test_a_typed_command_changes_the_board_until_the_presenter_returns(page, full, scheme):
    page.page.emulate_media(color_scheme=scheme)
    shown, stage = start(page, full)
    lab, keyboard = shown.performance.lab, page.page.keyboard
    press(page, "PageDown")
    before = lab.history.digest()
    # The kernel has not answered yet, and the command has the letters of all the presenter's keys.
    keyboard.type("wkubectl run fan --image=busybox:1.36 -- sleep 1dd")
    press(page, "ArrowLeft", "Backspace", "Enter")
    assert "pod/fan created" in stage.locator(".log").inner_text()
    assert (shown.slides.page["number"], shown.slides.chosen) == (2, 0)
    assert page.page.evaluate("Boolean(document.fullscreenElement)") == full
    stage.get_by_role("button", name="Show the board").click()
    stage.get_by_role("button", name="+10s").click()
    keyboard.type("kubectl get")
    exchange(page)
    keyboard.type(" pods")
    press(page, "Enter")
    assert "fan 1/1 Running" in " ".join(stage.locator(".log").inner_text().split())
    assert page.drawing().chip("fan")
    press(page, "ArrowUp")
    assert stage.get_by_label("Command").input_value() == "kubectl get pods"
    page.screenshot(f"what-if-{scheme}")
    assert geometry.accessibility(stage) == []
    stage.locator(".what-if").get_by_role("button", name="Return to the slide").click()
    exchange(page)
    assert lab.history.digest() == before and shown.board.mode == "map"
    press(page, "b")
    assert shown.slides.chosen == 2


def test_keys_leave_the_prompt(page):
    shown, stage = start(page, full=False)
    for keys in (["Escape"], ["PageUp"], [*"exit", "Enter"]):
        press(page, "w")
        assert stage.locator(".what-if").count() == 1
        press(page, *keys)
        assert stage.locator("mark").all_inner_texts() == ["2"]
    press(page, "w")
    stage.locator(".log").click()
    press(page, "r")
    assert stage.get_by_label("Command").input_value() == "r"
    press(page, "PageDown")
    assert stage.locator(".choice").count() == 2
    shown.slides.experiments = False
    page.sync()
    press(page, "w")
    assert "What if" not in stage.inner_text()
