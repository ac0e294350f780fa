"""A learner's copy of the course, its records, and a release."""

import io
import json
from contextlib import redirect_stderr
from datetime import UTC, datetime

from k8slab.course.publishing.folder import prepare
from k8slab.course.publishing.handout import release_course
from k8slab.course.records.progress import Progress
from k8slab.course.records.results import Records
from k8slab.errors import K8sLabError
from tests.base.storage import faults
from tests.base.storage.kinds.base import StoredWork

DUE = datetime(2030, 1, 1, tzinfo=UTC)


def notebook(text, **about):
    cells = [{"cell_type": "markdown", "id": "a", "metadata": {}, "source": ["# Title\n", text]}]
    return json.dumps({"cells": cells, "metadata": {"k8slab": about}, "nbformat": 4, "nbformat_minor": 5})


def write_source(folder, text):
    """Write an instructor's course with two lessons, and return its folder."""
    source = folder / "source"
    (source / "lessons").mkdir(parents=True, exist_ok=True)
    (source / "course.yaml").write_text("title: Small\nparts:\n- {title: Part, lessons: [one, two]}\n")
    (source / "lessons/glossary.md").write_text("# Glossary\n")
    (source / "start.ipynb").write_text(notebook("start"))
    for name in ("one", "two"):
        (source / f"lessons/{name}.ipynb").write_text(notebook(text, lesson=name, minutes=10))
    return source


def visible_files(folder):
    """Return the files that k8slab or the user can see in a folder, by path."""
    files = {path.relative_to(folder).as_posix(): path for path in folder.rglob("*") if path.is_file()}
    return {name: path.read_bytes() for name, path in files.items() if "/." not in f"/{name}".replace("/.k8slab/", "/")}


class NewCourseCopy(StoredWork):
    listed_as = "your copy of the course"

    def create(self, folder):
        write_source(folder, "version 1")

    def save(self, folder):
        prepare(folder / "mine", folder / "source")

    def open(self, folder):
        return visible_files(folder / "mine")

    def second_writer(self, folder):
        """Another server creates the copy first, and the learner edits a lesson there."""
        self.create(folder)
        lesson = folder / "mine/lessons/01-one.ipynb"

        def other():
            self.save(folder)
            lesson.write_text(notebook("my answer"))

        assert faults.interleaved(folder, lambda: self.save(folder), other) == faults.SAVED
        assert "my answer" in lesson.read_text()

    def largest_size(self, folder):
        """A course has no limit, so this copies a lesson of 5 MB."""
        write_source(folder, "x" * 5_000_000)
        self.save(folder)
        assert "x" * 5_000_000 in (folder / "mine/lessons/01-one.ipynb").read_text()


class UpdatedCourseCopy(NewCourseCopy):
    def create(self, folder):
        prepare(folder / "mine", write_source(folder, "version 1"))
        (folder / "mine/lessons/01-one.ipynb").write_text(notebook("my answer"))
        (folder / "mine/start.ipynb").write_text(notebook("my notes"))
        write_source(folder, "version 2")

    def is_intact(self, found, earlier, later):
        """An update replaces the files one by one, so each has to be whole in one of its versions."""
        return all(found.get(name) in (earlier.get(name), later.get(name)) for name in found | earlier)

    def second_writer(self, folder):
        """The learner saves the start page in a running JupyterLab while an update writes it."""
        self.create(folder)
        start = folder / "mine/start.ipynb"
        outcome = faults.interleaved(
            folder, lambda: self.save(folder), lambda: start.write_text(notebook("new notes")), after="start.ipynb"
        )
        assert outcome == faults.SAVED
        assert "new notes" in start.read_text()

    def largest_size(self, folder):
        """A course has no limit, so this updates a copy in which the learner has a lesson of 5 MB."""
        self.create(folder)
        (folder / "mine/lessons/02-two.ipynb").write_text(mine := notebook("x" * 5_000_000))
        self.save(folder)
        assert (folder / "mine/lessons/02-two.ipynb").read_text() == mine
        assert "version 2" in (folder / "mine/lessons/02-two.new.ipynb").read_text()


