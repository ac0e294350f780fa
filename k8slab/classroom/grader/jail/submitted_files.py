"""Files named in a learner's answers, looked up in the submission and never on the grader's disk.

The worker reads them in its jail (``read_named``) and sends their contents. The process that runs a hidden check can
open no other file by a name that the learner supplied (``keep_to``).
"""

from __future__ import annotations

import errno
import os
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from k8slab.base import textfile
from k8slab.errors import K8sLabError

#: Maximum number of characters in all files together, because a worker may send anything. No manifest is this long.
MAX_TEXT = 2_000_000

#: The paths named in answers, by audit event. Python cannot remove an audit hook, so a single hook serves all calls.
_NAMED: dict[str, set[str]] = {}
_QUOTING = re.compile(r"[\"'\\]")


def read_named(answers: Any, home: str) -> dict[str, str]:
    """Return the contents of the files under ``home`` that the answers (plain data) name, by name."""
    from k8slab.notebook.lab.naming import names_file

    found: dict[str, str] = {}
    room = MAX_TEXT
    for name in filter(names_file, texts_in(answers)):
        try:
            if name in found or not Path(name).resolve().is_relative_to(Path(home).resolve()):
                continue
            text = textfile.read(name)
        except (OSError, ValueError, K8sLabError):
            continue
        if len(text) <= room:
            found[name] = text
            room -= len(text)
    return found


def checked(files: Any) -> dict[str, str]:
    """Return the files that a worker sent, or an empty dict if they are malformed or too large."""
    if not isinstance(files, dict) or not all(isinstance(text, str) for text in files.values()):
        return {}
    return files if sum(map(len, files.values())) <= MAX_TEXT else {}


def keep_to(files: dict[str, str], answers: Any) -> None:
    """Make the paths named in the answers resolve only to the learner's files in this process.

    Files that a check opens by its own names are unaffected. The restriction lasts until the next call.
    """
    from k8slab.notebook.terminal.host_disk import HostDisk

    words = _QUOTING.sub("", "\n".join(texts_in(answers)))
    lines = {os.path.normpath(line.strip()) for line in words.splitlines() if line.strip()}
    # A folder can appear anywhere in a command line (`apply -f FOLDER`), and the learner must not read what it holds on
    # the grader's disk.
    folders = {os.path.normpath(word) for word in re.split(r"[\s,=]+", words) if word} - {".", "/"}

    def read(name: str) -> str:
        if name in files:
            return files[name]
        if name in words or any(str(parent) in folders for parent in Path(os.path.normpath(name)).parents):
            raise _missing(name)
        return textfile.read(name)

    HostDisk.reader = read
    if not _NAMED:
        sys.addaudithook(_watch)
    _NAMED.update({"open": lines, "os.listdir": lines | folders, "os.scandir": lines | folders})


def _watch(event: str, arguments: tuple[Any, ...]) -> None:
    if event in _NAMED and isinstance(arguments[0], (str, os.PathLike)):
        name = os.fspath(arguments[0])
        if isinstance(name, str) and os.path.normpath(name) in _NAMED[event]:
            raise _missing(name)


def _missing(name: str) -> FileNotFoundError:
    return FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), name)


def texts_in(value: Any) -> Iterator[str]:
    """Yield every string in nested plain data, including the keys."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict):
        for key, one in value.items():
            yield str(key)
            yield from texts_in(one)
    elif isinstance(value, list):
        for one in value:
            yield from texts_in(one)
