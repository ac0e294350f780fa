"""The output formats of `psql`."""

from __future__ import annotations

import csv
import io
from html import escape
from typing import Any


def aligned(reply: dict[str, Any], plain: bool, bare: bool, sign: str = "|", null: str = "") -> str:
    """Format rows in psql's aligned or unaligned format.

    Args:
        reply: the server's reply, with `columns` and `rows`.
        plain: whether the output is unaligned (`-A`).
        bare: whether to print only the rows (`-t`).
        sign: the field separator for unaligned output (`-F`).
        null: the text to print for NULL.
    """
    heads, rows = reply["columns"], [[null if each is None else str(each) for each in row] for row in reply["rows"]]
    if plain:
        lines = [sign.join(row) for row in (rows if bare else [heads, *rows])]
        return "".join(line + "\n" for line in lines) + ("" if bare else _count(len(rows)))
    widths = [max(len(part) for line in [heads, *rows] for part in line[at].split("\n")) for at in range(len(heads))]
    numeric = reply.get("numeric") or [False] * len(heads)
    title = "" if bare else reply.get("title", "")
    text = f"{'':{max(sum(widths) + 3 * len(widths) - 1 - len(title), 0) // 2}}{title}\n" if title else ""
    if not bare:
        text += "|".join(_centred(head, width) for head, width in zip(heads, widths, strict=True)) + "\n"
        text += "+".join("-" * (width + 2) for width in widths) + "\n"
    for row in rows:
        text += _lines(row, widths, numeric)
    if reply.get("bare") and not bare:
        return text + reply.get("foot", "") + "\n"
    return text + ("\n" if bare else _count(len(rows)) + "\n")


def _lines(row: list[str], widths: list[int], numeric: list[bool]) -> str:
    """Format one row. A multi-line cell continues on further lines, marked with `+`."""
    cells, text = [cell.split("\n") for cell in row], ""
    for number in range(max(map(len, cells))):
        line = ""
        for at, (cell, width) in enumerate(zip(cells, widths, strict=True)):
            part = cell[number] if number < len(cell) else ""
            goes_on, last = number + 1 < len(cell), at + 1 == len(cells)
            padded = f"{part:>{width}}" if numeric[at] else part if last and not goes_on else f"{part:<{width}}"
            line += f" {padded}" + ("+" if goes_on else "" if last else " ") + ("" if last else "|")
        text += line + "\n"
    return text


def expanded(reply: dict[str, Any], bare: bool, null: str = "") -> str:
    """Format rows in expanded mode (`\\x`), with each column on its own line."""
    heads, rows = reply["columns"], [[null if each is None else str(each) for each in row] for row in reply["rows"]]
    if not rows:
        return "" if bare else "(0 rows)\n\n"
    width = max(map(len, heads))
    most = max(len(cell) for row in rows for cell in row)
    text = f"{reply['title']}\n" if reply.get("title") and not bare else ""
    for number, row in enumerate(rows, 1):
        if not bare:
            text += _record(number, width, most) + "\n"
        elif number > 1:
            text += f"{'':-<{width + 1}}+{'':-<{most + 1}}\n"
        text += "".join(f"{head:<{width}} | {cell}\n" for head, cell in zip(heads, row, strict=True))
    return text + "\n"


def separated(reply: dict[str, Any], bare: bool) -> str:
    """Format rows as CSV."""
    text = io.StringIO()
    csv.writer(text, lineterminator="\n").writerows([*([] if bare else [reply["columns"]]), *reply["rows"]])
    return text.getvalue()


def _record(number: int, heads: int, cells: int) -> str:
    """Return the header line of a record in expanded mode, padded to the width of the columns."""
    head = f"-[ RECORD {number} ]"
    line = f"{head:-<{heads + 1}}"
    line += "+" if len(line) == heads + 1 else ""
    return f"{line:-<{heads + cells + 3}}" if len(line) < heads + cells + 3 else line


def _centred(head: str, width: int) -> str:
    left = (width - len(head)) // 2
    return f" {'':{left}}{head}{'':{width - len(head) - left}} "


def _count(rows: int) -> str:
    return f"({rows} row{'' if rows == 1 else 's'})\n"


def web(reply: dict[str, Any], bare: bool) -> str:
    """Format rows as an HTML table (`-H`)."""
    numeric = reply.get("numeric") or [False] * len(reply["columns"])
    text = '<table border="1">\n'
    if not bare:
        text += "  <tr>\n" + "".join(f'    <th align="center">{escape(head)}</th>\n' for head in reply["columns"])
        text += "  </tr>\n"
    for row in reply["rows"]:
        cells = zip(row, numeric, strict=True)
        text += '  <tr valign="top">\n' + "".join(
            f'    <td align="{"right" if right else "left"}">{escape(str(cell or "")) or "&nbsp; "}</td>\n'
            for cell, right in cells
        )
        text += "  </tr>\n"
    return text + "</table>\n" + ("" if bare else f"<p>{_count(len(reply['rows'])).strip()}<br />\n</p>\n")
