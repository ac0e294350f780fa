"""A cache of results: the same submission, checks and release give the same result.

An interrupted batch resumes where it stopped, and after a check is fixed, only the affected submissions are graded
again. The cache is ``kept/`` in the grades folder. Delete it to grade everything again.
"""

from __future__ import annotations

import hashlib
from pathlib import Path
from typing import NamedTuple

import msgspec

from k8slab.base import storage
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.model.submission import Submission, handed_in
from k8slab.classroom.grader.run.grade import Settings, needing_room, task_for
from k8slab.engine.cluster.build import version
from k8slab.errors import K8sLabError

FOLDER = "kept"


class ResultCache(NamedTuple):
    """The ``folder`` that gets the executed notebooks and the results, and the one with the ``earlier`` results."""

    folder: Path
    earlier: Path

    def load(self, key: str) -> Result | None:
        """Return the cached result for a key, or None if it or its executed notebook is missing."""
        try:
            result = msgspec.json.decode((self.earlier / FOLDER / f"{key}.json").read_bytes(), type=Result)
        except (OSError, msgspec.MsgspecError):
            return None
        return result if (self.earlier / result.executed).is_file() else None

    def keep(self, key: str, result: Result) -> None:
        """Move a result's executed notebook to its file, and cache the result if it has a key. Raises NoRoomError."""
        # Other verdicts may be due to a stopped cell or a busy host, so they are not cached.
        is_final = result.verdict == "graded" or (result.alternatives and result.alternatives[-1].checks)
        notebook, result.notebook = result.notebook, ""
        if notebook:
            self._write(result.executed, notebook.encode())
        if key and is_final:
            self._write(f"{FOLDER}/{key}.json", msgspec.json.encode(result))

    def _write(self, name: str, content: bytes) -> None:
        with needing_room():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            storage.write(self.folder / name, content, sync=False)


def key_of(one: Submission, settings: Settings) -> str:
    """Return a hash of all that a submission's result depends on, or "" if the submission cannot be run."""
    try:
        task = task_for(one, settings)
    except K8sLabError:
        return ""
    # A limit of 60 returns from `batch.json` as 60.0, and has to give the same key.
    limits = float(settings.timeout), float(settings.check_seconds)
    owner = one.learner, one.student, one.origin, one.logins, one.any_login, one.notes
    checks = task.rubric.cache_key(settings.exercises / task.rubric.exercise)
    found = hashlib.sha256(repr((version(), owner, one.name, task.digest, checks, limits)).encode())
    for name, data in handed_in(one):
        found.update(f"\n{name} {len(data)} ".encode(errors="replace"))
        found.update(data if isinstance(data, bytes) else data.encode())
    return found.hexdigest()
