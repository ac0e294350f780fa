"""The first milestone of the project in the browser site, from the editor to the grade."""

import pytest

from k8slab.course.project.files import reference
from tests.lite.learner import Learner

pytest.importorskip("playwright")

from tests.browser.terminal import grade

RUN_CELL = """async id => {
    const {commands, shell} = window.jupyterapp, notebook = shell.currentWidget.content;
    notebook.activeCellIndex = notebook.widgets.findIndex(cell => cell.model.id === id);
    await commands.execute("notebook:run-cell"); }"""


def test_the_editor_keeps_a_version_from_another_tab(chromium, address):
    learner = Learner(chromium, address)
    page = learner.page
    learner.open("exercises/project-run/exercise.ipynb")
    for cell in ("setup", "files"):
        page.evaluate(RUN_CELL, cell)
    page.locator(".k8slab-files a", has_text="api.yaml").click()
    editor = page.locator(".k8slab-file-editor")
    editor.locator(".cm-content").click()
    page.keyboard.insert_text("# mine")
    contents = "window.jupyterapp.serviceManager.contents"
    while page.evaluate(f"{contents}.get('shop/api.yaml', {{content: true, format: 'text'}})")["content"] != "# mine":
        page.wait_for_timeout(50)
    page.evaluate(f"{contents}.save('shop/api.yaml', {{type: 'file', format: 'text', content: '# theirs'}})")
    page.keyboard.insert_text(" too")
    editor.get_by_text("That version is kept as api.conflict.yaml").wait_for()
    texts = learner.run("print([(exercise.path / name).read_text() for name in ('api.yaml', 'api.conflict.yaml')])")
    assert texts.strip() == "['# mine too', '# theirs']"
    learner.close()


@pytest.mark.thorough
def test_files_that_are_edited_in_the_page_are_graded(chromium, address, tmp_path, shot):
    learner = Learner(chromium, address, dark=True)
    page = learner.page
    page.set_viewport_size({"width": 1366, "height": 768})
    learner.open("zh/exercises/project-run/exercise.ipynb")
    for cell in ("setup", "files"):
        page.evaluate(RUN_CELL, cell)
    for name in ("api.yaml", "db.yaml", "web.yaml"):
        page.locator(".k8slab-files a", has_text=name).click()
        page.locator(".k8slab-file-editor", has_text=name).locator(".cm-content").click()
        page.keyboard.press("Control+a")
        page.keyboard.type("# add 商店\n# a, b, dd, m and x are also shortcuts\n")
        page.keyboard.insert_text(reference(1)[name])
    shot(page, "site-project-editor")
    for cell in ("apply", "browser", "check"):
        page.evaluate(RUN_CELL, cell)
    shot(page, "site-project-checked")
    learner.save()
    assert learner.run("print(repr(exercise.rehearse().warning))").strip().endswith("''")
    notebook = page.evaluate("() => window.jupyterapp.shell.currentWidget.context.model.toString()")
    assert notebook.count("# add 商店") == notebook.count("# a, b, dd, m and x are also shortcuts") == 3
    learner.run("exercise.start_from_reference()")
    assert "# add 商店" in learner.run("print(open('../../../shop-backup-1/db.yaml').read())")
    learner.close()
    (tmp_path / "in").mkdir()
    (tmp_path / "in/shop.ipynb").write_text(notebook, encoding="utf-8")
    assert learner.errors + learner.strangers == []
    assert grade(tmp_path / "in", tmp_path / "out") == [1]
