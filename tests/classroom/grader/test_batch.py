"""A folder of submissions: each gets a verdict, and none stops another."""

import csv
import json

from k8slab.classroom.grader.commands.batch import grade_folder
from k8slab.classroom.grader.model.submission import Submission
from k8slab.classroom.grader.run import parallel
from k8slab.classroom.grader.workers import forks
from k8slab.classroom.grader.workers.forks import Template
from k8slab.cli import main
from tests.classroom.grader.submitting import EXERCISES, GOOD, REFERENCE, RUBRICS, notebook


def test_a_folder_with_bad_ones_among_the_good(tmp_path, capsys):
    submissions = tmp_path / "in"
    (submissions / "ada").mkdir(parents=True)
    (submissions / "ada" / "exercise.ipynb").write_text(json.dumps(REFERENCE), encoding="utf-8")
    (submissions / "empty.ipynb").write_bytes(b"")
    (submissions / "=cmd.ipynb").write_text(json.dumps(notebook("import os; os._exit(1)")), encoding="utf-8")
    assert grade_folder(submissions, EXERCISES, RUBRICS, tmp_path / "out", workers=2, timeout=30) == 0
    rows = list(csv.DictReader((tmp_path / "out/grades.csv").open(encoding="utf-8")))
    verdicts = {row["student_id"]: (row["verdict"], float(row["score"])) for row in rows}
    assert verdicts == {"ada": ("graded", 10), "empty": ("unreadable", 0), "cmd": ("crashed", 0)}
    results = json.loads((tmp_path / "out/grades.json").read_text(encoding="utf-8"))["results"]
    assert {one["learner"] for one in results} == set(verdicts)
    for learner in verdicts:
        page = (tmp_path / f"out/feedback/{learner}.html").read_text(encoding="utf-8")
        assert "points" in page and "<script" not in page
    assert "grading: 100%" in capsys.readouterr().err


def test_odd_texts_and_names_keep_nobody_from_a_grade(tmp_path, warm):
    submissions = tmp_path / "in"
    long = submissions / ("x" * 200)
    long.mkdir(parents=True)
    for name in ("a", "b"):
        (long / f"{name * 200}.ipynb").write_bytes(b"{}")
    (submissions / "anna").mkdir()
    for path in ("anna/x.ipynb", "anna-2.ipynb", "Anna.ipynb"):
        (submissions / path).write_bytes(b"")
    odd = {"metadata": {"k8slab": {"exercise": "\ud800\x1b[31m"}}, "cells": [{"cell_type": "code", "source": "\ud800"}]}
    (submissions / "odd.ipynb").write_text(json.dumps(odd))
    printed = notebook("print(chr(0xd800), chr(27))", f"manifest = {GOOD!r}", "1 / 0")
    (submissions / "printed.ipynb").write_text(json.dumps(printed))
    assert grade_folder(submissions, EXERCISES, RUBRICS, tmp_path / "out", timeout=30) == 0
    results = json.loads((tmp_path / "out/grades.json").read_text(encoding="utf-8"))["results"]
    assert len({one["learner"].casefold() for one in results}) == len(results) == 7
    assert len(list((tmp_path / "out/feedback").iterdir())) == 7
    scores = {one["learner"]: one["score"] for one in results}
    assert scores["printed"] == 6
    page = (tmp_path / "out/feedback/printed.html").read_text(encoding="utf-8")
    assert "Cell 3 ended with ZeroDivisionError: division by zero" in page


def test_a_batch_that_is_stopped_waits_for_nobody(tmp_path, settings):
    endless = tmp_path / "endless.ipynb"
    endless.write_text(json.dumps(notebook("while True: pass")), encoding="utf-8")
    quick = tmp_path / "quick.ipynb"
    quick.write_bytes(b"")
    found = [Submission("a", endless), Submission("b", quick)]
    with Template() as template:
        results = parallel._here(found, settings._replace(timeout=3600), parallel.Workers(2, template))
        assert next(results).learner == "b"
        results.close()


def test_a_mistake_ends_the_processes_that_were_started(tmp_path, monkeypatch, capsys):
    started = []
    monkeypatch.setattr(forks, "Template", lambda: started.append(Template()) or started[0])
    assert main(["grade", str(tmp_path / "nowhere"), "--out", str(tmp_path)]) == 1
    assert "not a folder of submissions" in capsys.readouterr().err
    assert started[0]._process.returncode is not None
