"""An exercise's notebook keeps what the learner does in the docked terminal."""

from __future__ import annotations

import json

from tests.browser.jupyter import Notebook, write_notebook

NAMESPACES = "[each.metadata.name for each in lab.list('namespaces')]"
SOURCES = "() => jupyterapp.shell.currentWidget.content.widgets.map(cell => cell.model.sharedModel.source)"


def wait_until_recorded(page, text):
    page.wait_for_function(f"text => ({SOURCES})().join().includes(text)", arg=text)


def test_actions_are_stored_replayed_after_a_restart_and_discarded_on_request(chromium, server, folder, shot):
    path = folder / "recorded.ipynb"
    write_notebook(path, "%load_ext k8slab\nlab = Lab(workers=1)", "kubectl get namespaces")
    exercise = json.loads(path.read_text())
    exercise["metadata"]["k8slab"] = {"exercise": "mine"}
    path.write_text(json.dumps(exercise))
    notebook = Notebook(chromium, server, path.name, viewport={"width": 1366, "height": 768})
    page = notebook.page
    notebook.run_cells(1)
    page.locator(".k8slab-dock-toggle").click()
    page.locator(".k8slab-terminal .xterm-rows", has_text="root@").wait_for()
    for name in ("one", "two"):
        page.keyboard.type(f"k create namespace {name}\n")
        wait_until_recorded(page, f"namespace {name}")
    shot(page, "recorded")
    assert [source.split()[0] for source in page.evaluate(SOURCES)] == ["%load_ext", "%%recorded", "kubectl"]

    page.evaluate("() => jupyterapp.shell.currentWidget.sessionContext.restartKernel()")
    page.get_by_text("The cluster will appear here").wait_for()
    notebook.run_cells(1)
    assert {"one", "two"} <= set(notebook.ask(NAMESPACES))

    notebook.run_cells(1)
    page.get_by_role("button", name="Discard them").click()
    page.wait_for_function(f"() => ({SOURCES})().length === 2")
    assert "one" not in notebook.ask(NAMESPACES)
    notebook.close()
