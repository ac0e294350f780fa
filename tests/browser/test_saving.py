"""A learner's work is kept: automatic saving, shortcuts on the board, two tabs, and a slow reload."""

from __future__ import annotations

import json
import time

import pytest

from k8slab.course import Exam
from tests.browser.jupyter import Notebook, write_notebook

expect = pytest.importorskip("playwright.sync_api").expect

from tests.browser.practice import Practice, share_between_tabs  # noqa: E402
from tests.browser.terminal import LAPTOP, PATIENCE, Terminal, lose_message  # noqa: E402

#: Makes anywidget's 2 seconds pass before any widget has loaded, as they do on a slow computer.
NO_TIME_TO_START = """{
    const timeout = AbortSignal.timeout.bind(AbortSignal);
    AbortSignal.timeout = milliseconds => milliseconds !== 2000 ? timeout(milliseconds)
        : { addEventListener: (_, expire) => expire() };
}"""


def course_notebook(path, about, *cells):
    write_notebook(path, *cells)
    content = json.loads(path.read_text())
    content["metadata"]["k8slab"] = about
    path.write_text(json.dumps(content))
    return path


def wait_for_file(page, path, test):
    """Wait until the saved notebook passes a test. The limit is shorter than JupyterLab's own autosave interval."""
    deadline = time.monotonic() + 60
    while not ((text := path.read_text()) and test(text)):
        assert time.monotonic() < deadline, f"{path.name} was not saved"
        page.wait_for_timeout(100)


def test_an_exercise_saves_itself_and_its_widgets_survive_a_slow_reload(chromium, server, folder):
    cells = (
        "%load_ext k8slab\nlab = Lab(workers=1)",
        "from k8slab.course import predict\nguess = predict('How many?', ['Two', 'Three'])\nguess",
        "answer = 0",
    )
    path = course_notebook(folder / "saved-exercise.ipynb", {"exercise": "saved"}, *cells)
    notebook = Notebook(chromium, server, path.name, viewport=LAPTOP)
    page = notebook.page
    notebook.run_cells(1)
    board = page.locator("#k8slab-dock").get_by_text("Timeline", exact=True)
    board.click(timeout=PATIENCE)
    page.keyboard.press("Shift+Enter")
    expect(page.get_by_role("radio", name="Two")).to_be_visible(timeout=PATIENCE)

    page.locator(".jp-Cell .cm-content").last.fill("answer = 41 + 1")
    wait_for_file(page, path, lambda text: "41 + 1" in text)
    # A change of metadata is not saved automatically.
    page.evaluate("jupyterapp.shell.currentWidget.model.setMetadata('marker', 'saved-by-key')")
    board.click()
    page.keyboard.press("Control+s")
    wait_for_file(page, path, lambda text: "saved-by-key" in text)

    page.add_init_script(NO_TIME_TO_START)
    notebook.open(path.name)
    page.get_by_role("radio", name="Two").click(timeout=PATIENCE)
    expect(page.get_by_text("You can change your choice")).to_be_visible(timeout=PATIENCE)
    page.get_by_role("button", name="Open in workbench").click()
    terminal = Terminal(page)
    terminal.focus()
    terminal.run("k create namespace kept", "created")
    expect(page.locator(".k8slab-workbench .k8slab-view")).to_be_visible()
    expect(page.locator(".k8slab-loading:visible")).to_have_count(0)
    wait_for_file(page, path, lambda text: "create namespace kept" in text)
    notebook.close()


def test_an_exam_with_newer_work_than_its_kernel_keeps_both_versions(chromium, server, folder, shot):
    setup = "%load_ext k8slab\nfrom k8slab.course import Exam\nExam('cka', seed=7)"
    path = course_notebook(folder / "newer.ipynb", {"practice": True, "workbench": True}, setup)
    notebook = Notebook(chromium, server, path.name)
    exam = Practice(page := notebook.page)
    exam.press("Start the exam")
    exam.type("k create configmap in-the-kernel")
    wait_for_file(page, path, lambda text: "in-the-kernel" in text)
    page.goto("about:blank")
    other, content = Exam("cka", seed=7), json.loads(path.read_text())
    other.lab.kubectl("create configmap in-the-file", echo=False)
    content["cells"][1]["source"] = f"%%recorded {other.cell_id}\n{other.dumps()}"
    path.write_text(json.dumps(content))

    notebook.open(path.name)
    page.get_by_text("is kept as newer-Copy1.ipynb").wait_for()
    expect(exam.root).to_have_count(0)
    shot(page, "newer-work")
    copy = folder / "newer-Copy1.ipynb"
    assert "in-the-kernel" in copy.read_text()
    page.get_by_role("button", name="Use the notebook's version").click()
    exam.shows("Finish")
    exam.terminal.focus()
    exam.terminal.run("k get configmaps", "^in-the-file ")
    assert "in-the-file" in path.read_text() and "in-the-kernel" in copy.read_text()
    notebook.close()


@pytest.mark.thorough
def test_an_exam_resets_one_task_is_written_by_one_tab_and_is_discarded_on_request(chromium, server, folder, shot):
    setup = "%load_ext k8slab\nfrom k8slab.course import Exam\nExam('cka', seed=7)"
    path = course_notebook(folder / "exam.ipynb", {"practice": True, "workbench": True}, setup)
    notebook = Notebook(chromium, server, path.name)
    exam = Practice(notebook.page)
    exam.press("Start the exam")
    exam.type("k create configmap in-task-one")
    exam.press("Next →")
    exam.type("k create configmap in-task-two")
    wait_for_file(exam.page, path, lambda text: "in-task-two" in text)
    exam.header.get_by_role("button", name="Start again").click()
    dialog = exam.page.locator(".jp-Dialog")
    expect(dialog).to_contain_text("Task 2 gets a new cluster")
    shot(exam.page, "exam-start-again")
    dialog.get_by_role("button", name="Start again").click()
    wait_for_file(exam.page, path, lambda text: "in-task-one" in text and "in-task-two" not in text)

    exam = share_between_tabs(exam, f"{server.url}/lab/workspaces/second/tree/{path.name}", shot)
    notebook.page = page = exam.page
    wait_for_file(page, path, lambda text: "in-task-one" in text and "in-second-tab" in text)

    dialog = page.locator(".jp-Dialog")
    exam.header.get_by_role("button", name="Discard exam").click()
    expect(dialog).to_contain_text("Your work on all 17 tasks")
    expect(dialog.get_by_role("button", name="Cancel")).to_be_focused()
    shot(page, "exam-discard")
    page.keyboard.press("Enter")
    lose_message(page, '"verb":"flag"')
    exam.panel.get_by_role("button", name="Flag", exact=True).click()
    page.evaluate("jupyterapp.shell.currentWidget.sessionContext.session.kernel.reconnect()")
    expect(exam.root.locator(".k8slab-practice.is-busy")).to_have_count(0, timeout=PATIENCE)
    exam.press("Flag")
    exam.shows("Remove flag")
    exam.header.get_by_role("button", name="Discard exam").click()
    dialog.get_by_role("button", name="Discard exam").click()
    exam.shows("Start the exam")
    wait_for_file(page, path, lambda text: "%%recorded" not in text)
    notebook.close()
