"""papermill's options with ``--engine k8slab``."""

import contextlib
import io
import logging

import nbformat
import papermill
import pytest

from k8slab.grader import engine


@pytest.fixture
def run(template, monkeypatch, tmp_path):
    monkeypatch.setattr(engine, "Template", lambda: contextlib.nullcontext(template))
    monkeypatch.chdir(tmp_path)
    (tmp_path / "work/parts").mkdir(parents=True)

    def execute(*sources, **options):
        cells = [nbformat.v4.new_code_cell(source) for source in sources]
        nbformat.write(nbformat.v4.new_notebook(cells=cells), "work/in.ipynb")
        options |= {"engine_name": "k8slab", "kernel_name": "python3", "language": "python", "progress_bar": False}
        papermill.execute_notebook("work/in.ipynb", "out.ipynb", **options)

    return execute


def test_output_is_logged_and_files_next_to_the_notebook_are_there(run, tmp_path, caplog):
    (tmp_path / "work/parts/a.txt").write_text("next to it")
    (tmp_path / "outside.txt").write_text("outside")
    (tmp_path / "work/link.txt").symlink_to(tmp_path / "outside.txt")
    out = io.StringIO()
    with caplog.at_level(logging.INFO, "papermill"):
        run(
            "import os; print(open('parts/a.txt').read())",
            "os.path.exists('link.txt')",
            log_output=True,
            stdout_file=out,
        )
    assert {"next to it\n", "False"} <= set(caplog.messages)
    assert out.getvalue() == "next to it\n"
    run("open('a.txt').read()", cwd=tmp_path / "work/parts")


def test_the_execution_timeout_stops_the_run(run):
    with pytest.raises(papermill.PapermillExecutionError, match="within 1 seconds"):
        run("import time; time.sleep(600)", "print('later')", execution_timeout=1)
    assert nbformat.read("out.ipynb", 4).cells[-1].outputs == []
