"""Extraction of one hand-in's files: its archives are unpacked, and junk and excess are left out."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from posixpath import dirname, join
from typing import NamedTuple

from k8slab.classroom.grader.intake.archives import is_archive
from k8slab.classroom.grader.intake.entries import Broken, Entry, Unpacking, is_zip
from k8slab.classroom.grader.intake.file_names import HIDDEN, SETTINGS_FILE, is_notebook, is_yaml, why_no_work
from k8slab.classroom.grader.intake.handin import File, LeftOut
from k8slab.classroom.grader.intake.repositories import ROOT_FILES
from k8slab.classroom.grader.model.submission import MAX_BYTES, MAX_FILES

#: The maximum number of YAML files in a repository. One for a whole term may include large charts.
MAX_YAML_FILES = 10_000
#: The maximum number of archives around a hand-in, such as a `.tar.gz` in a zip.
MAX_WRAPPERS = 2

#: The files of a hand-in, each under the name that the learner gave it.
Named = list[tuple[str, Entry]]


class Found(NamedTuple):
    """An extracted file, and the time when the learner last changed it."""

    file: File
    changed: float


def extracted(entries: Named, unpacking: Unpacking) -> tuple[list[Found], list[LeftOut]]:
    """Return the files that may be work and that fit the limits, and the others."""
    has_notebook = any(is_notebook(name) and not why_no_work(name) for name, _ in entries)
    useful, left_out = [], []
    for name, entry in entries:
        # Some learners submit a checkpoint by mistake for the notebook, and a kustomization may read `.env`.
        why = why_no_work(name if has_notebook or not is_notebook(name) else without_checkpoint(name))
        if why in ("", HIDDEN):
            useful.append((name, entry))
        else:
            left_out.append(LeftOut(name, why))
    return list(_within_limits(useful, unpacking, left_out)), left_out


def without_checkpoint(name: str) -> str:
    """Return the name of the notebook that a checkpoint belongs to. Any other name stays."""
    return name.replace(".ipynb_checkpoints/", "").replace("-checkpoint.", ".")


def unpacked(entries: Named, unpacking: Unpacking, left_out: list[LeftOut]) -> Named:
    """Return the entries with archives replaced by their contents.

    A tar beside the work is data or a packed chart, and a zip in a repository is usually an old copy, so both stay.
    """
    for _ in range(MAX_WRAPPERS):
        if not any((is_yaml(name) or is_notebook(name)) and not why_no_work(name) for name, _ in entries):
            entries = with_contents(entries, is_archive, unpacking, left_out)
    names = [name.rpartition("/")[2] for name, _ in entries]
    if not ROOT_FILES.isdisjoint(names) and any(is_yaml(name) and not why_no_work(name) for name, _ in entries):
        return entries
    return with_contents(entries, is_zip, unpacking, left_out)


def with_contents(
    entries: Named, is_packed: Callable[[str], bool], unpacking: Unpacking, left_out: list[LeftOut]
) -> Named:
    """Replace archives by their contents. Files whose names would collide get a folder with their archive's name."""
    kept, contents = [], []
    for name, entry in entries:
        if not is_packed(name) or why_no_work(name):
            kept.append((name, entry))
            continue
        try:
            contents.append((name, inside := unpacking.listed(unpacking.path(entry))))
            left_out += [] if inside else [LeftOut(name, "it is empty: pack your files again")]
        except Broken as error:
            left_out.append(LeftOut(name, str(error)))
    often = Counter(name for name, _ in kept)
    often.update(join(dirname(name), one.path) for name, inside in contents for one in inside)
    # A notebook expects its files beside it.
    is_flat = len(entries) == 1 or any(map(is_notebook, often))
    for name, inside in contents:
        collides = not is_flat and any(often[join(dirname(name), one.path)] > 1 for one in inside)
        is_own_repository = len(entries) > 1 and any(one.path == SETTINGS_FILE for one in inside)
        kept += [(join(name if collides or is_own_repository else dirname(name), one.path), one) for one in inside]
    return kept


def _within_limits(entries: Named, unpacking: Unpacking, left_out: list[LeftOut]) -> Iterator[Found]:
    """Yield the files that fit the limits, preferring notebooks, then YAML files, then shallow paths."""
    room, used = MAX_BYTES, set[str]()
    ordered = sorted(entries, key=lambda pair: (not pair[1].is_skipped, _priority(pair[0], pair[1].size)))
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
        yield Found(File(name, path), entry.changed)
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
