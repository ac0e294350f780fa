"""The ``%%recorded notebook-files`` cell, in which a notebook stores the files that it reads.

The cell is JSON that maps each relative path to the lines of a text file, or to the Base64 of any other file. Its names
and contents are untrusted.
"""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

import msgspec

from k8slab import storage
from k8slab.course.structure.release import FILES_CELL
from k8slab.errors import K8sLabError
from k8slab.i18n import N_

#: The content of each file, by its path below the notebook's folder.
Files = dict[str, bytes]

CELL_ID = FILES_CELL.split()[1]
MAX_FILES, MAX_SIZE = 200, 1_000_000
#: The files that belong to an exercise. The grader has its own copies of them.
OWN = ("checks.py", "scenario.py", "own.py", "task.md", "assessment.json")
DAMAGED = N_("the notebook's copy of your files is damaged: delete this cell, and run the notebook again")

#: A part of a path must be valid on every system, and must not be ``.``, ``..`` or a device on Windows.
_UNSAFE = re.compile(
    r'[\x00-\x1f\x7f-\x9f\ud800-\udfff\\:*?"<>|`]|^(con|prn|aux|nul|com\d|lpt\d) *(\.|$)|[. ]$|^$', re.I
)
#: The grader removes these characters from cells, and JSON does not escape them.
_REMOVED = re.compile("[\x7f-\x9f]")


def is_valid_name(name: str) -> bool:
    """Return whether a file may be stored under this path. Hidden folders, such as ``.git``, are refused.

    >>> [is_valid_name(name) for name in ("k8s/job.yaml", ".env", "../job.yaml", "/job.yaml", ".ssh/config")]
    [True, True, False, False, False]
    """
    parts = name.split("/")
    return len(name) <= 200 and not any(map(_UNSAFE.search, parts)) and not any(one[0] == "." for one in parts[:-1])


def is_exercise_file(name: str) -> bool:
    """Return whether a path is that of a notebook, or of a file of the exercise beside it."""
    return name.lower() in OWN or name.lower().endswith((".ipynb", ".po"))


def to_cell(files: Files) -> str:
    """Return the body of the cell."""
    return json.dumps({name: _encoded(files[name]) for name in sorted(files)}, indent=1, ensure_ascii=False)


def _encoded(data: bytes) -> list[str] | str:
    with suppress(UnicodeDecodeError):
        if not _REMOVED.search(text := data.decode()):
            return text.splitlines(keepends=True)
    return base64.b64encode(data).decode()


def from_cell(body: str) -> Files:
    """Return the files in the body of the cell. Raises K8sLabError."""
    try:
        stored = msgspec.json.decode(body, type=dict[str, list[str] | bytes])
    except (msgspec.MsgspecError, UnicodeError):
        raise K8sLabError(DAMAGED) from None
    files = {name: one if isinstance(one, bytes) else "".join(one).encode() for name, one in stored.items()}
    is_small = len(files) <= MAX_FILES and sum(map(len, files.values())) <= MAX_SIZE
    if not is_small or not all(is_valid_name(name) and not is_exercise_file(name) for name in files):
        raise K8sLabError(DAMAGED)
    return files


def is_cell(source: str) -> bool:
    """Return whether the source of a code cell is that of the stored files."""
    return source.partition("\n")[0].strip() == FILES_CELL


def in_cells(sources: Iterable[str]) -> Files:
    """Return the files that a notebook's code cells store. The first copy counts, and a damaged one has no files."""
    with suppress(K8sLabError):
        return from_cell(next(filter(is_cell, sources), "\n{}").partition("\n")[2])
    return {}


def restore(files: Files, folder: Path) -> list[str]:
    """Create the files that a folder lacks, and return their names. No file is replaced, and no link is followed."""
    created, folder = [], folder.resolve()
    for name, data in files.items():
        path = folder / name
        # A name can be both a file and a folder in an untrusted copy.
        with suppress(OSError, RuntimeError):
            if path.resolve() == path and not path.exists():
                path.parent.mkdir(parents=True, exist_ok=True)
                storage.write(path, data, sync=False)
                created.append(name)
    return created
