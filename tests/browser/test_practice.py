"""Incidents and mock exams in JupyterLab's workbench."""

from __future__ import annotations

import re

import nbformat
import pytest

from tests.browser.jupyter import Notebook, write_notebook
from tests.browser.keyboard import BOARD

expect = pytest.importorskip("playwright.sync_api").expect

from tests.browser.practice import Practice, sit_exam, solve_incident  # noqa: E402
from tests.browser.terminal import PATIENCE  # noqa: E402

#: JupyterLab's console errors for a widget that closes after its kernel has ended, and a comm that both sides close.
AFTER_RESTART = re.compile("Cannot send|Comm not found for comm id [0-9a-f-]+")


def restart(page):
    page.evaluate("jupyterapp.shell.currentWidget.sessionContext.restartKernel()")
    expect(page.get_by_text("Starting the cluster…")).to_be_visible(timeout=PATIENCE)
    expect(page.get_by_text("Starting the cluster…")).to_have_count(0, timeout=PATIENCE)


@pytest.mark.thorough
def test_a_displayed_incident_opens_the_workbench(chromium, server, folder, shot):
    server.dress("Light")
    write_notebook(
        folder / "own.ipynb", "%load_ext k8slab\nfrom k8slab.course import Incident", "Incident(seed=7, level=2)"
    )
    notebook = Notebook(chromium, server, "own.ipynb")
    notebook.run_all()
    page = notebook.page
    solve_incident(page, 7, 2, lambda: restart(page), shot)
    page.get_by_role("button", name="Show notebook").click()
    expect(page.locator("#k8slab-dock")).to_be_attached()
    expect(page.locator("#k8slab-dock")).to_be_hidden()
    page.keyboard.press(BOARD)
    expect(page.locator("#k8slab-dock .k8slab-view")).to_be_visible(timeout=PATIENCE)
    assert [error for error in notebook.errors if not AFTER_RESTART.fullmatch(error)] == []
    notebook.close()


def test_a_link_opens_an_exam_that_survives_a_restart(chromium, server, folder, shot):
    server.dress("Dark")
    path = folder / "links.ipynb"
    cell = nbformat.v4.new_markdown_cell("[Bad](#practice=cka&seed=7%29;print%281) [Good](#practice=cka&seed=7)")
    kernel = {"name": "python3", "display_name": "Python 3"}
    nbformat.write(nbformat.v4.new_notebook(cells=[cell], metadata={"kernelspec": kernel}), path)
    notebook = Notebook(chromium, server, "links.ipynb")
    server.dress("Light")
    page = notebook.page
    page.get_by_role("link", name="Bad").click()
    expect(page.locator(".jp-Dialog")).to_contain_text("A seed is a whole number")
    page.keyboard.press("Escape")
    assert not (folder / "practice").exists()
    page.get_by_role("link", name="Good").click()
    sit_exam(page, "cka", 7, lambda: restart(page), shot)
    drill = Practice(page)
    drill.press("Start the drill")
    drill.press("Check")
    drill.press("Show the solution")
    expect(drill.panel.locator(".k8slab-outcomes .is-bad").first).to_be_visible()
    shot(page, "drill")
    assert [error for error in notebook.errors if not AFTER_RESTART.fullmatch(error)] == []
    notebook.close()
