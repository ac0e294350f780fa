"""An update of a learner's copy keeps the links of their notebooks alive, and an unneeded one takes no space."""

import json
import re
import tempfile

import pytest

from k8slab.course.publishing.folder import prepare
from k8slab.course.records.progress import Progress
from tests.base.storage import faults

BEFORE = "title: Test\nlessons: [{name: pods, exercises: [sidecar]}, services]\n"
AFTER = BEFORE.replace("[{", "[manifests, {")


@pytest.fixture
def copy(tmp_path):
    (tmp_path / "course.yaml").write_text(BEFORE)
    prepare(tmp_path / "disk/course", tmp_path)
    return tmp_path / "disk/course"


def add_cell(path, kind, source):
    notebook = json.loads(path.read_bytes())
    notebook["cells"].append({"cell_type": kind, "metadata": {}, "source": source})
    path.write_text(json.dumps(notebook))


def test_edited_and_own_notebooks_follow_the_new_numbers(copy, tmp_path):
    for path in copy.rglob("*.ipynb"):
        add_cell(path, "markdown", "My note")
    link, other = "[2. Services](lessons/02-services.ipynb#DNS)", " [mine](old/02-services.ipynb)"
    (notes := copy / "notes.ipynb").write_text('{"cells": []}')
    add_cell(notes, "markdown", link + other)
    add_cell(notes, "code", link)
    (copy / "damaged.ipynb").write_text('{"cells": [1]}')
    (tmp_path / "course.yaml").write_text(AFTER)
    prepare(copy, tmp_path)

    sources = ["".join(cell["source"]) for cell in json.loads(notes.read_bytes())["cells"]]
    assert sources == ["[3. Services](lessons/03-services.ipynb#DNS)" + other, link]
    notes.unlink()
    texts = {path: path.read_text(encoding="utf-8") for path in copy.rglob("*.ipynb")}
    links = [path.parent / one for path, text in texts.items() for one in re.findall(r"\]\(([\w./-]+\.ipynb)", text)]
    assert links and [one for one in links if not one.exists()] == []
    assert "My note" in texts[copy / "lessons/02-pods.ipynb"]
    assert prepare(copy, tmp_path) == []
    assert {path: path.read_text(encoding="utf-8") for path in copy.rglob("*.ipynb")} == texts


@pytest.mark.parametrize(
    ("course", "outcome"), [(BEFORE, faults.SAVED), (AFTER, "refused")], ids=["current", "outdated"]
)
def test_a_full_disk_stops_only_an_update(copy, tmp_path, monkeypatch, course, outcome):
    checks = json.loads((copy / ".k8slab/outline.json").read_bytes())["parts"][0]["lessons"][0]["checks"]
    Progress(copy).note("pods", checks)
    (tmp_path / "course.yaml").write_text(course)
    monkeypatch.setattr(tempfile, "tempdir", str(copy.parent))
    assert faults.with_free_space(0, copy, lambda: prepare(copy, tmp_path)) == outcome
