"""``grades.json`` and ``grades.csv``."""

from __future__ import annotations

import csv
import io
import json
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

import msgspec

from k8slab.base import storage
from k8slab.classroom.grader.model.plaintext import as_text
from k8slab.classroom.grader.model.result import SCHEMA, UNDECIDED, Result
from k8slab.classroom.grader.model.warning import Cause, GradingWarning
from k8slab.classroom.grader.record.earlier_batches import read_all
from k8slab.errors import K8sLabError

TABLE = "grades.csv"
#: The large parts of a failed check, which go into its feedback and not into `grades.json`.
_ATTACHMENTS = ("picture", "lab", "replay")


def write_all(results: Sequence[Result], out: Path) -> None:
    """Write ``grades.json`` and ``grades.csv``; the same grades give the same files, byte for byte."""
    plain = [msgspec.to_builtins(result) for result in results]
    for record in plain:
        del record["notebook"]
        record["tests"] = [{k: v for k, v in test.items() if k not in _ATTACHMENTS} for test in record["tests"]]
    text = json.dumps({"schema": SCHEMA, "results": plain}, indent=1, ensure_ascii=False)
    storage.write(out / "grades.json", text + "\n")
    storage.write(out / TABLE, _table(results))


def keep_edited_table(results: Sequence[Result], out: Path) -> list[GradingWarning]:
    """Copy ``grades.csv`` if it matches neither the stored results nor the new ones, and return a warning about it."""
    if not (out / TABLE).is_file():
        return []
    found = (out / TABLE).read_bytes()
    with suppress(K8sLabError):
        if found == _table(results) or found == _table(read_all(out)):
            return []
    storage.write(copy := storage.free_name(out / TABLE, "conflict"), found)
    text = f"{TABLE} had been edited, so it was kept as {copy.name}. Only points in by-hand.csv survive a regrade."
    return [GradingWarning(Cause.EDITED, text, file=TABLE)]


def _table(results: Sequence[Result]) -> bytes:
    table = csv.writer(text := io.StringIO())
    table.writerow(["assignment", "student_id", "verdict", "score", "max_score", "message", "submission"])
    for one in results:
        score = "" if one.verdict == UNDECIDED else f"{one.score:g}"
        row = [one.exercise, one.student or one.learner, one.verdict, score, f"{one.max_score:g}"]
        table.writerow(map(as_text, [*row, one.message, one.submission]))
    return text.getvalue().encode()
