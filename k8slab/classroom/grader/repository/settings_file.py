"""``k8slab.toml``: the file in a learner's repository that names the exercise and the paths to grade."""

from __future__ import annotations

import tomllib
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from k8slab.base import textfile
from k8slab.classroom.grader.model.submission import Unreadable, read_bytes

SETTINGS_FILE = "k8slab.toml"
MAX_BYTES = 64 * 2**10
#: What an exercise can ask the grader to supply.
SUPPLIES = (
    *("namespaces", "nodes", "service-accounts", "images", "classes", "operators", "placeholders"),
    *("default-namespace", "secrets", "configmaps", "claims", "storage"),
)


class RepositorySettings(NamedTuple):
    """The keys of the file, and the folder that it is in. All are empty without the file."""

    exercise: str = ""
    paths: tuple[str, ...] = ()
    root: str = ""
    supply: tuple[str, ...] = ()
    """A copy of the exercise's setting for ``k8slab check``. Grading ignores it."""


def read_paths(value: object) -> tuple[str, ...]:
    """Return the value of the key ``path``. Raises ValueError."""
    paths = value if isinstance(value, list) else [value]
    if not all(isinstance(one, str) for one in paths):
        raise ValueError('path must be a path within a repository, such as "k8s", or a list of such paths')
    return tuple(filter(None, paths))


def read_supply(value: object) -> tuple[str, ...]:
    """Return the value of the key ``supply``. Raises ValueError."""
    if isinstance(value, bool):
        return SUPPLIES if value else ()
    if not isinstance(value, list) or not all(one in SUPPLIES for one in value):
        raise ValueError(f"supply must be true, or a list with some of {', '.join(SUPPLIES)}")
    return tuple(one for one in SUPPLIES if one in value)


def read_settings(files: Iterable[tuple[str, Path]]) -> RepositorySettings:
    """Return the settings in the uppermost ``k8slab.toml`` among submitted files. Raises Unreadable."""
    found = [(name.count("/"), name, path) for name, path in files if name.lower().split("/")[-1] == SETTINGS_FILE]
    if not found:
        return RepositorySettings()
    depth, name, path = min(found)
    if len(others := [one[1] for one in found if one[0] == depth]) > 1:
        raise Unreadable(f"there are several repositories, with {' and '.join(sorted(others)[:5])}: hand in only one")
    try:
        table = tomllib.loads(textfile.decode(read_bytes(path, MAX_BYTES)))
    except (ValueError, RecursionError) as error:
        raise Unreadable(f"{name} is not valid TOML: {error}") from None
    exercise = table.get("exercise", "")
    if unknown := sorted(table.keys() - {"exercise", "path", "supply"}):
        raise Unreadable(f"{name} may only set `exercise`, `path` and `supply`: fix {unknown[0]!r}")
    if not isinstance(exercise, str):
        raise Unreadable(f"{name}: exercise must be a name in quotes")
    try:
        paths, supply = read_paths(table.get("path", "")), read_supply(table.get("supply", []))
    except ValueError as error:
        raise Unreadable(f"{name}: {error}") from None
    return RepositorySettings(exercise[:100], paths, name.rpartition("/")[0], supply)


def named_exercise(files: Iterable[tuple[str, Path]]) -> str:
    """Return the exercise that submitted files name, or ""."""
    with suppress(Unreadable):
        return read_settings(files).exercise
    return ""
