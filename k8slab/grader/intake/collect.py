"""Collection of hand-ins from downloads: detects the system, each file's owner, and the attempt to grade."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from k8slab import textfile
from k8slab.errors import K8sLabError
from k8slab.grader.intake import repositories
from k8slab.grader.intake.attempts import hand_ins
from k8slab.grader.intake.entries import Broken, Entry, Unpacking, is_zip, listed
from k8slab.grader.intake.file_names import is_notebook, why_no_work
from k8slab.grader.intake.handin import File, HandIn, HandIns, LeftOut
from k8slab.grader.intake.systems import BY_HAND, SYSTEMS, About, Claim, System, named, recognised
from k8slab.grader.reports.plaintext import clean

#: Maximum size of a learning system's metadata file, in bytes. These are short text files.
MAX_NOTE_BYTES = 4 * 2**20


class _Download(NamedTuple):
    """A downloaded folder or zip, and the system that wrote it (None if the files were named manually)."""

    name: str
    entries: list[Entry]
    system: System | None


def require(paths: Sequence[Path]) -> None:
    """Raise K8sLabError for the first path that does not exist."""
    for path in paths:
        if not path.exists():
            raise K8sLabError(f"{path} is not a folder of submissions or a download: there is no such file")


def collect(
    paths: Sequence[Path],
    into: Path,
    *,
    names: str = "",
    every_attempt: bool = False,
    files_replace: Callable[[File], bool] = lambda _: False,
) -> HandIns:
    """Return all hand-ins in the given folders and zips, from any learning system or named manually.

    Only the needed files of a zip are extracted, to ``into``. ``names`` is a regular expression for custom file names
    (see ``systems.named``). Only the newest attempt is used, unless ``every_attempt`` is true. ``files_replace`` tells
    whether a later attempt with only YAML files replaces a notebook. Raises K8sLabError if a path does not exist or
    nothing is found.
    """
    require(paths)
    custom = named(names) if names else None
    found: list[HandIn] = []
    left_out: list[LeftOut] = []
    with Unpacking(into) as unpacking:
        downloads = (download for path in paths for download in _downloads(path, custom, unpacking))
        for number, download in enumerate(downloads):
            made = _hand_ins(download, unpacking, every_attempt, left_out, files_replace)
            # Two downloads can have the same name: Canvas calls each one submissions.zip.
            found += [one._replace(assignment=f"{number}/{one.assignment}") for one in made]
    if not custom:
        found = [one for one in found if one.system] + repositories.with_logins(
            [one for one in found if not one.system]
        )
    if not found:
        where = ", ".join(map(str, paths))
        raise K8sLabError(f"no notebook in {where}: it should hold NAME.ipynb, a folder per learner, or a download")
    return HandIns(sorted(found, key=lambda one: (one.id.casefold(), one.source, one.attempt)), left_out)


def _downloads(path: Path, custom: System | None, unpacking: Unpacking) -> Iterator[_Download]:
    try:
        entries = listed(path)
    except Broken as error:
        raise K8sLabError(f"{path} holds no submissions: {error}") from None
    if path.is_file():
        entries = _without_top(entries, path.stem)
    elif path.name == "submitted":
        # Only the folder name `submitted` distinguishes nbgrader's layout from other folders.
        entries = [entry._replace(path=f"submitted/{entry.path}") for entry in entries]
    system = custom or _system(entries)
    name = path.stem if path.is_file() else path.absolute().name
    if not system and repositories.is_one_repository(entries, name):
        entries = [entry._replace(path=f"{name.lstrip('.') or 'learner'}/{entry.path}") for entry in entries]
        yield _Download(path.name, entries, None)
        return
    entries = entries if system else repositories.in_folders(entries)
    inner = [] if system else [entry for entry in entries if is_zip(entry.path) and not why_no_work(entry.path)]
    for entry in inner:
        try:
            inside = listed(unpacking.path(entry))
        except Broken:
            continue  # A broken zip is treated as a learner's file and reported as such.
        if inner_system := _system(inside):
            entries.remove(entry)
            yield _Download(entry.name, inside, inner_system)
    if entries:
        yield _Download(path.name, entries, system)


def _system(entries: list[Entry]) -> System | None:
    return recognised([entry.path for entry in entries if not why_no_work(entry.path)])


def _without_top(entries: list[Entry], stem: str) -> list[Entry]:
    """Strip a zip's top-level folder if it has the zip's name, because it is not a learner's folder."""
    top = f"{stem}/"
    if all(entry.path.startswith((top, "__MACOSX/")) for entry in entries):
        return [entry._replace(path=entry.path.removeprefix(top)) for entry in entries]
    return entries


