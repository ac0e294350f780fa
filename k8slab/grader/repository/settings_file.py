"""``k8slab.toml``: the file in a learner's repository that names the exercise and the path to grade."""

from __future__ import annotations

import tomllib
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from k8slab import textfile
from k8slab.grader.intake.file_names import SETTINGS_FILE
from k8slab.grader.submission import Unreadable, read_bytes

MAX_BYTES = 64 * 2**10


class RepositorySettings(NamedTuple):
    """The keys of the file, and the folder that it is in. All are empty without the file."""

    exercise: str = ""
    path: str = ""
    root: str = ""


def read_settings(files: Iterable[tuple[str, Path]]) -> RepositorySettings:
    """Return the settings in the uppermost ``k8slab.toml`` among submitted files. Raises Unreadable."""
    found = [(name.count("/"), name, path) for name, path in files if name.lower().split("/")[-1] == SETTINGS_FILE]
    if not found:
        return RepositorySettings()
    depth, name, path = min(found)
    if len(others := [one[1] for one in found if one[0] == depth]) > 1:
        raise Unreadable(f"there are several repositories, with {' and '.join(sorted(others)[:5])}: hand in only one")
    try:
        table = tomllib.loads(textfile.decode(read_bytes(path)[:MAX_BYTES]))
    except (ValueError, RecursionError) as error:
        raise Unreadable(f"{name} is not valid TOML: {error}") from None
    for key, value in table.items():
        if key not in ("exercise", "path") or not isinstance(value, str):
            raise Unreadable(f"{name} may only set `exercise` and `path`, each to a string in quotes: fix {key!r}")
    return RepositorySettings(table.get("exercise", "")[:100], table.get("path", ""), name.rpartition("/")[0])


def named_exercise(files: Iterable[tuple[str, Path]]) -> str:
    """Return the exercise that submitted files name, or ""."""
    with suppress(Unreadable):
        return read_settings(files).exercise
    return ""
