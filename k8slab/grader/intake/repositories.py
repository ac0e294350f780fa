"""Recognition of learners' repositories among files that no learning system has named."""

from __future__ import annotations

import re
from collections.abc import Sequence

from k8slab.grader.intake.entries import Entry, is_zip
from k8slab.grader.intake.file_names import (
    MANIFEST_FOLDERS,
    SETTINGS_FILE,
    is_notebook,
    is_yaml,
    why_no_work,
    without_branch,
)
from k8slab.grader.intake.handin import HandIn

_ROOT_FILES = frozenset({".git", SETTINGS_FILE})
#: The names that a project has in its top folder, and that a learner does not have.
_PROJECT_NAMES = MANIFEST_FOLDERS.union(
    ".git .github .gitignore dockerfile readme.md src base overlays chart charts helm shop".split()
)
_PROJECT_WORDS = re.compile(
    r"deploy|service|ingress|config|secret|manifest|kustomiz|compose|statefulset|daemonset|namespace|solution|k8s"
    r"|(?<![a-z])(chart|svc|(cron)?job|pods?|pvc?|hpa|app|web|api|db|all|main|answer)(?![a-z])"
)


def is_one_repository(entries: Sequence[Entry], name: str) -> bool:
    """Return whether a folder or zip with this name is one learner's repository, and not the work of a class."""
    paths = [entry.path.lower().split("/") for entry in entries]
    if not any(is_yaml(parts[-1]) for parts in paths) or any(is_notebook(parts[-1]) for parts in paths):
        return False
    if any(len(parts) == 2 and parts[1] in _ROOT_FILES for parts in paths):
        return False
    tops = {parts[0] for parts in paths}
    if SETTINGS_FILE in tops or without_branch(name) != name:
        return True
    has_words = any(is_yaml(top) and _PROJECT_WORDS.search(top) for top in tops)
    return not any(map(is_zip, tops)) and (has_words or bool(tops & _PROJECT_NAMES))


def in_folders(entries: Sequence[Entry]) -> list[Entry]:
    """Return the entries with each loose `ada.yaml` in a folder `ada`. Beside notebooks, it is not a submission."""
    if any(is_notebook(entry.name) for entry in entries):
        return list(entries)
    is_loose = ("/" not in one.path and is_yaml(one.path) and not why_no_work(one.path) for one in entries)
    return [
        one._replace(path=f"{one.path.rpartition('.')[0] or one.path}/{one.path}") if loose else one
        for one, loose in zip(entries, is_loose, strict=True)
    ]


def with_logins(hand_ins: list[HandIn]) -> list[HandIn]:
    """Return hand-ins with the login as their ID, if they are clones or downloads of repositories named `hw1-LOGIN`."""
    if not any(one.has_yaml for one in hand_ins):
        return hand_ins
    ids = [without_branch(one.id) for one in hand_ins]
    starts = (ids[0][: dash.end()] for dash in re.finditer("-", ids[0]) if len(set(ids)) > 1)
    prefix = max((start for start in starts if all(one.startswith(start) for one in ids)), default="")
    are_clones = all(map(_is_repository, hand_ins)) and not any(one.removeprefix(prefix).isdigit() for one in ids)
    logins = [(one.removeprefix(prefix) if are_clones else one) or one for one in ids]
    if len(set(logins)) < len({one.id for one in hand_ins}):
        return hand_ins
    return [one._replace(id=login) for one, login in zip(hand_ins, logins, strict=True)]


def _is_repository(one: HandIn) -> bool:
    names = (name.rpartition("/")[2] for name, _ in (*one.files, *one.left_out))
    return without_branch(one.id) != one.id or any(name in _ROOT_FILES for name in names)
