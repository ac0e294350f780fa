"""Moodle's offline grading worksheet: `Identifier,Full name,Email address,Status,Grade,Maximum grade,...`.

The titles are in the language of the user who downloaded the file, but the order is the same in all languages:

1. the participant ("Participant 1234567");
2. the name and the identity columns that the site has chosen, unless marking is anonymous;
3. the status;
4. three dates if the assignment has overrides, the group, and the marker, each of which is optional;
5. the grade, the maximum or the scale, the optional workflow state, and whether the grade can be changed;
6. the submission time and the online text, if learners submit anything;
7. the time of the grade, and the optional feedback.
"""

from __future__ import annotations

import re
from collections import defaultdict

from k8slab.classroom.grader.lms.exports import moodle_words as words
from k8slab.classroom.grader.lms.exports.layout import (
    HEADER_ROWS,
    Column,
    Layout,
    first,
    has_addresses,
    header_with,
    letters,
    loose_titles,
    numbers,
    titles_in,
)
from k8slab.classroom.grader.lms.sheet import Sheet
from k8slab.errors import K8sLabError

_PARTICIPANT = re.compile(r"(\D+)\d+")
_NUMBER = re.compile(r"\d+(?:[.,]\d+)?")
#: A date with a time of day has at least a day, a year, an hour and a minute.
_TIME = re.compile(r"(?=(?:\D*\d+){4}).{0,50}\d[:.h]\d\d.{0,30}")
_RETITLE = "Moodle ignores these titles when you upload the file"


class _Table:
    """The titles of a worksheet, and the cells of its participants by column."""

    def __init__(self, sheet: Sheet, header: int, rows: list[int]) -> None:
        self.sheet, self.header = sheet, header
        self.titles = loose_titles(sheet, header)
        width = max(self.titles.values(), default=0) + 1
        self.columns = [[sheet.value(row, column) for row in rows] for column in range(width)]

    def title(self, column: int) -> str:
        """Return a column's title."""
        return self.sheet.value(self.header, column)

    def quoted(self, columns: list[int]) -> str:
        """Return some columns' titles, for a message."""
        return ", ".join(repr(self.title(column)) for column in columns)

    def has_times(self, column: int, missing: str = "-") -> bool:
        """Return whether each cell of a column is a time, or the text for a ``missing`` one."""
        cells = self.columns[column] if column < len(self.columns) else []
        return bool(cells) and all(cell == missing or _TIME.fullmatch(cell) for cell in cells)

    def has_words(self, column: int) -> bool:
        """Return whether each cell of a column is text without a number."""
        cells = self.columns[column] if column < len(self.columns) else []
        return bool(cells) and all(letters(cell).isalpha() for cell in cells)

    def has_points(self, column: int) -> bool:
        """Return whether each filled cell of a column is a number."""
        return all(_NUMBER.fullmatch(cell) for cell in self.columns[column] if cell)

    def may_have_ids(self, column: int) -> bool:
        """Return whether a column has different numbers or usernames, which Moodle writes in lowercase."""
        cells = [cell for cell in self.columns[column] if cell]
        are_ids = all(re.fullmatch(r"[a-z._-]+|[!-~]*\d[!-~]*", cell) for cell in cells)
        return are_ids and len(set(cells)) == len(cells) > 0


def layout(sheet: Sheet) -> Layout | None:
    """Return the layout of a Moodle grading worksheet, or None. Raises K8sLabError if its columns are ambiguous."""
    found = _by_titles(sheet) or _by_form(sheet)
    if found is None and _is_rearranged(sheet):
        raise K8sLabError(
            f"{sheet.name} is a Moodle worksheet whose columns were moved or removed, and in its language k8slab reads "
            "them by their position: download it again, and add it unchanged"
        )
    return found


def _is_rearranged(sheet: Sheet) -> bool:
    """Return whether a table without a worksheet's form has participants below a title for the maximum grade."""
    for row in range(min(len(sheet.rows) - 1, HEADER_ROWS)):
        if numbers(loose_titles(sheet, row), *words.MAXIMUM):
            matches = (_PARTICIPANT.fullmatch(cell.value) for cell in sheet.rows[row + 1])
            return any(match and letters(match[1]) in words.PARTICIPANT for match in matches)
    return False


