"""The first step of the intake: find the downloads in the folders and archives that the instructor names."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from k8slab.classroom.grader.intake import archives
from k8slab.classroom.grader.intake.entries import Broken, Entry, Unpacking
from k8slab.classroom.grader.intake.file_names import is_notebook, is_yaml, why_no_work
from k8slab.classroom.grader.intake.repositories import is_one_repository
from k8slab.classroom.grader.intake.systems import BY_HAND, System, canvas, recognised
from k8slab.classroom.grader.intake.wrapper_folder import find_wrapper, without_wrapper
from k8slab.classroom.grader.model.submission import Unreadable, read_bytes
from k8slab.errors import K8sLabError

#: The number of paths that tell a learning system's archive from a learner's, which may have any number of files.
SAMPLE = 500


class Download(NamedTuple):
    """A folder or archive, and the system that has named each file or folder at its top.

    If all of it is one learner's hand-in, ``owner`` is that learner's ID. ``wrapper`` is the folder around all
    hand-ins, which the entries' paths leave out.
    """

    name: str
    entries: list[Entry]
    systems: dict[str, System]
    owner: str = ""
    wrapper: str = ""


def find_downloads(
    path: Path,
    custom: System | None,
    unpacking: Unpacking,
    exercises: Collection[str] = (),
    learners: Collection[str] = (),
) -> Iterator[Download]:
    """Yield the learning systems' archives in a folder or archive, and then the rest of it. Raises K8sLabError."""
    try:
        entries = unpacking.listed(path)
    except Broken as error:
        raise K8sLabError(f"{path} holds no submissions: {error}") from None
    name = archives.stem(path.absolute().name)
    if path.is_file():
        entries = _without_top(entries, name)
    elif path.name == "submitted":
        # Only the folder name `submitted` distinguishes nbgrader's layout from other folders.
        entries = [entry._replace(path=f"submitted/{entry.path}") for entry in entries]
    systems = _systems(entries, custom)
    if not systems and is_one_repository(entries, name, unpacking, is_learner=name in learners):
        yield Download(path.name, entries, {}, (path.stem if is_yaml(name) else name).lstrip(".") or "learner")
        return
    rest = []
    for entry in entries:
        if top_of(entry.path) not in systems and _is_download(entry, unpacking):
            inside = unpacking.listed(unpacking.path(entry))
            yield Download(entry.name, inside, _systems(inside))
        else:
            rest.append(entry)
    if systems:
        yield Download(path.name, rest, systems)
    elif wrapper := find_wrapper(rest, {name, *exercises}, unpacking):
        inside = without_wrapper(rest, wrapper)
        yield Download(path.name, inside, _systems(inside), wrapper=wrapper)
    else:
        yield Download(path.name, rest, {}, _owner_of_only_notebook(rest, unpacking))


def top_of(path: str) -> str:
    """Return the first component of a path."""
    return path.partition("/")[0]


def _systems(entries: list[Entry], custom: System | None = None) -> dict[str, System]:
    tops: dict[str, list[str]] = {}
    for entry in entries:
        tops.setdefault(top_of(entry.path), []).append(entry.path)
    found = {top: system for top, paths in tops.items() if (system := custom or recognised(paths))}
    from_canvas = [top for top, system in found.items() if system is canvas.SYSTEM]
    if canvas.is_false_match(from_canvas):
        found = {top: system for top, system in found.items() if not (system is canvas.SYSTEM and system.claim(top))}
    for system in dict.fromkeys(found.values()):
        found |= {top: system for top, paths in tops.items() if all(map(system.is_note, paths))}
    return found


def _is_download(entry: Entry, unpacking: Unpacking) -> bool:
    """Return whether a file is a learning system's archive. A damaged one is reported as a learner's file."""
    if archives.is_archive(entry.path) and not why_no_work(entry.path):
        with suppress(Broken), unpacking.limits():
            inside = unpacking.listed(unpacking.path(entry))
            return bool(recognised([f"archive/{one.path}" for one in inside[:: len(inside) // SAMPLE + 1]]))
    return False


def _without_top(entries: list[Entry], stem: str) -> list[Entry]:
    """Strip an archive's top-level folder if it has the archive's name, because it is not a learner's folder."""
    top = f"{stem}/"
    if all(entry.path.startswith((top, "__MACOSX/", "._")) for entry in entries):
        return [entry._replace(path=entry.path.removeprefix(top)) for entry in entries]
    return entries


def _owner_of_only_notebook(entries: list[Entry], unpacking: Unpacking) -> str:
    """Return the ID in a notebook's name if a folder has only that notebook and its files, or else ""."""
    claims = {entry: claim for entry in entries if not why_no_work(entry.path) and (claim := BY_HAND.claim(entry.path))}
    work = [entry for entry in claims if "/" in entry.path or not is_yaml(entry.path)]
    if len(work) != 1 or "/" in work[0].path or not is_notebook(work[0].path):
        return ""
    with suppress(Broken, Unreadable), unpacking.limits():
        notebook = read_bytes(unpacking.path(work[0]))
        if all(one is work[0] or one.path.encode() in notebook for one in claims):
            return claims[work[0]].id
    return ""
