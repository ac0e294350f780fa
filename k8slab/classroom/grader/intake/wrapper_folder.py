"""Detection of a folder that wraps all hand-ins of a download, and so is not a learner's folder."""

from __future__ import annotations

from collections.abc import Collection

from k8slab.classroom.grader.intake.archives import is_archive
from k8slab.classroom.grader.intake.entries import Entry, Unpacking
from k8slab.classroom.grader.intake.file_names import is_notebook, is_work, is_yaml, why_no_work
from k8slab.classroom.grader.intake.reading import Expected, read_hand_in
from k8slab.classroom.grader.intake.repositories import (
    ROOT_FILES,
    differ_beyond_numbers,
    is_assignment_name,
    is_one_repository,
    is_project_name,
    is_repository,
)
from k8slab.classroom.grader.intake.systems import BY_HAND
from k8slab.course.structure.release import LESSON

#: The maximum numbers of nested wrapper folders, and of hand-ins that are read to recognize one.
MAX_DEPTH, MAX_SAMPLES = 3, 10


def find_wrapper(entries: list[Entry], titles: Collection[str], unpacking: Unpacking) -> str:
    """Return the path of the folder that holds a whole class, or "". ``titles`` are names that no learner has."""
    folders: list[str] = []
    while len(folders) < MAX_DEPTH and len(tops := _by_top(entries)) == 1:
        ((name, inside),) = tops.items()
        entries = without_wrapper(inside, name)
        is_file = entries == inside
        if is_file or any(one.path in ROOT_FILES for one in entries) or is_one_repository(entries, name, unpacking):
            break
        folders.append(name)
        # Only the outermost name counts, because a learner may have a folder such as `ada/hw1`.
        if _holds_a_class(folders[0], entries, titles, unpacking):
            return "/".join(folders)
    return ""


def without_wrapper(entries: list[Entry], wrapper: str) -> list[Entry]:
    """Return the entries with paths that are relative to a folder. Those outside it stay as they are."""
    return [entry._replace(path=entry.path.removeprefix(f"{wrapper}/")) for entry in entries]


def _by_top(entries: list[Entry]) -> dict[str, list[Entry]]:
    """Group entries by the file or folder at the top, if that can be a learner's."""
    tops: dict[str, list[Entry]] = {}
    for entry in entries:
        top = entry.path.partition("/")[0]
        if not why_no_work(top) and BY_HAND.claim(entry.path):
            tops.setdefault(top, []).append(entry)
    return tops


def _holds_a_class(name: str, entries: list[Entry], titles: Collection[str], unpacking: Unpacking) -> bool:
    learners = {
        top: inside
        for top, inside in _by_top(entries).items()
        if top != LESSON and not is_project_name(top) and any(is_work(entry.path) for entry in inside)
    }
    # Loose notebooks in a folder already get an ID each, `FOLDER-NAME`, which stored grades use.
    if any(map(is_notebook, learners)) and all(is_notebook(top) or is_yaml(top) for top in learners):
        return False
    if learners and name.lower().endswith("submissions"):
        return True
    if not differ_beyond_numbers(learners):
        return False
    return name in titles or is_assignment_name(name) or _repeats_an_exercise(learners, unpacking)


def _repeats_an_exercise(learners: dict[str, list[Entry]], unpacking: Unpacking) -> bool:
    """Return whether two entries are whole hand-ins for one exercise. Plain folders of YAML may be parts of one."""
    seen: set[str] = set()
    for top, inside in list(learners.items())[:MAX_SAMPLES]:
        is_whole = is_archive(top) or is_repository(top, (entry.path for entry in inside))
        work = read_hand_in([(entry.path, entry) for entry in inside], unpacking, Expected())[0]
        if work.exercise or (is_whole and any(is_yaml(file.name) for file in work.files)):
            if work.exercise in seen:
                return True
            seen.add(work.exercise)
    return False
