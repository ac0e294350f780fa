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
    r"(?: (?:students|learners|participants|points|possible|scores?))?(?:\s*[:：(].*)?",
    re.IGNORECASE,
)
#: These labels can also be a person's name or login.
_SHORT_LABELS = (
    *("sum", "mean", "avg", "max", "min", "count", "media", "média", "suma", "soma", "somme"),
    *("text", "string", "number", "integer", "address"),
)
#: A unit is in brackets, or is a sign such as `%` or `-`.
_UNIT = re.compile(r"\(.*\)|\[.*\]|\W+")
#: Unlike a name, a footnote has a number, a colon, or more than four words.
_SENTENCE = re.compile(r"\s\d|:\s|(?:\s+\S+){4}")
_NUMBER = re.compile(r"[\d.,]+[人名]?")


def learner_rows(sheet: Sheet, layout: Layout) -> list[int]:
    """Return the rows below the titles that have a learner's ID."""
    rows = [row for row in range(layout.header + 1, len(sheet.rows)) if row not in layout.test_users]
    rows = [row for row in rows if _ids(sheet, layout, row) and not _is_summary(sheet, layout, row)]
    doubtful = {row for row in rows if _may_be_summary(sheet, layout, row)}
    # A row such as "Mean" is a summary only if no learner's ID has that form.
    forms = {_form(_ids(sheet, layout, row)[0]) for row in rows if row not in doubtful}
    forms |= {"login"} if "name" in forms else set()
    return [row for row in rows if row not in doubtful or not forms or _form(_ids(sheet, layout, row)[0]) in forms]


def _ids(sheet: Sheet, layout: Layout, row: int) -> list[str]:
    cells = (sheet.value(row, column) for column in layout.ids)
    return [cell for cell in cells if cell and not _UNIT.fullmatch(cell)]


def _texts(sheet: Sheet, layout: Layout, row: int) -> list[str]:
    """Return a row's IDs and names, without the numbers, because a total may add those up."""
    cells = (sheet.value(row, column) for column in sorted({*layout.ids, *layout.names}))
    return [cell for cell in cells if cell and not _NUMBER.fullmatch(cell) and not _UNIT.fullmatch(cell)]


def _is_summary(sheet: Sheet, layout: Layout, row: int) -> bool:
    """Return whether a row repeats the titles, or has only labels such as "Total" in place of a person."""
    if layout.header >= 0 and all(sheet.value(row, one) == sheet.value(layout.header, one) for one in layout.ids):
        return True
    texts = _texts(sheet, layout, row)
    return bool(texts) and all(map(_LABEL.fullmatch, texts))


def _may_be_summary(sheet: Sheet, layout: Layout, row: int) -> bool:
    """Return whether a row has only labels that can be names too, or only a sentence."""
    texts = _texts(sheet, layout, row)
    cells = [cell.value for cell in sheet.rows[row] if cell.value.strip()]
    is_sentence = len(cells) == 1 and bool(_SENTENCE.search(cells[0]))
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
    return "number" if text.isdigit() else "name" if text.isalpha() and not text.islower() else "login"
