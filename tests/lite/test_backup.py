"""Export and import of a learner's work in the browser site. tests/browser/test_backup.py covers the merge rules."""

from __future__ import annotations

import json

import pytest

from tests.browser.backup import export, import_zip, unzipped, zipped
from tests.lite.conftest import SITE
from tests.lite.learner import Learner

LESSON = "lessons/04-pods.ipynb"
AS_SAFARI = """Object.defineProperty(navigator, "vendor", { value: "Apple Computer, Inc." });
navigator.storage.persist = async () => (window.askedToPersist = true);"""


@pytest.mark.thorough
def test_work_moves_to_another_browser(chromium, address, shot):
    home = Learner(chromium, address)
    home.context.add_init_script(AS_SAFARI)
    home.open(LESSON)
    home.run("from k8slab.course import path; path().progress.note('pods', ['a'])")
    home.run("_ = open('笔记.txt', 'w').write('副本 ✓')")
    home.page.get_by_text("Safari deletes a site's data after seven days").wait_for()
    assert home.page.evaluate("window.askedToPersist")
    shot(home.page, "lite-safari-warning")
    home.write("mine = '副本'")
    files = unzipped(export(home.page))
    home.close()
    records = {".k8slab/progress.json", ".k8slab/records.json", ".k8slab/released.json", "zh/.k8slab/released.json"}
    assert {name for name in files if not name.endswith(".ipynb")} == {*records, "lessons/笔记.txt"}
    assert len(files) == len(list(SITE.glob("files/**/*.ipynb"))) + 5
    files["practice/new/cka-1.ipynb"] = files[LESSON]

    school = Learner(chromium, address)
    page = school.page
    page.goto(address)
    start = page.get_by_role("link", name="Import a zip").click
    said = import_zip(page, zipped(files), start, lambda: shot(page, "lite-import"))
    assert "Imported 3 files" in said and "Added 1 passed check" in said
    page.get_by_role("link", name="Continue: ").wait_for()
    again = unzipped(export(page, page.get_by_role("link", name="Export your work").click))
    assert set(again) == set(files)
    assert again["lessons/笔记.txt"].decode() == "副本 ✓"
    assert json.loads(again[".k8slab/progress.json"]) == {"$format": 1, "pods": ["a"]}
    page.wait_for_url("**/index.html#course")
    school.open(LESSON)
    assert "mine = '副本'" in school.sources()
    assert "{'a'}" in school.run("from k8slab.course import path; path().progress.met('pods')")
    school.close()
    assert home.strangers + school.strangers + home.errors + school.errors == []


def test_github_pages_serves_every_folder(address):
    assert (SITE / ".nojekyll").is_file()
