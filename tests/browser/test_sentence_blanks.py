"""A task whose blank is part of a sentence, such as "Power off ___", is answered with a word or on the board."""

import re

import pytest
from playwright.sync_api import expect

from k8slab.course.publishing.folder import prepare
from tests.browser.guide import GuidedLearner, with_python_kernel
from tests.browser.jupyter import PATIENCE
from tests.notebooks.lessons import COURSE


@pytest.fixture
def open_lesson(chromium, server, folder, shot):
    context = chromium.new_context(viewport={"width": 1366, "height": 768})
    context.set_default_timeout(PATIENCE)
    page = context.new_page()

    def open_(name):
        prepare(root := folder / name)
        with_python_kernel(root / COURSE.entry(name).place)
        page.goto(f"{server.url}/lab/workspaces/{name}/tree/{name}/{COURSE.entry(name).place}?reset")
        learner = GuidedLearner(page, name, lambda step: shot(page, f"{name}-{step}"))
        learner.button("Start").wait_for()
        learner.press("Start")
        return learner

    yield open_
    page.evaluate("jupyterapp.shell.currentWidget.sessionContext?.shutdown()")
    context.close()


@pytest.mark.thorough
def test_a_learner_types_only_the_name_of_a_node(open_lesson):
    learner = open_lesson("high-availability")
    learner.play(until="task-outage")
    cell, keyboard = learner.cell("task-outage"), learner.page.keyboard
    editor = cell.locator(".cm-content")
    expect(editor).to_contain_text("Power off")
    keyboard.type("nowhere")
    learner.press("Run")
    expect(cell.get_by_text(re.compile("error.*nowhere", re.I))).to_be_visible()
    learner.look("error")

    editor.click()
    keyboard.press("Control+a")
    keyboard.type("worker-1")
    learner.press("Run")
    expect(cell).to_contain_text("Only control-plane-1 must lose power")
    cell.get_by_text("Show the answer").click()
    expect(cell.locator("details")).to_contain_text("Power off control-plane-1")
    learner.look("answer")
    assert "lab." not in cell.inner_text()

    editor.click()
    keyboard.press("Control+a")
    keyboard.type("control-plane-1")
    learner.press("Run")
    expect(cell).to_contain_text("Correct")
    assert "lab." not in cell.inner_text()