class Release(NewCourseCopy):
    def create(self, folder):
        release_course(write_source(folder, "version 1"), folder / "mine")
        write_source(folder, "version 2")

    def save(self, folder):
        release_course(folder / "source", folder / "mine")

    def is_intact(self, found, earlier, later):
        """Between two renames the folder is absent, and the earlier release has a hidden name."""
        return found in (earlier, later, {})

    def full_disk(self, folder):
        self.is_intact = lambda found, earlier, _later: found == earlier
        super().full_disk(folder)

    def second_writer(self, folder):
        """Somebody puts a file into the earlier release while the next one is being written."""
        self.create(folder)
        notes = folder / "mine/notes.txt"
        assert faults.interleaved(folder, lambda: self.save(folder), lambda: notes.write_text("a")) == faults.REFUSED
        assert notes.read_text() == "a"


class CheckedProgress(StoredWork):
    listed_as, file = "progress", "progress.json"

    def note(self, folder, name):
        Progress(folder).note("pods", [name])

    def open(self, folder):
        return Progress(folder).met("pods")

    def create(self, folder):
        (folder / ".k8slab").mkdir()
        for name in ("first", "second"):
            self.note(folder, name)

    def save(self, folder):
        with redirect_stderr(io.StringIO()) as told:
            self.note(folder, "later")
        if "was not saved" in told.getvalue():
            raise K8sLabError(told.getvalue())

    def second_writer(self, folder):
        self.create(folder)
        expected = self.open(folder) | {"later", "theirs"}
        faults.interleaved(folder, lambda: self.save(folder), lambda: self.note(folder, "theirs"), after=self.file)
        assert self.open(folder) == expected

    def largest_size(self, folder):
        """The file has no limit, so this adds to 1,000 lessons with 100 checks each."""
        self.create(folder)
        table = {f"lesson-{lesson}": [f"check-{number}" for number in range(100)] for lesson in range(1000)}
        (folder / ".k8slab/progress.json").write_text(json.dumps(table))
        self.save(folder)
        assert (len(Progress(folder).begun()), len(Progress(folder).met("lesson-999"))) == (1001, 100)


class ReviewRecords(CheckedProgress):
    listed_as, file = "review records", "records.json"

    def note(self, folder, name):
        Records(folder).note_card(name, {"step": 1}, DUE)

    def open(self, folder):
        return set(Records(folder).cards())

    def largest_size(self, folder):
        """The file has no limit, so this adds to 10,000 cards, many more than the course has."""
        self.create(folder)
        file = folder / ".k8slab/records.json"
        card = json.loads(file.read_bytes())["card/first"]
        file.write_text(json.dumps({f"card/{number}": card for number in range(10_000)}))
        self.save(folder)
        assert self.open(folder) == {"later", *map(str, range(10_000))}


class Backup(CheckedProgress):
    """The faults meet a kernel that is restoring a damaged file from its backup."""

    listed_as = "backups"

    def create(self, folder):
        super().create(folder)
        (folder / ".k8slab/progress.json").write_text('{"pods": ["fir')

    def open(self, folder):
        found = super().open(folder)
        assert "first" in found
        assert (folder / ".k8slab/progress.damaged.json").read_text() == '{"pods": ["fir'
        return found

    def second_writer(self, folder):
        self.create(folder)
        faults.interleaved(folder, lambda: self.save(folder), lambda: self.note(folder, "theirs"), after=self.file)
        assert self.open(folder) == {"first", "later", "theirs"}

    def largest_size(self, folder):
        super().largest_size(folder)
        (folder / ".k8slab/progress.json").write_text("")
        assert len(Progress(folder).begun()) == 1000
