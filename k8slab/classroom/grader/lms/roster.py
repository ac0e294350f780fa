"""Rosters: a learning system's list of learners, and the lookup of a learner in it."""

from __future__ import annotations

import re
import unicodedata
from collections import defaultdict
from collections.abc import Callable, Iterable
from pathlib import Path

from k8slab.classroom.grader.lms.exports import layout_of, moodle_words
from k8slab.classroom.grader.lms.exports.layout import letters
from k8slab.classroom.grader.lms.sheet import Sheet
from k8slab.classroom.grader.lms.summary_rows import learner_rows
from k8slab.classroom.grader.lms.workbook import worksheets
from k8slab.errors import K8sLabError

#: The systems that number their learners anew in each assignment.
RENUMBERING = ("Moodle",)
#: A sign, a spreadsheet's error, or a number of which a spreadsheet has kept only the first digits.
_NO_ID = re.compile(r"\W+|#?n/a|#[\w/]+[!?]|\d[.,]\d+e\+\d+", re.IGNORECASE)


def read_sheets(path: Path) -> list[Sheet]:
    """Return the table in a CSV file, or the worksheets of an .xlsx workbook. Raises K8sLabError."""
    try:
        data = path.read_bytes()
    except OSError as error:
        raise K8sLabError(f"cannot read {path}: {error.strerror}") from None
    return sheets_in(data, str(path))


def sheets_in(data: bytes, name: str) -> list[Sheet]:
    """Return what `read_sheets` returns, given the file's content."""
    return worksheets(data, name) if data.startswith(b"PK\x03\x04") else [Sheet(data, name)]


class Roster:
    """The learners in a roster file, with lookup by ID or name. Raises K8sLabError."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.sheet, self.layout = layout_of(read_sheets(path), str(path))
        rows = learner_rows(self.sheet, self.layout)
        self._placeholders = self._find_placeholders(rows)
        self.rows = [row for row in rows if any(self.ids(row))]
        self._by_id = self._index(self.ids, _normalize_name)
        self._by_exact_id = self._index(self.ids, str.casefold)
        self._by_name = self._index(self._other_names, _normalize_name)

    @property
    def is_own_list(self) -> bool:
        """Whether the file is a plain list, and not a learning system's gradebook or worksheet."""
        return self.layout.system == "list"

    def find(self, key: str, *names: str) -> int | None:
        """Return a learner's row by the system's ``key``, or None.

        Names may be ambiguous, so they are used only if there is no key.
        """
        found = self._by_exact_id.get(key.casefold(), self._by_id.get(_normalize_name(key)))
        if found is not None or key:
            return found
        known = (index.get(_normalize_name(name)) for name in names for index in (self._by_id, self._by_name))
        return next((row for row in known if row is not None), None)

    def lacks_number(self, system: str, key: str) -> bool:
        """Return whether the list lacks a number that holds for one assignment, which shows that it is another's."""
        return bool(key) and system == self.layout.system and system in RENUMBERING and self.find(key) is None

    def person(self, row: int) -> str:
        """Return the learner's ID that is the same for every exercise."""
        return next(filter(None, (self.id_in(row, column) for column in (self.layout.person, *self.layout.ids))), "")

    def id_in(self, row: int, column: int | None) -> str:
        """Return the ID in a cell, without the character that Brightspace writes before it. A placeholder is none."""
        return "" if (row, column) in self._placeholders else self._cell(row, column)

    def _cell(self, row: int, column: int | None) -> str:
        return self.sheet.value(row, column).removeprefix(self.layout.id_prefix)

    def _find_placeholders(self, rows: list[int]) -> set[tuple[int, int | None]]:
        """Return the ID cells that identify nobody, in rows that have another ID.

        Such a cell has a sign such as `-`, or a value that rows with different names and other IDs share.
        """
        found: set[tuple[int, int | None]] = set()
        for column in self.layout.ids:
            others = {row: [self._cell(row, one) for one in self.layout.ids if one != column] for row in rows}
            sharing = defaultdict(list)
            for row in (row for row in rows if any(map(letters, others[row]))):
                sharing[self._cell(row, column)].append(row)
            for value, some in sharing.items():
                names = [set(re.findall(r"\w+", self.name(row).casefold())) for row in some]
                # One person's name may have more parts in one row than in another.
                longest = max(names, key=len)
                is_shared = (
                    not all(name <= longest for name in names)
                    and len({letters("".join(others[row])) for row in some}) > 1
                )
                if is_shared or _NO_ID.fullmatch(value):
                    found.update((row, column) for row in some)
        return found

    def is_draft(self, row: int) -> bool:
        """Return whether Moodle's status is "Draft (not submitted)". In an unknown language, it never is."""
        return letters(self.sheet.value(row, self.layout.status)).startswith(moodle_words.DRAFT)

    def is_locked(self, row: int) -> bool:
        """Return whether Moodle says that a grade cannot be changed.

        In an unknown language, no grade counts as locked. That is safe, because Moodle skips locked grades on upload.
        """
        return letters(self.sheet.value(row, self.layout.open)) in moodle_words.NO

    def name(self, row: int) -> str:
        """Return a learner's full name, or an empty string if the file's encoding is uncertain."""
        if self.sheet.is_doubtful:
            return ""
        parts = list(filter(None, (self.sheet.value(row, column) for column in self.layout.names)))
        # Beside the last name, a column "Name" may have the first name or the whole one.
        return parts[0] if parts[1:] and parts[0].endswith(f" {parts[1]}") else " ".join(parts)

    def _index(self, names_of: Callable[[int], Iterable[str]], normalize: Callable[[str], str]) -> dict[str, int]:
        """Return a map from names to rows, without names that several learners share."""
        rows: dict[str, set[int]] = defaultdict(set)
        for row in self.rows:
            for name in names_of(row):
                rows[normalize(name)].add(row)
        return {name: min(found) for name, found in rows.items() if name and len(found) == 1}

    def ids(self, row: int) -> tuple[str, ...]:
        """Return all of a learner's identifiers: keys, logins and email addresses."""
        key, *others = (self.id_in(row, column) for column in self.layout.ids)
        return self.layout.key(key), *others

    def _other_names(self, row: int) -> list[str]:
        """Return alternative names: the local part of each email address, and the full name in either order."""
        full = self.name(row)
        surname, _, first = full.partition(", ")
        logins = [each.partition("@")[0] for each in self.ids(row) if "@" in each]
        names = [*logins, full, f"{first} {surname}".strip()]
        if self.layout.system == "Brightspace" and full:
            # A site chooses how its downloads show a name, and some put an ID before it.
            parts = [self.sheet.value(row, column) for column in reversed(self.layout.names)]
            names += [" ".join(parts), ", ".join(parts), *(f"{one} {full}" for one in self.ids(row))]
        return names


def _normalize_name(name: str) -> str:
    """Normalize the case, spaces and underscores of a name for comparison."""
    return " ".join(unicodedata.normalize("NFC", name).replace("_", " ").split()).casefold()
