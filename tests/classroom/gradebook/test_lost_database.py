"""A database that is empty or missing is refused, unless the folder has never had one."""

import sqlite3

import pytest

from k8slab.classroom.grader.export.grade_tables import write_all
from k8slab.classroom.grader.record import database
from k8slab.classroom.grader.record.database import FILE, open_gradebook
from k8slab.cli import main
from k8slab.errors import K8sLabError
from tests.classroom.gradebook.classes import NAME, Instructor, result, write_course
from tests.classroom.grader.repository.samples import write

LOSSES = {"damaged": lambda path: path.write_bytes(b""), "missing": lambda path: path.unlink()}


def latest(folder):
    with open_gradebook(folder) as book:
        return book.latest()


@pytest.mark.parametrize("loss", LOSSES)
def test_the_pages_and_commands_refuse_a_lost_database_and_accept_its_backup(tmp_path, monkeypatch, capsys, loss):
    write_course(tmp_path)
    you = Instructor.at(tmp_path)
    you.assign()
    path = you.site.folder / FILE
    backup = path.read_bytes()
    LOSSES[loss](path)
    assert f"is {loss}" in you.send("").body
    with pytest.raises(K8sLabError, match="from a backup"):
        Instructor.at(tmp_path)
    monkeypatch.chdir(write(tmp_path, {"in/a.ipynb": "{}"}))
    write_all([result("a", 10)], you.site.folder)
    write(you.site.folder, {"batch.json": '{"submissions": ["../in"]}'})
    for command in (["return", "grades", "--out", "back"], ["regrade", "grades", "--diff"]):
        assert main(command) and f"is {loss}" in capsys.readouterr().err
    path.write_bytes(backup)
    assert "Week 1" in you.get("assignment", name=NAME)


@pytest.mark.parametrize("trace", [f"uploads/{'a' * 64}", "runs/open.html"])
def test_a_folder_without_the_marker_shows_its_loss_by_other_files(tmp_path, trace):
    with pytest.raises(K8sLabError, match=f"is missing.* move {trace.partition('/')[0]} out"):
        latest(write(tmp_path, {trace: ""}))
    assert not (tmp_path / FILE).exists()


def test_an_empty_file_is_new_only_if_it_is_alone(tmp_path):
    assert latest(write(tmp_path / "new", {FILE: ""})) == 0
    with pytest.raises(K8sLabError, match=r"damaged.*delete the file"):
        latest(write(tmp_path, {FILE: "", "grades.json": "", "uploads/photo.png": ""}))
    (tmp_path / FILE).unlink()
    assert latest(tmp_path) == 0


def test_an_interrupted_creation_leaves_no_file_to_refuse(tmp_path, monkeypatch):
    class Interrupted(sqlite3.Connection):
        def executescript(self, script):
            raise KeyboardInterrupt

    write(tmp_path, {"grades.json": ""})
    connect = sqlite3.connect
    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr(database.sqlite3, "connect", lambda path, **named: connect(path, factory=Interrupted, **named))
        latest(tmp_path)
    assert latest(tmp_path) == 0
