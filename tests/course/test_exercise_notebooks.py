"""The bundled exercises as a learner gets them: every cell can be run twice."""

import json
from pathlib import Path

import pytest

from k8slab.course.release import release_notebook
from k8slab.course.shell import make_shell

NOTEBOOKS = sorted((Path(__file__).parents[2] / "exercises").glob("*/exercise.ipynb"))


@pytest.mark.parametrize("path", NOTEBOOKS, ids=lambda path: path.parent.name)
def test_every_cell_can_be_run_twice(path, tmp_path, monkeypatch, capsys):
    from IPython.core.interactiveshell import InteractiveShell

    monkeypatch.chdir(tmp_path)
    # Checks work on copies of the lab, and have tests of their own.
    monkeypatch.setattr("k8slab.course.exercise.REHEARSING", True)
    InteractiveShell.clear_instance()
    shell = make_shell()
    shell.displayhook.compute_format_data = lambda result: ({}, {})
    setup, *cells = (
        "".join(cell["source"])
        for cell in release_notebook(json.loads(path.read_text(encoding="utf-8")))["cells"]
        if cell["cell_type"] == "code"
    )
    # The set-up cell creates a new lab each time, so a second run cannot differ.
    shell.run_cell(setup).raise_error()
    for source in cells:
        errors = []
        for _ in range(2):
            shell.run_cell(source).raise_error()
            errors.append(capsys.readouterr().err)
        first, second = errors
        assert first or not second or "hint" in second.lower(), source