def _by_titles(sheet: Sheet) -> Layout | None:
    """Return the layout of an English or German worksheet, whose columns may have been moved or removed."""
    found = header_with(sheet, "identifier|id", "grade|bewertung", "maximum grade|bestwertung")
    if found is None:
        return None
    header, titles = found
    loose = loose_titles(sheet, header)
    (grade, *_) = numbers(titles, "grade", "bewertung")
    return Layout(
        system="Moodle",
        header=header,
        ids=numbers(titles, "identifier", "id") + numbers(loose, *words.ADDRESS, *words.ID_NUMBER, *words.USERNAME),
        names=numbers(titles, "full name", "vollständiger name"),
        # Stored grades have IDs from these columns, so a further title here would rename their learners.
        person=first(titles, "email address", "e-mail-adresse", "username", "id number"),
        grades=(Column(grade, sheet.value(header, grade)),),
        feedback=first(titles, "feedback comments", "feedback als kommentar"),
        maximum=first(titles, "maximum grade", "bestwertung"),
        open=first(titles, "grade can be changed", "bewertung kann geändert werden"),
        when=first(titles, "last modified (submission)", "zuletzt geändert (abgabe)"),
        key=_participant_number,
        status=first(titles, "status"),
    )


def _by_form(sheet: Sheet) -> Layout | None:
    """Return the layout of a worksheet in any language, from the position and form of its columns."""
    word, rows = _participants(sheet)
    if not rows or not rows[0]:
        return None
    table = _Table(sheet, max(range(rows[0]), key=lambda row: len(titles_in(sheet, row).keys() - {""})), rows)
    is_known = word in words.PARTICIPANT
    maximum = first(table.titles, *words.MAXIMUM) or _maximum(table)
    if maximum is None or maximum < 2:
        return None
    if _NUMBER.fullmatch(table.columns[maximum][0]) and not table.has_points(maximum - 1):
        return None
    grade = maximum - 1
    times = [column for column in range(maximum + 1, len(table.columns)) if table.has_times(column)]
    if not is_known and len(times) < 2:
        return None
    status = _status(table, grade)
    has_names = (status or grade) > 1 and not has_addresses(table.columns[1])
    identity = range(2 if has_names else 1, status or grade)
    addresses = tuple(column for column in identity if has_addresses(table.columns[column]))
    addresses = numbers(table.titles, *words.ADDRESS) or addresses[:1]
    usernames, id_numbers = numbers(table.titles, *words.USERNAME), numbers(table.titles, *words.ID_NUMBER)
    ids = tuple(dict.fromkeys((0, *addresses, *id_numbers, *usernames)))
    unused = [column for column in identity if column not in ids and table.may_have_ids(column)]
    return Layout(
        system="Moodle",
        header=table.header,
        ids=ids,
        names=(1,) if has_names else (),
        person=next(iter(addresses + usernames + id_numbers), None),
        grades=(Column(grade, table.title(grade)),),
        feedback=_feedback(table, times),
        maximum=maximum,
        open=next((column for column in (maximum + 2, maximum + 1) if _is_open(table, column, times)), None),
        when=_submission_time(table, grade, times),
        key=_participant_number,
        status=status,
        group=_group(table, status, grade),
        due=_due_date(table, status, grade),
        warnings=() if is_known else _language_warnings(table, status, unused),
    )


def _participant_number(participant: str) -> str:
    return re.sub(r"\D+", "", participant)


def _participants(sheet: Sheet) -> tuple[str, list[int]]:
    """Return the most common word before a number in the first column, and the rows that have it."""
    rows: dict[str, list[int]] = defaultdict(list)
    for row in range(len(sheet.rows)):
        if match := _PARTICIPANT.fullmatch(sheet.value(row, 0)):
            rows[letters(match[1])].append(row)
    return max(rows.items(), key=lambda item: (len(item[1]), item[1]), default=("", []))


