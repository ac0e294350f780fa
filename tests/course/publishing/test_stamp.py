"""`k8slab lab` generates a course only if something has changed, and leaves the same copy as a full update."""

import errno
import os
import shutil

import pytest

from k8slab.base import i18n, storage
from k8slab.course.publishing import stamp
from k8slab.course.publishing.folder import prepare
from k8slab.course.publishing.handout import release_course
from k8slab.course.records.progress import Progress
from tests.base.storage.kinds.course import notebook, visible_files, write_source

CHECKS = """
from k8slab.course import check

@check("It works", points=3)
def it_works(lab):
    pass
"""
CATALOGUE = 'msgid ""\nmsgstr "Content-Type: text/plain; charset=UTF-8\\n"\n\nmsgid "Small"\nmsgstr "小"\n'
LESSON, SUPPORT = "lessons/01-one.ipynb", "lessons/support/one/checks.py"


class Learner:
    """A learner's copy of a small course with a translation, after the first start."""

    def __init__(self, folder):
        self.source, self.copy = write_source(folder, "version 1"), folder / "mine"
        (self.source / "start.ipynb").unlink()
        (self.source / SUPPORT).parent.mkdir(parents=True)
        (self.source / SUPPORT).write_text(CHECKS)
        (self.source / "zh.po").write_text(CATALOGUE, encoding="utf-8")
        assert self.start() == "First"

    def start(self):
        """Return the first word of what a start prints; nothing if it does not generate the course."""
        said = []
        stamp.prepare_if_changed(self.copy, self.source, said.append)
        return " ".join(said).partition(" ")[0]

    def start_as_a_full_update_would(self):
        shutil.copytree(self.copy, twin := self.copy.with_name("twin"))
        prepare(twin, self.source)
        said = self.start()
        found, expected = (visible_files(one) | {".k8slab/stamp": b""} for one in (self.copy, twin))
        assert found == expected
        return said


@pytest.fixture
def learner(tmp_path, monkeypatch):
    # With a small folder in the package's place, a test can change k8slab's files.
    (package := tmp_path / "package").mkdir()
    monkeypatch.setattr(stamp, "PACKAGE", package)
    with i18n.using("en"):
        yield Learner(tmp_path)


def test_a_start_after_a_session_only_refreshes_progress_and_links(learner, monkeypatch):
    monkeypatch.setattr(stamp, "prepare", None)
    Progress(learner.copy).note("one", ["it_works"])
    (learner.copy / LESSON).write_text(notebook("my answer", minutes=10))
    (learner.copy / "notes.ipynb").write_text(notebook("[Two](lessons/07-two.ipynb)"))
    assert learner.start_as_a_full_update_would() == ""
    assert "You have 3 of 3 points" in (learner.copy / "start.ipynb").read_text(encoding="utf-8")
    assert "✓ 1. Title" in (learner.copy / "zh/start.ipynb").read_text(encoding="utf-8")
    assert "lessons/02-two.ipynb" in (learner.copy / "notes.ipynb").read_text()
    assert learner.start() == ""


@pytest.mark.thorough(keep_every=4)
@pytest.mark.parametrize(
    ("name", "text"),
    [
        (f"mine/{LESSON}", None),
        (f"mine/zh/{SUPPORT}", None),
        ("mine/zh/start.ipynb", None),
        ("mine/review.ipynb", ""),
        (f"mine/{SUPPORT}", CHECKS.replace("3", "4")),
        (f"mine/{LESSON}", notebook("version 1", minutes=99)),
        ("mine/lessons/01-one.new.ipynb", notebook("version 2")),
        ("mine/.k8slab/stamp", None),
        ("mine/.k8slab/stamp", "\0damaged"),
        ("mine/.k8slab/outline.json", "{}"),
        ("mine/.k8slab/released.json", "7"),
        ("mine/.k8slab/course.yaml", "["),
        ("source/lessons/one.ipynb", notebook("version 2")),
        ("source/lessons/support/one/new.txt", "new"),
        ("source/course.yaml", "title: Small\nlessons: [two, one]\n"),
        ("source/zh.po", CATALOGUE.replace("小", "大")),
        ("package/release.py", "# changed"),
    ],
    ids=lambda value: "deleted" if value is None else "written" if "/" not in value[:8] else value,
)
def test_a_changed_or_deleted_file_causes_one_update(learner, tmp_path, name, text):
    if text is None:
        (tmp_path / name).unlink()
    else:
        (tmp_path / name).write_text(text, encoding="utf-8")
    assert learner.start_as_a_full_update_would() == "Updating"
    assert learner.start() == ""


def test_another_language_or_course_causes_an_update(learner, monkeypatch, tmp_path):
    learner.source = write_source(tmp_path / "other", "version 1")
    assert learner.start() == "Updating"
    with i18n.using("zh"):
        assert learner.start()


@pytest.mark.skipif(os.name == "nt", reason="Windows has no time of a file's last change of status")
def test_a_source_with_the_same_size_and_modification_time_causes_an_update(learner):
    before = (path := learner.source / "lessons/one.ipynb").stat()
    path.write_text(path.read_text().replace("version 1", "version 2"))
    os.utime(path, ns=(before.st_atime_ns, before.st_mtime_ns))
    learner.start()
    assert "version 2" in (learner.copy / LESSON).read_text()


def test_a_changed_bundled_lesson_causes_an_update(learner, monkeypatch, tmp_path):
    monkeypatch.setattr(stamp, "content", lambda: tmp_path)
    learner.start()
    (tmp_path / "notebooks").mkdir()
    (tmp_path / "notebooks/pods.ipynb").write_text(notebook("edited in a checkout"))
    assert learner.start() == "Updating"


def test_an_edition_that_a_full_disk_left_outdated_is_updated_later(learner, monkeypatch):
    def full():
        raise OSError(errno.ENOSPC, "No space left on device")

    write_source(learner.source.parent, "version 2")
    said = []
    with monkeypatch.context() as patch:
        patch.setattr(storage, "scratch_folder", full)
        stamp.prepare_if_changed(learner.copy, learner.source, said.append)
    assert said[-1].startswith("The disk is full")
    learner.start()
    assert "version 2" in (learner.copy / "zh" / LESSON).read_text(encoding="utf-8")


def test_a_release_replaces_a_copy_that_has_only_gained_a_stamp(learner):
    release_course(learner.source, learner.copy)
    assert not (learner.copy / ".k8slab/stamp").exists()
