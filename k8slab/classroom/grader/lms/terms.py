"""The roster columns that set rules for single learners: group, extension, waived penalty and extra time."""

from __future__ import annotations

import difflib
import re
import unicodedata
from typing import NamedTuple

from k8slab.classroom.grader.lms.dates import read_time
from k8slab.classroom.grader.lms.exports import points
from k8slab.classroom.grader.lms.exports.layout import first, titles_in
from k8slab.classroom.grader.lms.roster import Roster
from k8slab.classroom.grader.model.origin import Terms
from k8slab.classroom.grader.model.warning import GradingError, as_warning
from k8slab.errors import K8sLabError

_TITLES = {
    "assignment": ("assignment", "exercise"),
    "group": ("group", "group name", "group_name", "team", "gruppe"),
    "extension": ("extension", "extension until"),
    "penalty": ("penalty", "late penalty"),
    "extra_time": ("extra time", "extra_time"),
    "status": ("status",),
    "due": ("due date", "duedate", "fälligkeitsdatum"),
}
#: An extension is the only part of Moodle's status that has a date.
_MOODLE_EXTENSION = re.compile(r"(?:extension|verläng)[^:]*:|\d:\d\d|(?<!\d)20\d\d(?!\d)", re.IGNORECASE)
_DAYS = re.compile(r"\+?(\d{1,3}) ?(?:d|days?)", re.IGNORECASE)
_EXTRA_TIME = re.compile(r"\+?(\d+(?:[.,]\d+)?)\s?(%|m|min|mins|minutes)", re.IGNORECASE)


class Row(NamedTuple):
    """A row of a roster, with the text of its rule columns."""

    roster: Roster
    number: int
    assignment: str
    group: str
    extension: str
    penalty: str
    extra_time: str
    status: str
    due: str

    @property
    def place(self) -> str:
        """The file and row, for messages."""
        return f"{self.roster.path}, row {self.number + 1}"

    @property
    def has_rules(self) -> bool:
        """Whether the instructor filled in a rule column."""
        return any((self.group, self.extension, self.penalty, self.extra_time))

    def terms(self, date_order: str = "") -> Terms:
        """Parse the rule columns. Raises K8sLabError."""
        dates = [self.extension]
        if self.roster.layout.system == "Moodle":
            dates += [self.due, *_extensions_in(self.status)]
        try:
            if self.penalty.casefold() not in ("", "-", "waive", "waived"):
                raise K8sLabError(f"the penalty is {self.penalty!r}: write `waived`, or leave it empty")
            extra_time = self.extra_time.strip("-")
            with_extra_time(0, extra_time)
            extensions = tuple(filter(None, (_extension(text, date_order) for text in dates)))
        except K8sLabError as error:
            raise GradingError(as_warning(error, self.place)) from None
        return Terms(self.group, extensions, len(self.penalty) > 1, extra_time)


def rows_of(roster: Roster) -> list[Row]:
    """Return the rows of a roster that name a learner."""
    titles = titles_in(roster.sheet, roster.layout.header)
    columns = {field: first(titles, *wanted) for field, wanted in _TITLES.items()}
    localized = {"status": roster.layout.status, "group": roster.layout.group, "due": roster.layout.due}
    columns |= {field: column for field, column in localized.items() if column is not None}
    return [
        Row(roster, row, **{field: _plain(roster.sheet.value(row, column)) for field, column in columns.items()})
        for row in roster.rows
    ]


def misspelled_columns(roster: Roster) -> list[str]:
    """Return a warning for each column of an instructor's list whose title is almost that of a rule.

    The warnings about the columns of a learning system's file come first.
    """
    known = [title for titles in _TITLES.values() for title in titles]
    titles = titles_in(roster.sheet, roster.layout.header)
    if {"first name", "email address"} <= titles.keys():
        known.append("groups")  # Moodle's list of participants has this column.
    return [f"{roster.path}: {warning}" for warning in roster.layout.warnings] + [
        f"{roster.path}: the column {title!r} was not used; did you mean {close[0]!r}?"
        for title in titles
        if roster.is_own_list and title not in known and (close := difflib.get_close_matches(title, known, 1, 0.85))
    ]


def _extensions_in(status: str) -> list[str]:
    """Return the dates in Moodle's status, whose parts have " - " between them.

    >>> _extensions_in("Sem submissão - Prazo prolongado até sexta, 6 de março de 2026 às 10:00")
    ['6 de março de 2026 às 10:00']
    """
    dates = []
    for part in filter(_MOODLE_EXTENSION.search, status.split(" - ")):
        # Most languages have a colon before the date. In the others, the date goes from the day to the time.
        match = re.fullmatch(r".*\D:\s*(.+)", part) or re.search(r"(\d.*\d(?: ?[AaPp][Mm]\b)?)", part)
        dates += [match[1]] if match else []
    return dates


def _plain(cell: str) -> str:
    return " ".join(unicodedata.normalize("NFKC", cell).split())


def with_extra_time(minutes: float, extra: str) -> float:
    """Add a learner's extra time to the length of an exam. Raises K8sLabError if it is unreadable.

    >>> with_extra_time(60, "25%"), with_extra_time(60, "30 min"), with_extra_time(60, "")
    (75.0, 90.0, 60)
    """
    if not extra:
        return minutes
    match = _EXTRA_TIME.fullmatch(extra)
    if not match:
        raise K8sLabError(f"the extra time is {extra!r}: write it as `25%` or `30 min`")
    return minutes + points(match[1]) * (minutes / 100 if match[2] == "%" else 1)


def _extension(text: str, date_order: str) -> str:
    """Return an extension as `Terms` stores it. A date without a time lasts until the end of that day."""
    if days := _DAYS.fullmatch(text):
        return f"+{days[1]}"
    if text.isdigit():
        raise K8sLabError(f"the extension is {text!r}: write a date, or a number of days such as `3 days`")
    has_time = ":" in text or not re.search(r"\d", text)
    moment = read_time(text if has_time else f"{text} 23:59", date_order)
    return moment.replace(second=59).isoformat(" ") if moment else ""
