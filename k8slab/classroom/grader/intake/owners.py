"""The second step of the intake: name the owner of each file of a download, from its path and the system's metadata."""

from __future__ import annotations

from collections import defaultdict
from typing import NamedTuple

from k8slab.base import textfile
from k8slab.classroom.grader.intake.downloads import Download, top_of
from k8slab.classroom.grader.intake.entries import Broken, Entry, Unpacking
from k8slab.classroom.grader.intake.file_names import is_notebook, is_yaml, why_no_work
from k8slab.classroom.grader.intake.handin import LeftOut, NotNeeded
from k8slab.classroom.grader.intake.systems import BY_HAND, SYSTEMS, About, Claim, Person, System, folders_above
from k8slab.classroom.grader.model.plaintext import clean

#: Maximum size of a learning system's metadata file, in bytes. These are short text files.
MAX_NOTE_BYTES = 4 * 2**20


class Attempt(NamedTuple):
    """An attempt: the data in its paths, its files under the learner's names, and the people in its metadata."""

    claim: Claim
    entries: list[tuple[str, Entry]]
    people: list[Person]


class Owner(NamedTuple):
    """A learner's attempts at one assignment, oldest first. ``folders`` are those above the system's own names."""

    system: System
    folders: tuple[str, ...]
    attempts: list[Attempt]


class Owners(NamedTuple):
    """The owners of a download's files, and the files that have none."""

    named: list[Owner]
    left_out: list[LeftOut]


def name_owners(download: Download, unpacking: Unpacking) -> Owners:
    """Group the files of a download by learner, assignment and attempt."""
    if download.owner:
        files = [(entry.path, entry) for entry in download.entries]
        return Owners([Owner(BY_HAND, (), [Attempt(Claim(download.owner, ""), files, [])])], [])
    notes = _notes(download)
    people = _people(notes, unpacking)
    left_out: list[LeftOut] = [NotNeeded(entry.path, f"metadata from {system.name}") for entry, system in notes.items()]
    owners: dict[tuple[System, tuple[str, ...], str, str, str], dict[str, Attempt]] = defaultdict(dict)
    for entry in download.entries:
        system, folders, claim = _claim(entry.path, download)
        if claim is None:
            left_out += [] if entry in notes else [LeftOut(entry.path, _why_unowned(entry.path))]
            continue
        attempts = owners[system, folders, claim.id, claim.key, claim.task]
        attempt = attempts.get(claim.attempt) or Attempt(claim, [], people.get((system, claim.about), []))
        attempts[claim.attempt] = attempt._replace(claim=claim) if claim.late else attempt
        if entry not in notes:
            attempt.entries.append((claim.file, entry))
    named = []
    for (system, folders, *_), attempts in owners.items():
        entries = [entry for attempt in attempts.values() for _, entry in attempt.entries]
        if entries and all(entry.path.startswith("__MACOSX/") for entry in entries):
            left_out += [LeftOut(entry.path, why_no_work(entry.path)) for entry in entries]
        else:
            named.append(Owner(system, folders, [attempts[key] for key in sorted(attempts)]))
    return Owners(named, left_out)


def _claim(path: str, download: Download) -> tuple[System, tuple[str, ...], Claim | None]:
    """Return the owner of a file. macOS metadata in `__MACOSX/a/._b.ipynb` has the owner of `a/b.ipynb`."""
    is_macos = path.startswith("__MACOSX/")
    if is_macos:
        folder, slash, name = path.removeprefix("__MACOSX/").rpartition("/")
        path = folder + slash + name.removeprefix("._")
    system = download.systems.get(top_of(path), BY_HAND)
    claim = system.claim(path)
    if claim is None and system not in SYSTEMS and is_notebook(path):
        system, claim = BY_HAND, BY_HAND.claim(path)
    if claim and is_macos:
        claim = claim._replace(file=f"__MACOSX/{claim.file}")
    return system, folders_above(path, system) if claim and system in SYSTEMS else (), claim


def _why_unowned(path: str) -> str:
    is_work = is_yaml(path) or is_notebook(path)
    return why_no_work(path) or "belongs to no learner" + "; to grade it, put it into a learner's folder" * is_work


def _notes(download: Download) -> dict[Entry, System]:
    """Return the metadata files, each with the system that has written it."""
    systems = ((entry, download.systems.get(top_of(entry.path))) for entry in download.entries)
    return {entry: system for entry, system in systems if system and system.is_note(entry.path)}


def _people(notes: dict[Entry, System], unpacking: Unpacking) -> dict[tuple[System, About], list[Person]]:
    texts: dict[System, dict[str, str]] = defaultdict(dict)
    for entry, system in notes.items():
        try:
            if entry.size <= MAX_NOTE_BYTES:
                texts[system][entry.path] = clean(textfile.decode(unpacking.path(entry).read_bytes()))
        except (Broken, textfile.EncodingError):
            continue  # An unreadable metadata file is skipped, and the submission is still graded.
    return {(system, about): some for system in texts for about, some in system.people(texts[system]).items()}
