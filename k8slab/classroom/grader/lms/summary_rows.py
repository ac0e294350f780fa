"""Detection of the rows of a roster that are no person: totals, averages, units, repeated titles and footnotes."""

from __future__ import annotations

import re

from k8slab.classroom.grader.lms.exports.layout import Layout, letters
from k8slab.classroom.grader.lms.sheet import Sheet

_LABEL = re.compile(
    r"(?:(?:class|course|grand|overall) )?"
    r"(?:(?:sub)?totals?|averages?|median|maximum|minimum|std\.? ?dev|standard deviation|units?|weights?"
    r"|points|possible points|max\.? (?:points|score)|out of|number of"
    r"|summe|insgesamt|anzahl|effectif|gesamt(?:summe)?|durchschnitt|mittelwert|einheit|moyenne|promedio|totale|totaal|gemiddelde"
    r"|合计|合計|总计|總計|总分|平均分?|满分|итого)"
    r"(?:[\s:：(].*)?",
    re.IGNORECASE,
)
#: These labels can also be a person's name or login.
_SHORT_LABELS = "sum", "mean", "avg", "max", "min", "count", "media", "média", "suma", "soma", "somme", "text", "string"
#: A unit is in brackets, or is a sign such as `%` or `-`.
_UNIT = re.compile(r"\(.*\)|\[.*\]|\W+")
_NUMBER = re.compile(r"[\d.,]+[人名]?")


def learner_rows(sheet: Sheet, layout: Layout) -> list[int]:
    """Return the rows below the titles that have a learner's ID."""
    rows = [row for row in range(layout.header + 1, len(sheet.rows)) if row not in layout.test_users]
    rows = [row for row in rows if _ids(sheet, layout, row) and not _is_summary(sheet, layout, row)]
    if rows[2:] and _has_only_units(sheet, layout, rows):
        rows = rows[1:]
    if rows[2:] and _has_only_count(sheet, layout, rows):
        rows = rows[:-1]
    doubtful = {row for row in rows if _may_be_summary(sheet, layout, row)}
    # A row such as "Mean" is a summary only if no learner's ID has that form.
    forms = {_form(_ids(sheet, layout, row)[0]) for row in rows if row not in doubtful}
    return [row for row in rows if row not in doubtful or not forms or _form(_ids(sheet, layout, row)[0]) in forms]


def _ids(sheet: Sheet, layout: Layout, row: int) -> list[str]:
    cells = (sheet.value(row, column) for column in layout.ids)
    return [cell for cell in cells if cell and not _UNIT.fullmatch(cell)]


def _texts(sheet: Sheet, layout: Layout, row: int) -> list[str]:
    """Return a row's first cell, IDs and names, without the numbers, because a total may add those up."""
    cells = (sheet.value(row, column) for column in sorted({0, *layout.ids, *layout.names}))
    return [cell for cell in cells if cell and not _NUMBER.fullmatch(cell) and not _UNIT.fullmatch(cell)]


def _is_summary(sheet: Sheet, layout: Layout, row: int) -> bool:
    """Return whether a row repeats the titles, or has only labels such as "Total" in place of a person."""
    if layout.header >= 0 and all(sheet.value(row, one) == sheet.value(layout.header, one) for one in layout.ids):
        return True
    texts = _texts(sheet, layout, row)
    return bool(texts) and all(map(_LABEL.fullmatch, texts))


def _has_only_units(sheet: Sheet, layout: Layout, rows: list[int]) -> bool:
    """Return whether the first row has words in several columns in which most others have addresses or numbers."""
    are_ids = [
        [bool(re.search(r"[@\d]", sheet.value(row, column))) for row in rows]
        for column in layout.ids
        if sheet.value(rows[0], column)
    ]
    return len(are_ids) > 1 and all(not first and 2 * sum(others) > len(others) for first, *others in are_ids)


def _has_only_count(sheet: Sheet, layout: Layout, rows: list[int]) -> bool:
    """Return whether the last row's only ID is the number of the other rows, where their IDs are no such numbers."""
    *above, last = rows
    cells = {column: cell for column in layout.ids if (cell := sheet.value(last, column))}
    if len(cells) != 1:
        return False
    ((column, cell),) = cells.items()
    is_count = re.fullmatch(rf"{len(above)}(?:\s+[^\W\d]+|[人名])?", cell)
    return bool(is_count) and all(len(sheet.value(row, column)) > len(str(len(above))) + 1 for row in above)


def _may_be_summary(sheet: Sheet, layout: Layout, row: int) -> bool:
    """Return whether a row has only labels that can be names too, or only a sentence."""
    texts = _texts(sheet, layout, row)
    cells = [cell.value for cell in sheet.rows[row] if cell.value.strip()]
    is_sentence = len(cells) == 1 and len(cells[0].split()) > 1
    are_labels = bool(texts) and all(letters(text) in _SHORT_LABELS or _LABEL.fullmatch(text) for text in texts)
    return is_sentence or are_labels


def _form(text: str) -> str:
    """Return the kind of an ID, by which the IDs of one list are alike."""
    if " " in text:
        return "words"
    if "@" in text:
        return "address"
    if re.fullmatch(r"\d+[.,]\d+", text):
        return "fraction"
    return "login" if text.islower() else "name" if text.isalpha() else "number"
