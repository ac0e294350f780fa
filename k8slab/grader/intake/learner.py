"""Processing of one attempt: extracts zips, lists the ignored files, and picks the notebook to grade."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import PurePath
from typing import NamedTuple

from k8slab.course.structure.release import LESSON
from k8slab.grader.intake.entries import Broken, Entry, Unpacking, is_zip, listed
from k8slab.grader.intake.file_names import HIDDEN, is_checkpoint, is_notebook, is_yaml, original, why_no_work
from k8slab.grader.intake.handin import File, LeftOut
from k8slab.grader.submission import MAX_BYTES, MAX_FILES, Unreadable, claimed, read_bytes

_ABOUT_KUBERNETES = re.compile(rb"k8slab|kubectl|apiVersion|Exercise\(")


class Work(NamedTuple):
    """A notebook (or none), the files beside it, and what is left out.

    ``part`` distinguishes learners whose notebooks share a folder. It is empty if the folder belongs to one learner.
    """

    notebook: File | None
    files: tuple[File, ...]
    left_out: tuple[LeftOut, ...]
    part: str = ""


class _Found(NamedTuple):
    file: File
    changed: float


def sort_out(entries: list[tuple[str, Entry]], unpacking: Unpacking, *, several: bool = False) -> list[Work]:
    """Split the files of one attempt into a Work per exercise. Each entry has the learner's file name.

    ``several`` means that the files may be from several learners. In that case a newer file replaces only copies of the
    same file.
    """
    left_out: list[LeftOut] = []
    whole = list(_without_zips(entries, unpacking, left_out))
    checkpoints = [(name, entry) for name, entry in whole if is_checkpoint(name) and not why_no_work(_plain(name))]
    useful = [(name, entry) for name, entry in whole if not why_no_work(name)]
    if checkpoints and not any(is_notebook(name) for name, _ in useful):
        # Fall back to a checkpoint, because some learners submit it by mistake for the notebook.
        useful += checkpoints
    kept = {name for name, _ in useful}
    skipped = [LeftOut(name, why_no_work(name)) for name, _ in whole if name not in kept]
    found = list(_within_limits(useful, unpacking, skipped))
    works = _by_exercise(found, left_out + skipped, several)
    has_yaml = any(is_yaml(name) and why_no_work(name) in ("", HIDDEN) for name, _ in whole)
    if has_yaml and not any(work.notebook and _may_be_answer(work.notebook) for work in works):
        return [only_files(whole, unpacking, left_out)]
    return works


def only_files(entries: list[tuple[str, Entry]], unpacking: Unpacking, left_out: list[LeftOut]) -> Work:
    """Return the Work of a repository. It has the hidden files too, because a kustomization may read `.env`."""
    useful = [(name, entry) for name, entry in entries if why_no_work(name) in ("", HIDDEN)]
    left_out = left_out + [LeftOut(name, why) for name, _ in entries if (why := why_no_work(name)) not in ("", HIDDEN)]
    files = tuple(one.file for one in _within_limits(useful, unpacking, left_out))
    return Work(None, files, tuple(left_out))


def _may_be_answer(notebook: File) -> bool:
    """Return False for a notebook that only happens to be in a repository, such as one that trains a model."""
    with suppress(Unreadable):
        data = read_bytes(notebook.path)
        return b'"cells"' not in data or bool(_ABOUT_KUBERNETES.search(data))
    return True


def _plain(name: str) -> str:
    return name.replace(".ipynb_checkpoints/", "").replace("-checkpoint.", ".")


def _without_zips(
    entries: list[tuple[str, Entry]], unpacking: Unpacking, left_out: list[LeftOut]
) -> Iterator[tuple[str, Entry]]:
    """Yield the entries with each zip replaced by its contents, one level deep."""
    for name, entry in entries:
        if not is_zip(name) or why_no_work(name):
            yield name, entry
            continue
        try:
            inside = listed(unpacking.path(entry))
        except Broken as error:
            left_out.append(LeftOut(name, str(error)))
            continue
        folder = name.rpartition("/")[0]
        yield from ((f"{folder}/{one.path}".lstrip("/"), one) for one in inside)


def _within_limits(entries: list[tuple[str, Entry]], unpacking: Unpacking, left_out: list[LeftOut]) -> Iterator[_Found]:
    """Yield the files that fit the limits, preferring notebooks, then YAML files, then shallow paths."""
    room, used = MAX_BYTES, set[str]()
    ordered = sorted(
        entries, key=lambda pair: (not is_notebook(pair[0]), not is_yaml(pair[0]), pair[0].count("/"), pair[0])
    )
    for name, entry in ordered[:MAX_FILES]:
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
    if more := ordered[MAX_FILES:]:
        why = f"{len(more):,} files from here to {more[-1][0]}: more than {MAX_FILES:,} were handed in"
        left_out.append(LeftOut(more[0][0], why))


def _free(name: str, used: set[str]) -> str:
    """Return an unused name, because a zip can contain the same name twice."""
    stem, dot, ending = name.rpartition(".")
    number, free = 1, name
    while free in used:
        number += 1
        free = f"{stem} ({number}){dot}{ending}" if stem else f"{name} ({number})"
    return free


def _by_exercise(found: list[_Found], left_out: list[LeftOut], several: bool) -> list[Work]:
    notebooks = [one for one in found if is_notebook(one.file.name)]
    # A handout includes its lesson, and some learners submit the whole folder.
    notebooks = [one for one in notebooks if PurePath(one.file.name).parent.name != LESSON] or notebooks
    if not notebooks:
        # Browsers may save notebooks as .json or .txt, so check the content.
        texts = [one for one in found if one.file.name.lower().endswith((".json", ".txt"))]
        notebooks = [one for one in texts if claimed(one.file.path)]
    if not notebooks:
        return [Work(None, tuple(one.file for one in found), tuple(left_out))]
    exercises: dict[str, dict[str, list[_Found]]] = {}
    for one in notebooks:
        exercise = claimed(one.file.path) if len(notebooks) > 1 else ""
        first = original(one.file.name)[0] if several or not exercise else ""
        exercises.setdefault(exercise, {}).setdefault(first, []).append(one)
    return [
        _work(group, found, left_out, PurePath(name).name.partition(".")[0] if len(groups) > 1 else "")
        for groups in exercises.values()
        for name, group in groups.items()
    ]


def _work(group: list[_Found], found: list[_Found], left_out: list[LeftOut], part: str) -> Work:
    """Return the Work for the newest notebook in a group, listing the others as left out."""
    newest = max(group, key=lambda one: (one.changed, original(one.file.name)[1], one.file.name))
    why = f"answers the same exercise as {newest.file.name}, which is newer"
    older = [LeftOut(one.file.name, why) for one in group if one is not newest]
    dropped = {one.name for one in older}
    beside = [one.file for one in found if one is not newest and one.file.name not in dropped]
    if part:  # The other notebooks belong to other learners.
        beside = [file for file in beside if not is_notebook(file.name)]
    return Work(newest.file, tuple(_with_original_names(beside)), (*left_out, *older), part)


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
