"""The learner's results in predictions, short tasks, reviews, incidents and exams.

`.k8slab/records.json` maps `KIND/NAME` to a record. Each record has the time of its last change in `at`, by which the
import of a zip merges two files. All languages share the file, and the home page reads it without a kernel.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, NamedTuple

from k8slab.base.i18n.editions import FOLDER, english_root
from k8slab.course.records.record_file import RecordFile

FILE = "records.json"
#: True while the JupyterLab extension runs a lesson's cells again after a kernel restart.
restoring = False

Record = dict[str, Any]


class Result(NamedTuple):
    """A prediction's or short task's latest answer, latest verdict and first verdict."""

    answer: str
    correct: bool | None
    first: bool | None


class Card(NamedTuple):
    """A review card: the scheduler's state, the due date, and the verdict of the latest review."""

    state: dict[str, Any]
    due: datetime
    correct: bool | None


class Records:
    """The records in a learner's copy of the course.

    Args:
        root: the learner's copy; with None, the records last only as long as this object.
    """

    def __init__(self, root: Path | None) -> None:
        self._file = RecordFile(english_root(root) / FOLDER / FILE, dict) if root else None
        self._memory: dict[str, Record] = {}

    def results(self, lesson: str) -> dict[str, Result]:
        """Return the results of a lesson's predictions and short tasks by name."""
        return {
            item: Result(str(found.get("answer", "")), found.get("correct"), found.get("first"))
            for item, found in self.read(f"result/{lesson}").items()
        }

    def note_result(self, lesson: str, item: str, answer: str = "", correct: bool | None = None) -> None:
        """Record an answer, with its verdict if that is known. Nothing is recorded while a lesson is restored."""

        def change(old: Record) -> Record:
            first = correct if old.get("first") is None else old["first"]
            is_known = correct is None and answer == old.get("answer")
            return {"answer": answer, "correct": old.get("correct") if is_known else correct, "first": first}

        if not restoring:
            self._update(f"result/{lesson}/{item}", change)

    def note_check(self, name: str) -> None:
        """Record that a lesson or exercise has been checked. The home page continues from the latest one."""
        if not restoring:
            self._update(f"check/{name}", lambda _old: {"at": ""})

    def cards(self) -> dict[str, Card]:
        """Return the review cards by name, which is `LESSON/ITEM`."""
        cards = {}
        for name, found in self.read("card").items():
            with suppress(KeyError, TypeError, ValueError):
                due = datetime.fromisoformat(found["due"]).astimezone(UTC)
                cards[name] = Card(dict(found["state"]), due, found.get("correct"))
        return cards

    def note_card(self, name: str, state: dict[str, Any], due: datetime, correct: bool | None = None) -> None:
        """Store a review card. `state` is any JSON object."""
        self.write(f"card/{name}", {"state": state, "due": _stamp(due), "correct": correct})

    def read(self, kind: str) -> dict[str, Record]:
        """Return the records whose keys begin with `KIND/`, by the rest of the key, oldest first."""
        table = self._file.read() if self._file else self._memory
        keys = sorted((key for key in table if key.startswith(f"{kind}/")), key=lambda key: str(table[key].get("at")))
        return {key[len(kind) + 1 :]: table[key] for key in keys}

    def write(self, key: str, fields: Record) -> None:
        """Set fields of a record, and keep its other fields."""
        self._update(key, lambda _old: fields)

    def _update(self, key: str, change: Callable[[Record], Record]) -> None:
        def entries(table: dict[str, Record]) -> dict[str, Record]:
            old = table.get(key, {})
            new = old | change(old)
            return {} if new == old else {key: new | {"at": _stamp(datetime.now(UTC))}}  # noqa: TID251

        if self._file:
            self._file.update(entries)
        else:
            self._memory |= entries(self._memory)


def _stamp(moment: datetime) -> str:
    return moment.astimezone(UTC).isoformat(timespec="milliseconds")
