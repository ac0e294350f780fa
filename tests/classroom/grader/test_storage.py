"""Submissions come from a storage that papermill knows, and results go there. No test reaches a real one."""

import io
import json
import zipfile

import papermill.iorw
import pytest
from papermill.exceptions import missing_dependency_generator

from k8slab.classroom.grader.commands.batch import grade_folder
from k8slab.classroom.grader.intake import cloud_storage as storage
from k8slab.errors import K8sLabError
from tests.classroom.grader import clouds
from tests.classroom.grader.submitting import EXERCISES, RUBRICS, notebook

every_cloud = pytest.mark.parametrize("cloud", [clouds.amazon, clouds.google, clouds.azure])
RIGHT = json.dumps(notebook("eviction_seconds = 350"))


def held(folder):
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def zipped(files):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    return data.getvalue()


def grades(address, out, **more):
    assert grade_folder(address, EXERCISES, RUBRICS, out, exercise="self-healing", **more) == 0
    results = json.loads((out / "grades.json").read_bytes())["results"]
    return {one["learner"]: (one["verdict"], one["score"]) for one in results}


@every_cloud
def test_files_come_byte_for_byte_with_their_folders_and_times(cloud, monkeypatch, tmp_path):
    files = {"a/web.yaml": b"a: |\r\n  x\n\n", "b #1/x.ipynb": "{}".encode("utf-16"), "c.zip": b"PK\xff", "d.txt": b""}
    others = {"hw2/e.ipynb": b"{}", "hw/": b"", "hw/a": b"", "hw/f/": b""}
    address = cloud(monkeypatch, {f"hw/{name}": data for name, data in files.items()} | others)
    for number, folder in enumerate(("hw", "hw/")):
        assert held(storage.fetch(address.format(folder), tmp_path / str(number))) == files
    assert (tmp_path / "0/c.zip").stat().st_mtime == clouds.STORED.timestamp()
    assert held(storage.fetch(address.format("hw2/e.ipynb"), tmp_path / "one")) == {"e.ipynb": b"{}"}
    assert len(held(storage.fetch(address.format(""), tmp_path / "all"))) == 5


def test_every_name_gets_a_place_within_the_folder(monkeypatch, tmp_path):
    names = ["../../up.ipynb", "a//b.ipynb", "a/b.ipynb", "ü" * 300 + ".ipynb", "a/./c\0.ipynb"]
    address = clouds.amazon(monkeypatch, {f"hw/{name}": name.encode() for name in names})
    found = held(storage.fetch(address.format("hw"), tmp_path / "deep/down/here"))
    assert sorted(found.values()) == sorted(name.encode() for name in names)
    assert all(name.endswith(".ipynb") for name in found)


@every_cloud
def test_a_class_in_a_bucket_is_graded_and_nothing_of_it_vanishes(cloud, monkeypatch, tmp_path, capsys, warm):
    files = {
        "hw/ada.ipynb": RIGHT.encode("utf-16"),
        "hw/bo.zip": zipped({"exercise.ipynb": RIGHT}),
        "hw/cy/report.pdf": b"%PDF\xff",
        "hw/di.ipynb": json.dumps(notebook("lab = Lab(); lab.run('1s')")).encode(),
    }
    address = cloud(monkeypatch, files)
    found = grades(address.format("hw"), tmp_path, upload=address.format("grades/"))
    assert found == {"ada": ("graded", 1), "bo": ("graded", 1), "cy": ("unreadable", 0), "di": ("graded", 0)}
    sent = {key.removeprefix("grades/"): data for key, data in files.items() if key.startswith("grades/feedback/")}
    assert sent == {name: data for name, data in held(tmp_path).items() if name.startswith("feedback/")}
    assert files["grades/grades.csv"] == (tmp_path / "grades.csv").read_bytes()
    assert clouds.TYPES.pop("grades/class.html") == "text/html; charset=utf-8"
    assert clouds.TYPES.pop("grades/grades.json") == "application/json"
    assert ("grades/batch.json" in files) == (cloud is not clouds.azure)
    told = capsys.readouterr().out
    assert f"files to {storage.without_token(address.format('grades/'))}\n" in told
    assert not any(b"c2VjcmV0" in data for data in (told.encode(), *files.values()))


def test_a_download_and_nbgraders_folder_are_recognised_there_too(monkeypatch, tmp_path, warm):
    files = {
        "hw.zip": zipped({"ada.ipynb": RIGHT, "bo.ipynb": RIGHT}),
        "submitted/cy/self-healing/exercise.ipynb": RIGHT.encode(),
        "submitted/cy/self-healing/timestamp.txt": b"2026-01-31 15:00:00.000000 UTC",
    }
    address = clouds.amazon(monkeypatch, files)
    assert list(grades(address.format("hw.zip"), tmp_path / "zip")) == ["ada", "bo"]
    assert list(grades(address.format("submitted"), tmp_path / "nbgrader")) == ["cy"]
    assert "2026-01-31" in (tmp_path / "nbgrader/handed-in.csv").read_text(encoding="utf-8")


def test_other_storages_take_texts(monkeypatch, tmp_path):
    files = {"hw/j.doe/exercise.ipynb": b"{}", "hw/j.doe/web.yaml": "ä".encode(), "other.ipynb": b"x"}
    address = clouds.texts(monkeypatch, files)
    folder = storage.fetch(address.format("hw"), tmp_path / "in")
    assert held(folder) == {"j.doe/exercise.ipynb": b"{}", "j.doe/web.yaml": "ä".encode()}
    assert held(storage.fetch(address.format("other.ipynb"), tmp_path / "one")) == {"other.ipynb": b"x"}
    (folder / "lab.k8slab").write_bytes(b"\xff")
    told = storage.send(folder, address.format("out"))
    assert told == f"sent 2 files to own://class/out; 1 binary files remain only in {folder}"
    assert files["out/j.doe/web.yaml"] == "ä".encode()


@pytest.mark.parametrize(
    ("address", "told"),
    [
        ("abs://school.blob.core.windows.net/class/hw?" + clouds.TOKEN, "/class/hw: there is no such file or folder$"),
        ("abs://school.blob.core.windows.net/class/hw?sig=wrong", r"failed to authenticate .*/class\?\.\.\.$"),
        ("abs://school/class", "form abs://ACCOUNT.blob.core.windows.net/CONTAINER/FOLDER$"),
        ("ftp://school/class", "papermill does not support this storage"),
    ],
)
def test_a_mistake_is_one_line_without_the_token(address, told, monkeypatch, tmp_path):
    clouds.azure(monkeypatch, {"hw2/ada.ipynb": b"{}"})
    with pytest.raises(K8sLabError, match=told):
        storage.fetch(address, tmp_path)


@pytest.mark.parametrize(
    ("address", "name", "extra"),
    [
        ("s3://class/hw", "S3", "s3"),
        ("gs://class/hw", "GCSFileSystem", "gcs"),
        ("abs://a/b", "AzureBlobStore", "azure"),
    ],
)
def test_a_missing_extra_is_named(address, name, extra, monkeypatch, tmp_path):
    monkeypatch.setattr(papermill.iorw, name, missing_dependency_generator("a library", extra))
    with pytest.raises(K8sLabError, match=rf"{address}: .*pip install papermill\[{extra}\]"):
        storage.fetch(address, tmp_path)
