"""The learner's records: results, review cards, concurrent kernels and damaged files."""

import json
import os
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta, timezone

import pytest

from k8slab.course.records import results as records
from k8slab.course.records.progress import Progress
from k8slab.course.records.results import Card, Records, Result


@pytest.fixture
def root(tmp_path):
    (tmp_path / ".k8slab").mkdir()
    return tmp_path


def test_a_result_keeps_the_first_verdict_and_the_latest_answer(root, monkeypatch):
    Records(root).note_result("pods", "restart", "2")
    assert Records(root).results("pods") == {"restart": Result("2", None, None)}
    Records(root).note_result("pods", "restart", "2", correct=False)
    Records(root).note_result("pods", "restart", "1", correct=True)
    Records(root).note_result("pods", "restart", "1")
    Records(root).note_result("pods-2", "other", "1")
    monkeypatch.setattr(records, "restoring", True)
    Records(root).note_result("pods", "restart", "3", correct=False)
    assert Records(root).results("pods") == {"restart": Result("1", True, False)}


@pytest.mark.parametrize("is_stored", [True, False])
def test_a_card_comes_back_as_it_was_stored(root, is_stored):
    own = Records(root if is_stored else None)
    own.note_card("pods/restart", {"step": 1}, datetime(2030, 1, 1, 8, tzinfo=timezone(timedelta(hours=8))), True)
    assert own.cards() == {"pods/restart": Card({"step": 1}, datetime(2030, 1, 1, tzinfo=UTC), True)}
    assert Records(root).cards() == (own.cards() if is_stored else {})


def test_concurrent_writers_lose_nothing(root):
    def write(lesson):
        for number in range(15):
            Records(root).note_result(lesson, str(number), correct=True)
            Progress(root).note("pods", [f"{lesson}{number}"])

    with ThreadPoolExecutor(3) as pool:
        list(pool.map(write, "abc"))
    assert (len(Records(root).read("result")), len(Progress(root).met("pods"))) == (45, 45)
    names = ["progress.backup.json", "progress.json", "records.backup.json", "records.json"]
    assert sorted(os.listdir(root / ".k8slab")) == names


def test_the_lock_of_a_stopped_kernel_is_removed(root):
    (root / ".k8slab/.progress.json.lock").mkdir()
    os.utime(root / ".k8slab/.progress.json.lock", (0, 0))
    Progress(root).note("pods", ["a"])
    assert sorted(os.listdir(root / ".k8slab")) == ["progress.json", "records.json"]


def test_damaged_files_are_set_aside_and_valid_entries_are_kept(root, capsys):
    file = root / ".k8slab/progress.json"
    damaged = {"damaged": b'{"pods": ["a", ', "damaged2": b"\xff\x00", "damaged3": b'{"pods": 3, "quota": ["b"]}'}
    for label, data in damaged.items():
        file.write_bytes(data)
        Progress(root).note("pods", ["c"])
        assert f"renamed to progress.{label}.json" in capsys.readouterr().err
    assert {label: file.with_suffix(f".{label}.json").read_bytes() for label in damaged} == damaged
    assert json.loads(file.read_bytes()) == {"$format": 1, "pods": ["c"], "quota": ["b"]}


def test_a_damaged_file_is_restored_from_its_backup_and_keeps_its_valid_entries(root, capsys):
    for name in ("pods", "quota", "jobs"):
        Progress(root).note(name, ["a"])
    (root / ".k8slab/progress.json").write_text('{"pods": 3, "quota": ["a", "b"]}')
    assert [Progress(root).met(name) for name in ("pods", "quota")] == [{"a"}, {"a", "b"}]
    assert capsys.readouterr().err.count("restored from its backup") == 1


def test_progress_that_the_learner_deleted_does_not_return(root):
    for name in ("pods", "quota"):
        Progress(root).note(name, ["a"])
    (root / ".k8slab/progress.json").unlink()
    assert Progress(root).begun() == set()
    Progress(root).note("jobs", ["a"])
    (root / ".k8slab/progress.json").write_text("{")
    assert "pods" not in Progress(root).begun()


def test_a_file_gets_a_format_number_that_no_lesson_can_replace(root, capsys):
    file = root / ".k8slab/progress.json"
    file.write_text('{"pods": ["a"]}')
    Progress(root).note("format", ["b"])
    assert json.loads(file.read_bytes()) == {"$format": 1, "pods": ["a"], "format": ["b"]}
    assert json.loads(file.with_name("records.json").read_bytes())["$format"] == 1
    assert (Progress(root).met("format"), capsys.readouterr().err) == ({"b"}, "")


def test_a_file_with_a_newer_format_is_never_changed(root, capsys):
    text = '{"$format": 2, "pods": ["a"], "check/pods": {}, "other": 3}'
    for name in ("progress.json", "records.json"):
        (root / ".k8slab" / name).write_text(text)
    progress = Progress(root)
    progress.note("pods", ["b"])
    assert progress.met("pods") == set()
    assert capsys.readouterr().err.count("Upgrade k8slab") == 2
    assert [file.read_text() for file in (root / ".k8slab").iterdir()] == [text, text]


@pytest.mark.parametrize(("refusals", "is_saved"), [(3, True), (99, False)])
def test_a_refused_write_is_retried_and_then_reported(root, monkeypatch, capsys, refusals, is_saved):
    replace, left = os.replace, iter(range(refusals))

    def busy(source, target):
        if next(left, None) is not None:
            raise PermissionError(13, "Access is denied")
        replace(source, target)

    monkeypatch.setattr(os, "replace", busy)
    Progress(root).note("pods", ["a"])
    assert Progress(root).met("pods") == ({"a"} if is_saved else set())
    assert ("progress.json: Access is denied" in capsys.readouterr().err) != is_saved


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_file_that_an_editor_saved_is_not_damaged(root, encoding):
    (root / ".k8slab/progress.json").write_text('{"pods": ["a"]}\r\n', encoding=encoding)
    assert Progress(root).met("pods") == {"a"}
