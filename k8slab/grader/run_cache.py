"""A cache of runs: notebooks with the same code run once in a batch.

What a learner wrote besides (texts, comments in the code, old outputs) changes nothing in a run, and stays in the
executed copy. A run that had to be stopped, or whose controllers and plugins a check may call, is nobody else's.
"""

from __future__ import annotations

import hashlib
import io
import re
import tokenize
from collections.abc import Sequence
from pathlib import Path
from typing import Any, NamedTuple

import msgspec

from k8slab.grader.sandbox.forks import Template
from k8slab.grader.sandbox.session import Found, Session
from k8slab.grader.submission import Submission, handed_in

#: Runs that are kept for a batch, and bytes of a run's outputs: longer ones are rare, and run again.
MAX_RUNS, MAX_OUTPUTS = 1_000, 200_000
#: Longer cells are compared as they are.
MAX_CELL = 100_000
#: What stands for IPython's own ways to write a command, and as an operator in hardly any notebook.
_MAGIC = {"%", "!", "?", "??"}
_NOT_PYTHON = re.compile(r"^\W*(?:apiVersion\W*:|kind\W*:|kubectl )", re.MULTILINE)
_UNREAD = {tokenize.COMMENT, tokenize.NL}


class Recording(NamedTuple):
    """How a notebook went: its cells' answers by their numbers, as JSON, and what it gave, in which jail."""

    told: bytes
    found: Found
    errors: list[str]
    tier: str


class Player:
    """Answers as the session did that ran this code."""

    verdict = "graded"

    def __init__(self, run: Recording) -> None:
        self.errors, self.tier = run.errors, run.tier
        self.guilty: list[tuple[int, str]] = []
        self._found = run.found
        self._told = msgspec.json.decode(run.told, type=dict[int, dict[str, Any]])

    def provide(self, name: str, data: bytes) -> None:
        """Files had their effect when the code ran."""

    def provide_exercise(self, folder: Path) -> None:
        """The same holds for the exercise's."""

    def run(self, number: int, source: str) -> dict[str, Any]:
        """What the cell of this number gave; nothing where it is a comment, and was empty there."""
        return self._told.get(number, {"status": "ok", "outputs": []})

    def answers(self, names: Sequence[str]) -> Found:
        """What the notebook gave."""
        return self._found

    def lender(self) -> None:
        """There is nothing to lend: see ``keep``."""

    def close(self) -> None:
        """There is no process to end."""


def find(template: Template, key: str) -> Player | None:
    """The run of this key (``key_of``) to be played again, where the batch has had it."""
    run = template.runs.get(key)
    return None if run is None else Player(run)


def keep(template: Template, key: str, session: Session | Player, found: Found) -> None:
    """Keep a run that gave ``found``, where others can have it."""
    if isinstance(session, Player) or session.verdict != "graded" or found.code or len(template.runs) >= MAX_RUNS:
        return
    told = msgspec.json.encode(session.told)
    if len(told) <= MAX_OUTPUTS:
        template.runs[key] = Recording(told, found, session.errors, session.tier)


def key_of(notebook: dict[str, Any], one: Submission, *more: object) -> str:
    """What a notebook's run depends on: its code, the files that came with it, and what else is given."""
    cells = enumerate(notebook["cells"], 1)
    code = [(number, _read(cell["source"])) for number, cell in cells if cell["cell_type"] == "code"]
    files = [
        (name, hashlib.sha256(data).digest() if isinstance(data, bytes) else data) for name, data in handed_in(one)
    ]
    return hashlib.sha256(repr((more, one.folder, files, code)).encode(errors="replace")).hexdigest()


def _read(source: str) -> object:
    """A cell as Python reads it, without comments; as it was written where it may be more than Python."""
    # Spaces matter in YAML and in commands, where Python's tokens would drop them.
    if len(source) > MAX_CELL or _NOT_PYTHON.search(source):
        return source
    try:
        tokens = [(one.type, one.string) for one in tokenize.generate_tokens(io.StringIO(source).readline)]
    except (tokenize.TokenError, SyntaxError):
        return source
    if any(kind == tokenize.ERRORTOKEN or text in _MAGIC for kind, text in tokens):
        return source
    # The last line may end without a new one.
    return [(kind, kind != tokenize.NEWLINE and text) for kind, text in tokens if kind not in _UNREAD]
