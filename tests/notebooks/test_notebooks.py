"""Every lesson runs from top to bottom, is committed clean, and its challenge's reference solution passes."""

from __future__ import annotations

import ast
import contextlib
import json
import os
import re
import shutil
from pathlib import Path

import pytest

from k8slab.course.folder import prepare
from k8slab.course.syllabus import read_course

ROOT = Path(__file__).parents[2]
LESSONS = sorted((ROOT / "notebooks").glob("*/*.ipynb"))
NOTEBOOKS = [ROOT / "notebooks/start.ipynb", *LESSONS, *sorted((ROOT / "exercises").rglob("*.ipynb"))]


def load(path: Path) -> dict:
    return json.loads(path.read_text(encoding="utf-8"))


@pytest.fixture(scope="module")
def learners_copy(tmp_path_factory):
    folder = tmp_path_factory.mktemp("course")
    prepare(folder)
    return folder


def test_there_are_notebooks():
    assert {path.parent.name for path in NOTEBOOKS} >= {"en", "self-healing"}


@pytest.mark.parametrize("path", NOTEBOOKS, ids=lambda path: path.stem)
def test_committed_clean(path):
    notebook = load(path)
    text = path.read_text(encoding="utf-8")
    for cell in notebook["cells"]:
        if cell["cell_type"] == "code":
            assert cell["outputs"] == []
            assert cell["execution_count"] is None
    assert "widgets" not in notebook["metadata"]
    assert not re.search(r"/(home|root|work|Users|tmp)/", text), "a path of one machine"
    ids = [cell["id"] for cell in notebook["cells"]]
    assert len(ids) == len(set(ids))


@pytest.mark.parametrize("path", NOTEBOOKS, ids=lambda path: f"{path.parent.name}-{path.stem}")
def test_the_cell_that_loads_k8slab_is_python(path):
    """Colab and VS Code start an ordinary kernel, which reads a whole cell before `%load_ext` teaches it kubectl."""
    python = pytest.importorskip("IPython.core.inputtransformer2").TransformerManager()
    sources = ["".join(cell["source"]) for cell in load(path)["cells"] if cell["cell_type"] == "code"]
    for source in sources:
        ast.parse(python.transform_cell(source))
        if "%load_ext k8slab" in source:
            break


@pytest.mark.parametrize("path", NOTEBOOKS, ids=lambda path: f"{path.parent.name}-{path.stem}")
def test_links_hold_here_and_in_a_learners_copy(path, learners_copy):
    text = "".join("".join(cell["source"]) for cell in load(path)["cells"] if cell["cell_type"] == "markdown")
    places = {entry.path: entry.place for entry in read_course().entries}
    copy = learners_copy / places.get(path, "start.ipynb")
    released = copy.read_text(encoding="utf-8")
    for place, said in ((path, text), (copy, released)):
        links = [link for link in re.findall(r"\]\(([^)#\s]+)\)", said) if "://" not in link]
        assert [link for link in links if not (place.parent / link).exists()] == []


@pytest.mark.parametrize("path", LESSONS, ids=lambda path: path.stem)
def test_runs_with_papermill(path, tmp_path, monkeypatch):
    papermill = pytest.importorskip("papermill")
    pytest.importorskip("ipykernel")
    from k8slab.kernel.install import NAME, install

    monkeypatch.setenv("JUPYTER_PATH", str(tmp_path / "share/jupyter"))
    install(prefix=str(tmp_path))
    shutil.copytree(path.parent / "support" / path.stem, tmp_path / "support" / path.stem)
    out = tmp_path / path.name
    # papermill reports mistakes that a lesson shows on purpose as well, once everything has run.
    with contextlib.suppress(papermill.PapermillExecutionError):
        papermill.execute_notebook(path, out, kernel_name=NAME, cwd=tmp_path, progress_bar=False)
    cells = [cell for cell in load(out)["cells"] if cell["cell_type"] == "code"]
    for cell in cells:
        # Lessons show some mistakes on purpose, and say so by Jupyter's own tag.
        meant = "raises-exception" in cell["metadata"].get("tags", ())
        assert any(output["output_type"] == "error" for output in cell["outputs"]) == meant, cell["source"]
    outputs = [output for cell in cells for output in cell["outputs"]]
    html = "".join("".join(output.get("data", {}).get("text/html", "")) for output in outputs)
    assert "<svg" in html, "pictures are there without a front end"
    assert "✗" not in html, "the challenge's reference solution passes"
    assert os.environ.get("HOME", "/nonexistent") not in out.read_text(encoding="utf-8").replace(str(tmp_path), "")
