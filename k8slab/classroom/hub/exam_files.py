"""The files of exams that have an opening time or an access code.

The learners' course has a placeholder notebook for each such exercise. The service keeps the real files, and a
learner's server writes them into their copy of the course when the service has admitted them.
"""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path

from k8slab.base import storage
from k8slab.base.i18n import ENGLISH, _, using
from k8slab.base.i18n.editions import editions
from k8slab.course.exercises import assessment
from k8slab.course.publishing.handout import release_course
from k8slab.course.structure.links import START
from k8slab.course_files.learner_files import HIDDEN
from k8slab.course_files.syllabus import Entry, read_course
from k8slab.errors import K8sLabError

#: The folder with the real files, within the service's copy of the checks. Its layout is that of a learner's copy.
FOLDER = "exams"
_NOTEBOOK = "exercise.ipynb"
#: The seed in the `own.py` that ``k8slab exercise new`` writes.
_DEFAULT_SEED = "random.randrange(1_000_000)"


@contextmanager
def public_course(source: Path | None, exercises: Sequence[str], private: Path) -> Iterator[Path | None]:
    """Yield a course with placeholders for some exercises, whose files go to ``private``. Raises K8sLabError.

    The caller must release it, because its outline and its start page still name the checks of these exercises.
    """
    if not exercises:
        yield source
        return
    with storage.scratch_folder() as scratch:
        whole = scratch / "course"
        release_course(source, whole)
        for code, root in {ENGLISH: whole, **{code: whole / code for code in editions(whole)}}.items():
            course = read_course(root)
            for entry in (one for one in course.entries if set(course.names(one.name)).intersection(exercises)):
                _keep_private(entry, whole, private)
                with using(code):
                    storage.write(entry.path, _placeholder(entry), sync=False)
        _require_secret_seeds(private)
        yield whole


def _require_secret_seeds(private: Path) -> None:
    """Raise K8sLabError for an exam whose seeds a learner can compute from its name, without its files."""
    for path in sorted(private.glob("exercises/*/own.py")):
        if f"{_DEFAULT_SEED},".encode() in path.read_bytes():
            raise K8sLabError(
                f"learners could generate their tasks for {path.parent.name} before it opens. In its own.py, replace "
                f"`{_DEFAULT_SEED}` with `({_DEFAULT_SEED} + NUMBER) % 1_000_000`, with a secret number of six digits"
            )


def _keep_private(entry: Entry, root: Path, private: Path) -> None:
    """Move an exercise's files to the same paths below another folder."""
    if _is_placeholder(entry.path):
        raise K8sLabError(f"this course has only a placeholder for {entry.name}: give your course folder to --course")
    for path in _files_in(entry.support):
        target = private / path.relative_to(root)
        target.parent.mkdir(parents=True, exist_ok=True)
        storage.write(target, path.read_bytes(), private=True, sync=False)
    shutil.rmtree(entry.support)
    entry.support.mkdir()


def _files_in(folder: Path) -> list[Path]:
    return sorted(path for path in folder.rglob("*") if path.is_file() and HIDDEN.isdisjoint(path.parts))


def _placeholder(entry: Entry) -> bytes:
    text = _("You do not have this exam yet. Open it under **Your class** on [your home page]({link}).")
    source = f"# {entry.title}\n\n{text.format(link=f'../../{START}')}"
    cells = [{"cell_type": "markdown", "id": "placeholder", "metadata": {}, "source": source}]
    kernel = {"display_name": "K8s Lab", "language": "python", "name": "k8slab"}
    metadata = {"kernelspec": kernel, "k8slab": {"placeholder": True, "title": entry.title, "minutes": entry.minutes}}
    return json.dumps({"cells": cells, "metadata": metadata, "nbformat": 4, "nbformat_minor": 5}).encode()


def _is_placeholder(path: Path) -> bool:
    with suppress(OSError, ValueError, KeyError, TypeError):
        return json.loads(path.read_bytes())["metadata"]["k8slab"]["placeholder"] is True
    return False


def read_files(private: Path, exercise: str) -> dict[str, bytes]:
    """Return an exercise's files in all languages, by their paths in a learner's copy of the course."""
    folders = [private / "exercises" / exercise, *private.glob(f"*/exercises/{exercise}")]
    return {path.relative_to(private).as_posix(): path.read_bytes() for one in folders for path in _files_in(one)}


def install(files: Mapping[str, bytes], root: Path) -> None:
    """Write an exam into a learner's copy of the course. It replaces none of their work. Raises OSError."""
    # The notebooks come last, so that none opens without its checks after an error.
    for name in sorted(files, key=lambda name: name.endswith(_NOTEBOOK)):
        path = root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        if _is_placeholder(path):
            # A learner can have added cells to the placeholder.
            if any(cell["cell_type"] == "code" and cell["source"] for cell in json.loads(path.read_bytes())["cells"]):
                storage.rename(path, storage.free_name(path, "notes"))
            storage.write(path, files[name])
        elif not path.exists() or path.name == assessment.FILE:
            storage.write(path, files[name])