def _maximum(table: _Table) -> int | None:
    """Return the last column that has one number or scale for everyone, and is followed by words and a time."""
    for column in reversed(range(3, len(table.columns))):
        most, *others = set(table.columns[column])
        are_points = _NUMBER.fullmatch(most) and table.has_points(column - 1)
        is_followed = table.has_words(column + 1) and (table.has_times(column + 2) or table.has_times(column + 3))
        if not others and (are_points or "\n" in most) and is_followed:
            return column
    return None


def _is_open(table: _Table, column: int, times: list[int]) -> bool:
    """Return whether a column can be "Grade can be changed", which has two words and comes before the times."""
    return table.has_words(column) and len(set(table.columns[column])) <= 2 and all(column < one for one in times)


def _submission_time(table: _Table, grade: int, times: list[int]) -> int | None:
    """Return the first of two time columns. A single one is the grade's, unless a row without a grade has a time."""
    if len(times) == 1:
        pairs = zip(table.columns[times[0]], table.columns[grade], strict=True)
        return times[0] if any(time != "-" and not points for time, points in pairs) else None
    return next(iter(times), None)


def _feedback(table: _Table, times: list[int]) -> int | None:
    """Return the column with a known title for comments, or else the only column after the two times."""
    last = len(table.columns) - 1
    return first(table.titles, *words.FEEDBACK) or (last if times[1:2] == [last - 1] else None)


def _status(table: _Table, grade: int) -> int | None:
    """Return the status column. Raises K8sLabError if several columns can be that."""
    if known := first(table.titles, *words.STATUS):
        return known
    titled = numbers(table.titles, *words.FULL_NAME, *words.ID_NUMBER, *words.USERNAME, *words.GROUP, *words.MARKER)
    # Moodle gives each participant a status, and several have the same one, unlike a name.
    has_names = grade > 2 and len(set(table.columns[1])) * 2 > len(table.columns[1])
    possible = [
        column
        for column in range(2 if has_names else 1, grade)
        if column not in titled and all(table.columns[column])
        if not (has_addresses(table.columns[column]) or table.may_have_ids(column) or table.has_times(column))
    ]
    if len(possible) > 1:
        raise K8sLabError(
            f"{table.sheet.name} is a Moodle worksheet in a language in which k8slab cannot tell which of the columns "
            f"{table.quoted(possible)} is the status: change that title to Status. {_RETITLE}"
        )
    return next(iter(possible), None)


def _due_date(table: _Table, status: int | None, grade: int) -> int | None:
    """Return the column of the due date, which is the second of the three dates after the status."""
    if status and status + 3 < grade:
        dates = (table.has_times(status + step, "") or table.has_times(status + step) for step in (1, 2, 3))
        if all(dates):
            return status + 2
    return first(table.titles, *words.DUE_DATE)


def _group(table: _Table, status: int | None, grade: int) -> int | None:
    """Return the group column. Raises K8sLabError if it cannot be told from the marker's."""
    optional = range(status + 1, grade) if status else range(0)
    if known := [column for column in numbers(table.titles, *words.GROUP) if column in optional]:
        return known[0]
    # Moodle gives each participant a group, if only the default one, but not always a marker.
    possible = [column for column in optional if all(table.columns[column]) and not table.has_times(column)]
    possible = [column for column in possible if column not in numbers(table.titles, *words.MARKER)]
    if possible == [grade - 1]:
        raise K8sLabError(
            f"{table.sheet.name} is a Moodle worksheet in a language in which k8slab cannot tell whether the column "
            f"{table.quoted(possible)} has groups or markers: change its title to Group or Marker. {_RETITLE}"
        )
    return next(iter(possible), None)


def _language_warnings(table: _Table, status: int | None, unused: list[int]) -> tuple[str, ...]:
    """Return what the instructor must know about a worksheet in a language that `moodle_words` lacks."""
    warnings = ["k8slab does not know this worksheet's language, so it cannot tell drafts and locked grades"]
    if status:
        warnings[0] += f"; it took the column {table.quoted([status])} for the status"
    if unused:
        warnings.append(
            f"k8slab did not use {table.quoted(unused)} to identify learners: if it should, change the title to "
            f"ID number or Username. {_RETITLE}"
        )
    return tuple(warnings)
