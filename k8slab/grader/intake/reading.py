"""The third step of the intake: read one hand-in. This unpacks it, and chooses between its notebooks and its files.

YAML is parsed only later, in the jail (``repository/``).
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from pathlib import PurePath
from typing import Any, NamedTuple

from k8slab.course.structure.release import LESSON, read_exercise, release_notebook
from k8slab.errors import K8sLabError
from k8slab.grader.checks.rubric import Rubric, takes_files
from k8slab.grader.intake.archives import is_archive
from k8slab.grader.intake.entries import Broken, Entry, Unpacking, is_zip
from k8slab.grader.intake.file_names import (
    HIDDEN,
    SETTINGS_FILE,
    is_notebook,
    is_yaml,
    original,
    why_no_work,
)
from k8slab.grader.intake.handin import OF_ANOTHER, File, LeftOut
from k8slab.grader.intake.repositories import ROOT_FILES
from k8slab.grader.repository.report import may_be_manifest
from k8slab.grader.repository.settings_file import named_exercise
from k8slab.grader.submission import MAX_BYTES, MAX_FILES, Unreadable, claimed, read, read_bytes

#: The maximum number of YAML files in a repository. One for a whole term may have copies of large charts.
MAX_YAML_FILES = 10_000
#: The maximum number of archives around a hand-in, such as a `.tar.gz` in a zip.
MAX_WRAPPERS = 2

#: The files of a hand-in, each under the name that the learner gave it.
Named = list[tuple[str, Entry]]


class Expected(NamedTuple):
    """The exercises that can be graded, and the one that was assigned, if that is known."""

    rubrics: Mapping[str, Rubric] = {}
    exercise: str = ""


class Work(NamedTuple):
    """A notebook (or none), the files beside it, what is left out, and the exercise that these name.

    ``part`` distinguishes learners whose notebooks share a folder. It is empty if the folder belongs to one learner.
    """

    notebook: File | None
    files: tuple[File, ...]
    left_out: tuple[LeftOut, ...]
    part: str = ""
    exercise: str = ""


class _Found(NamedTuple):
    file: File
    changed: float


def read_hand_in(entries: Named, unpacking: Unpacking, expected: Expected, *, several: bool = False) -> list[Work]:
    """Split the files of one attempt into a Work for each exercise. Every command reads hand-ins with this function.

    ``several`` means that the files may be from several learners. In that case a newer file replaces only copies of the
    same file.
    """
    with unpacking.limits():
        left_out: list[LeftOut] = []
        entries = _unpacked(entries, unpacking, left_out)
        has_notebook = any(is_notebook(name) and not why_no_work(name) for name, _ in entries)
        useful = []
        for name, entry in entries:
            # Some learners submit a checkpoint by mistake for the notebook, and a kustomization may read `.env`.
            why = why_no_work(name if has_notebook or not is_notebook(name) else _plain(name))
            if why in ("", HIDDEN):
                useful.append((name, entry))
            else:
                left_out.append(LeftOut(name, why))
        found = list(_within_limits(useful, unpacking, left_out))
    files = tuple(one.file for one in found)
    visible = [one for one in found if not why_no_work(_plain(one.file.name))]
    hidden = [LeftOut(file.name, HIDDEN) for file in files if why_no_work(_plain(file.name))]
    works = _by_exercise(visible, left_out + hidden, expected.exercise, several)
    exercise = expected.exercise or named_exercise(files)
    if works and (not _has_manifests(files) or any(_is_answer(work, expected, exercise) for work in works)):
        return works
    return [Work(None, files, tuple(left_out), exercise=exercise or (works[0].exercise if works else ""))]


def _has_manifests(files: tuple[File, ...]) -> bool:
    for file in files:
        with suppress(Unreadable):
            # Without its zero bytes, UTF-16 has the same keys as any other encoding.
            start = read_bytes(file.path, 2**16).replace(b"\0", b"") if is_yaml(file.name) else b""
            if may_be_manifest(file.name, start.decode("latin-1")):
                return True
    return False


def _is_answer(work: Work, expected: Expected, exercise_of_files: str) -> bool:
    """Return whether a notebook is graded instead of the manifests beside it."""
    assert work.notebook is not None
    rubric = expected.rubrics.get(expected.exercise or work.exercise or exercise_of_files)
    if rubric is None:
        return bool(work.exercise)
    if not takes_files(rubric):
        return True
    try:
        written = _code(read(work.notebook.path)[0])
    except Unreadable:
        return False
    if not work.exercise:
        return any(re.search(rf"(?m)^{rubric.answers[0]} *=", source) for source in written)
    with suppress(K8sLabError):
        if rubric.public:
            written -= _code(release_notebook(read_exercise(rubric.public)))
    return work.exercise == rubric.exercise and bool(written)


def _code(notebook: Mapping[str, Any]) -> set[str]:
    return {"".join(cell["source"]).strip() for cell in notebook["cells"] if cell["cell_type"] == "code"} - {""}


def _plain(name: str) -> str:
    return name.replace(".ipynb_checkpoints/", "").replace("-checkpoint.", ".")


def _unpacked(entries: Named, unpacking: Unpacking, left_out: list[LeftOut]) -> Named:
    """Return the entries with archives replaced by their contents.

    A tar beside the work is data or a packed chart, and a zip in a repository is usually an old copy, so both stay.
    """
    for _ in range(MAX_WRAPPERS):
        if not any((is_yaml(name) or is_notebook(name)) and not why_no_work(name) for name, _ in entries):
            entries = list(_replaced(entries, is_archive, unpacking, left_out))
    names = [name.rpartition("/")[2] for name, _ in entries]
    if not ROOT_FILES.isdisjoint(names) and any(is_yaml(name) and not why_no_work(name) for name, _ in entries):
        return entries
    return list(_replaced(entries, is_zip, unpacking, left_out))


def _replaced(
    entries: Named, is_packed: Callable[[str], bool], unpacking: Unpacking, left_out: list[LeftOut]
) -> Iterator[tuple[str, Entry]]:
    for name, entry in entries:
        if not is_packed(name) or why_no_work(name):
            yield name, entry
            continue
        try:
            inside = unpacking.listed(unpacking.path(entry))
        except Broken as error:
            left_out.append(LeftOut(name, str(error)))
            continue
        if not inside:
            left_out.append(LeftOut(name, "it is empty: pack your files again"))
        folder = name.rpartition("/")[0]
        yield from ((f"{folder}/{one.path}".lstrip("/"), one) for one in inside)


def _within_limits(entries: Named, unpacking: Unpacking, left_out: list[LeftOut]) -> Iterator[_Found]:
    """Yield the files that fit the limits, preferring notebooks, then YAML files, then shallow paths."""
    room, used = MAX_BYTES, set[str]()
    ordered = sorted(entries, key=lambda pair: _priority(pair[0], pair[1].size))
    most = MAX_FILES + min(sum(is_yaml(name) for name, _ in entries), MAX_YAML_FILES)
    for name, entry in ordered[:most]:
        if entry.size > room:
            left_out.append(LeftOut(name, f"more than {MAX_BYTES >> 20} MiB were handed in"))
            continue
        try:
            path = unpacking.path(entry)
        except Broken as error:
            left_out.append(LeftOut(name, str(error)))
            continue
        room -= entry.size
        name = _free(name, used)
        used.add(name)
        yield _Found(File(name, path), entry.changed)
    if more := ordered[most:]:
        why = f"{len(more):,} files from here to {more[-1][0]}: more than {MAX_FILES:,} were handed in"
        left_out.append(LeftOut(more[0][0], why))


def _priority(name: str, size: int) -> tuple[object, ...]:
    is_configuration = is_yaml(name) or name.endswith((".tpl", SETTINGS_FILE))
    return not is_notebook(name), not is_configuration, why_no_work(name) == HIDDEN, size > 2**16, name.count("/"), name


def _free(name: str, used: set[str]) -> str:
    """Return an unused name, because a zip can contain the same name twice."""
    stem, dot, ending = name.rpartition(".")
    number, free = 1, name
    while free in used:
        number += 1
        free = f"{stem} ({number}){dot}{ending}" if stem else f"{name} ({number})"
    return free


def _by_exercise(found: list[_Found], left_out: list[LeftOut], assigned: str, several: bool) -> list[Work]:
    """Return a Work for each notebook that is graded. Scratch notebooks count only if there is no other."""
    notebooks = [one for one in found if is_notebook(one.file.name)]
    # A handout includes its lesson, and some learners submit the whole folder.
    notebooks = [one for one in notebooks if PurePath(one.file.name).parent.name != LESSON] or notebooks
    if not notebooks:
        # Browsers may save notebooks as .json or .txt, so check the content.
        texts = [one for one in found if one.file.name.lower().endswith((".json", ".txt"))]
        notebooks = [one for one in texts if claimed(one.file.path)]
    exercises: dict[str, dict[str, list[_Found]]] = {}
    for one in notebooks:
        exercise = claimed(one.file.path)
        first = original(one.file.name)[0] if several else ""
        exercises.setdefault(exercise, {}).setdefault(first, []).append(one)
    graded = [assigned] if assigned and assigned in exercises else list(filter(None, exercises)) or list(exercises)
    works = []
    for exercise in graded:
        for name, group in exercises[exercise].items():
            part = PurePath(name).name.partition(".")[0] if len(exercises[exercise]) > 1 else ""
            works.append(_work(group, found, left_out, part, exercise))
    return works


def _work(group: list[_Found], found: list[_Found], left_out: list[LeftOut], part: str, exercise: str) -> Work:
    """Return the Work for the newest notebook in a group, listing the others as left out."""
    newest = max(group, key=lambda one: (one.changed, original(one.file.name)[1], one.file.name))
    why = f"answers the same exercise as {newest.file.name}, which is newer"
    older = [LeftOut(one.file.name, why) for one in group if one is not newest]
    dropped = {one.name for one in older}
    beside = [one.file for one in found if one is not newest and one.file.name not in dropped]
    if part:
        older += [LeftOut(file.name, OF_ANOTHER) for file in beside if is_notebook(file.name)]
        beside = [file for file in beside if not is_notebook(file.name)]
    return Work(newest.file, tuple(_with_original_names(beside)), (*left_out, *older), part, exercise)


def _with_original_names(files: list[File]) -> Iterator[File]:
    """Yield the files, and each numbered copy again under the original name that the notebook opens."""
    names = {file.name for file in files}
    for file in files:
        yield file
        folder, slash, name = file.name.rpartition("/")
        first = folder + slash + original(name)[0]
        if first not in names:
            names.add(first)
            yield File(first, file.path)
