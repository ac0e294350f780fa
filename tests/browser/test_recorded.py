"""An exercise's notebook keeps what the learner does in the docked terminal."""

from __future__ import annotations

import json

from tests.browser.jupyter import SharedNotebook, write_notebook

NAMESPACES = "[each.metadata.name for each in lab.list('namespaces')]"
SOURCES = "() => jupyterapp.shell.currentWidget.content.widgets.map(cell => cell.model.sharedModel.source)"
#: An automatic save would ask about a file that the test is changing.
STOP_SAVING = """() => { const { context } = jupyterapp.shell.currentWidget, { save } = context;
    context.save = async () => {};
    return save(); }"""


def wait_until_recorded(page, text):
    page.wait_for_function(f"text => ({SOURCES})().join().includes(text)", arg=text)


def test_actions_are_stored_replayed_after_a_restart_and_discarded_on_request(chromium, server, folder, shot):
    path = folder / "recorded-exercise.ipynb"
    write_notebook(path, "%load_ext k8slab\nlab = Lab(workers=1)", "kubectl get namespaces")
    exercise = json.loads(path.read_text())
    exercise["metadata"]["k8slab"] = {"exercise": "mine"}
    path.write_text(json.dumps(exercise))
    notebook = SharedNotebook(chromium, server, path.name, viewport={"width": 1366, "height": 768})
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

    # Another kernel has replaced the actions, and the learner reloads the notebook from the disk.
    page.evaluate(STOP_SAVING)
    newer = json.loads(path.read_text())
    newer["cells"] = [cell for cell in newer["cells"] if "%%recorded" not in "".join(cell["source"])]
    newer["cells"].append({**newer["cells"][-1], "id": "other", "source": "%%recorded other\n# elsewhere"})
    path.write_text(json.dumps(newer))
    page.evaluate("jupyterapp.shell.currentWidget.context.revert()")
    page.get_by_text("is kept as recorded-exercise-Copy1.ipynb").wait_for()
    copy = folder / "recorded-exercise-Copy1.ipynb"
    assert "namespace two" in copy.read_text() and "elsewhere" not in copy.read_text()
    page.get_by_role("button", name="Use the kernel's version").click()
    page.locator(".k8slab-version-question").wait_for(state="detached")
    assert "elsewhere" in copy.read_text() and "namespace two" not in copy.read_text()
    assert "namespace two" in page.evaluate(SOURCES)[1] and "elsewhere" not in "".join(page.evaluate(SOURCES))

    notebook.run_cells(1)
    page.get_by_role("button", name="Discard them").click()
    page.wait_for_function(f"() => ({SOURCES})().length === 2")
    assert "one" not in notebook.ask(NAMESPACES)
    notebook.close()
