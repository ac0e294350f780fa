"""A cache of runs: notebooks with the same code run once in a batch.

Markdown, comments and old outputs do not affect a run, and stay in each learner's executed copy. A run is not shared if
it had to be stopped, or if it has controllers or plugins that a check may call.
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

from k8slab.classroom.grader.model.submission import Submission, handed_in
from k8slab.classroom.grader.workers.forks import Template
from k8slab.classroom.grader.workers.session import Found, Session

#: The maximum number of cached runs per batch, and of output bytes per run. Larger runs are rare, and are not cached.
MAX_RUNS, MAX_OUTPUTS = 1_000, 200_000
#: Cells with more characters than this are compared verbatim.
MAX_CELL = 100_000
#: The tokens that mark IPython magics and shell commands. Notebooks rarely use them as Python operators.
_MAGIC = {"%", "!", "?", "??"}
_NOT_PYTHON = re.compile(r"^\W*(?:apiVersion\W*:|kind\W*:|kubectl )", re.MULTILINE)
_UNREAD = {tokenize.COMMENT, tokenize.NL}


class Recording(NamedTuple):
    """A recorded run: the cells' results by number (as JSON), the answers, the errors and the jail tier."""

    told: bytes
    found: Found
    errors: list[str]
    tier: str


class Player:
    """A replacement for `Session` that replays a recorded run."""

    verdict = "graded"

    def __init__(self, run: Recording) -> None:
        self.errors, self.tier = run.errors, run.tier
        self.guilty: list[tuple[int, str]] = []
        self._found = run.found
        self.told = msgspec.json.decode(run.told, type=dict[int, dict[str, Any]])

    def provide(self, name: str, data: bytes) -> None:
        """Do nothing, because the recorded run already had the files."""

    def provide_exercise(self, folder: Path) -> None:
        """Do nothing, because the recorded run already had the exercise's files."""

    def run(self, number: int, source: str) -> dict[str, Any]:
        """Return the recorded result of a cell.

        A comment-only cell that was empty in the recorded run has no outputs.
        """
        return self.told.get(number, {"status": "ok", "outputs": []})

    def answers(self, names: Sequence[str]) -> Found:
        """Return the recorded answers."""
        return self._found

    def lender(self) -> None:
        """Return None, because runs with controllers or plugins are never cached (see ``keep``)."""

    def close(self) -> None:
        """Do nothing, because there is no process to stop."""


def find(template: Template, key: str) -> Player | None:
    """Return a player for the cached run with this key (from ``key_of``), or None."""
    run = template.runs.get(key)
    return None if run is None else Player(run)


def keep(template: Template, key: str, session: Session | Player, found: Found) -> None:
    """Cache a run and its answers (``found``), if other submissions can reuse it."""
    if isinstance(session, Player) or session.verdict != "graded" or found.code or len(template.runs) >= MAX_RUNS:
        return
    told = msgspec.json.encode(session.told)
    if len(told) <= MAX_OUTPUTS:
        template.runs[key] = Recording(told, found, session.errors, session.tier)


def key_of(notebook: dict[str, Any], one: Submission, *more: object) -> str:
    """Return a run's cache key: a hash of the notebook's code, the submitted files and any further arguments."""
    cells = enumerate(notebook["cells"], 1)
    code = [(number, _read(cell["source"])) for number, cell in cells if cell["cell_type"] == "code"]
    files = [
        (name, hashlib.sha256(data).digest() if isinstance(data, bytes) else data) for name, data in handed_in(one)
    ]
    return hashlib.sha256(repr((more, one.folder, files, code)).encode(errors="replace")).hexdigest()


def _read(source: str) -> object:
    """Return a cell's Python tokens without comments, or its unchanged source if it may not be pure Python."""
    # Spaces matter in YAML and in commands, where Python's tokens would drop them.
    if len(source) > MAX_CELL or _NOT_PYTHON.search(source):
        return source
    try:
        tokens = [(one.type, one.string) for one in tokenize.generate_tokens(io.StringIO(source).readline)]
    except (tokenize.TokenError, SyntaxError):
        return source
    if any(kind == tokenize.ERRORTOKEN or text in _MAGIC for kind, text in tokens):
        return source
    # The text of NEWLINE tokens is ignored, because the last line may have no line break.
    return [(kind, kind != tokenize.NEWLINE and text) for kind, text in tokens if kind not in _UNREAD]