def _hand_ins(
    download: _Download,
    unpacking: Unpacking,
    every_attempt: bool,
    left_out: list[LeftOut],
    files_replace: Callable[[File], bool],
) -> Iterator[HandIn]:
    system = download.system or BY_HAND
    notes = [entry for entry in download.entries if system.is_note(entry.path)]
    sets: dict[About, list[tuple[str, Entry]]] = defaultdict(list)
    claims: dict[About, Claim] = {}
    shared = []
    for entry in download.entries:
        claim = _claim(entry, system)
        if claim:
            before = claims.get(claim.about, claim)
            claims[claim.about] = before._replace(late=claim.late or before.late)
            if not system.is_note(entry.path):
                sets[claim.about].append((claim.file, entry))
                continue
        shared.append(entry)
    if system is BY_HAND and len(sets) == 1 and "/" not in next(iter(sets.values()))[0][1].path:
        # A folder with a single notebook belongs entirely to that notebook's learner.
        next(iter(sets.values())).extend((entry.path, entry) for entry in shared)
        shared = []
    left_out += [LeftOut(entry.path, _why_unowned(entry, system)) for entry in shared]
    people = system.people(_texts(notes, unpacking))
    for attempts in _by_task(claims):
        one_task = [(claim, sets.get(claim.about, []), people.get(claim.about, [])) for claim in attempts]
        for one in hand_ins(one_task, unpacking, every_attempt, system is BY_HAND, files_replace):
            known = system in SYSTEMS
            parts = download.name, *(_above(one.place, system) if known else ()), attempts[0].task
            one = one._replace(source=download.name, assignment="/".join(filter(None, parts)))
            yield one._replace(system=system.name if known else "", key=one.key if known else "")


def _above(path: str, system: System) -> list[str]:
    """Return the folders above the system's own names: several downloads may have been unpacked side by side."""
    parts, claim = path.split("/"), system.claim(path)
    depth = 0
    while claim and system.claim("/".join(parts[depth + 1 :])) == claim:
        depth += 1
    return parts[:depth]


def _claim(entry: Entry, system: System) -> Claim | None:
    """Return the owner of a file. macOS metadata in `__MACOSX/a/._b.ipynb` has the owner of `a/b.ipynb`."""
    if entry.path.startswith("__MACOSX/"):
        folder, slash, name = entry.path.removeprefix("__MACOSX/").rpartition("/")
        about = _claim(entry._replace(path=folder + slash + name.removeprefix("._")), system)
        return about and about._replace(file=f"__MACOSX/{about.file}")
    return system.claim(entry.path) or (BY_HAND.claim(entry.path) if is_notebook(entry.name) else None)


def _why_unowned(entry: Entry, system: System) -> str:
    if system.is_note(entry.path):
        return f"metadata from {system.name}"
    return why_no_work(entry.path) or "belongs to no learner"


def _by_task(claims: dict[About, Claim]) -> list[list[Claim]]:
    """Return the attempts grouped by learner and assignment, oldest first."""
    tasks: dict[tuple[str, str], list[Claim]] = defaultdict(list)
    for about in sorted(claims):
        tasks[about[:2]].append(claims[about])
    return list(tasks.values())


def _texts(notes: list[Entry], unpacking: Unpacking) -> dict[str, str]:
    found = {}
    for entry in notes:
        try:
            if entry.size <= MAX_NOTE_BYTES:
                found[entry.path] = clean(textfile.decode(unpacking.path(entry).read_bytes()))
        except (K8sLabError, OSError):
            continue  # An unreadable metadata file is skipped, and the submission is still graded.
    return found
