"""A cache of results: the same notebook, checks and release give the same grade.

An interrupted batch resumes where it stopped, and after a check is fixed, only the affected submissions are graded
again. The cache is ``kept/`` in the grades folder. Delete it to grade everything again.
"""

from __future__ import annotations

import hashlib
from pathlib import Path

import msgspec

from k8slab.base import storage
from k8slab.classroom.grader.checks.rubric import Rubric
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.model.submission import Submission, handed_in
from k8slab.engine.cluster.build import version

FOLDER = "kept"


def key(one: Submission, digest: str, rubric: Rubric, exercise: Path, limits: tuple[float, ...]) -> str:
    """Return a result's cache key: a hash of the notebook, its files, the learner, checks, seed, exercise, limits and
    release.
    """
    # A limit of 60 returns from `batch.json` as 60.0, and has to give the same key.
    limits = tuple(map(float, limits))
    who = one.learner, one.logins, one.any_login
    found = hashlib.sha256(repr((version(), who, one.name, digest, rubric.cache_key(exercise), limits)).encode())
    for name, data in handed_in(one):
        found.update(f"\n{name} {len(data)} ".encode(errors="replace"))
        found.update(data if isinstance(data, bytes) else data.encode())
    return found.hexdigest()


def load(out: Path, key: str) -> Result | None:
    """Return the cached result for a key, or None if it or its executed notebook is missing."""
    try:
        result = msgspec.json.decode((out / FOLDER / f"{key}.json").read_bytes(), type=Result)
    except (OSError, msgspec.MsgspecError):
        return None
    return result if (out / result.executed).is_file() else None


def keep(out: Path, key: str, result: Result) -> None:
    """Cache a result with the verdict "graded", or one whose alternatives have all been ranked.

    Other verdicts may be due to a stopped cell or a busy host, so they are not cached.
    """
    if result.verdict == "graded" or (result.alternatives and result.alternatives[-1].checks):
        path = out / FOLDER / f"{key}.json"
        path.parent.mkdir(exist_ok=True)
        storage.write(path, msgspec.json.encode(result), sync=False)
