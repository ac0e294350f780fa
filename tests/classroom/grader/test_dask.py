"""Grading on a Dask cluster: a scheduler and workers in processes of their own, with nothing but a port in common."""

import json
import subprocess
import sys
import time

import pytest

from k8slab.classroom.grader.commands.batch import grade_folder
from k8slab.classroom.grader.mutation.run import Options, mutate_exercise
from k8slab.classroom.grader.record.earlier_batches import read_all
from k8slab.errors import K8sLabError
from tests.classroom.grader.submitting import EXERCISES, GOOD, ROOT, RUBRICS, notebook

pytest.importorskip("distributed")


@pytest.fixture
def start(tmp_path):
    """Starts a program of Dask's in a process of its own."""
    log = (tmp_path / "log").open("wb")
    running = []

    def run(module, *options):
        command = [sys.executable, "-m", f"distributed.cli.{module}", "--host=127.0.0.1", "--no-dashboard", *options]
        running.append(subprocess.Popen(command, cwd=tmp_path, env={"PYTHONPATH": str(ROOT)}, stderr=log))
        return running[-1]

    yield run
    for process in reversed(running):
        process.terminate()
        process.wait()


@pytest.fixture
def scheduler(start, tmp_path):
    """The address of a scheduler with two workers, on ports of this machine that the system gave."""
    file = tmp_path / "scheduler.json"
    process = start("dask_scheduler", "--port=0", f"--scheduler-file={file}")
    while not (file.is_file() and file.read_text().rstrip().endswith("}")):
        assert process.poll() is None, (tmp_path / "log").read_text()
        time.sleep(0.1)
    address = json.loads(file.read_text())["address"]
    for _ in range(2):
        start("dask_worker", address, "--nthreads=1", "--no-nanny")
    return address


def test_workers_elsewhere_give_the_same_grades(tmp_path, scheduler):
    ada = tmp_path / "in" / "ada"
    ada.mkdir(parents=True)
    (ada / "exercise.ipynb").write_text(json.dumps(notebook("manifest = open('web.yaml').read()")))
    (ada / "web.yaml").write_text(GOOD)
    (tmp_path / "in/ben.ipynb").write_text(json.dumps(notebook("manifest = ''", "1 / 0")))
    (tmp_path / "in/cem.ipynb").write_bytes(b"")
    for out, more in (("afar", {"dask": scheduler}), ("here", {})):
        assert grade_folder(tmp_path / "in", EXERCISES, RUBRICS, tmp_path / out, **more) == 0
    afar, here = ([{**one, "executed": ""} for one in _plain(tmp_path / out)] for out in ("afar", "here"))
    assert afar == here
    assert [one["score"] for one in afar] == [6, 0, 0]
    assert "division by zero" in (tmp_path / "afar/executed/ben.ipynb").read_text()
    assert "ada" in (tmp_path / "afar/feedback/ada.html").read_text()
    # Mutants are graded in this test too, because starting the cluster takes most of its time.
    lines, options = [], Options(dask=scheduler, only=["change 5 to 4"])
    assert mutate_exercise(EXERCISES / "how-many-masters", RUBRICS, lines.append, options) == 0
    assert "1 tried, 1 killed" in lines[0]


def _plain(out):
    assert read_all(out)
    return json.loads((out / "grades.json").read_text())["results"]


def test_nobody_answers(tmp_path, monkeypatch):
    from k8slab.classroom.grader.run import dask_cluster as afar

    monkeypatch.setattr(afar, "ANSWERING", 0.2)
    (tmp_path / "ada.ipynb").write_bytes(b"")
    with pytest.raises(K8sLabError, match="no Dask scheduler answers at nonsense"):
        grade_folder(tmp_path, EXERCISES, RUBRICS, tmp_path / "out", dask="nonsense://x")
