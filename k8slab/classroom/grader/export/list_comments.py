"""The comment that k8slab writes into a learning system's list, and how it recognises one in a later download."""

from __future__ import annotations

import html
import re
from collections.abc import Iterable

from k8slab.classroom.grader.model.result import NOT_SUBMITTED, WRONG_EXERCISE, Result

#: Some systems read comments as HTML, in which `<name>` would vanish.
_BRACKETS = str.maketrans("<>", "‹›")
_START = re.compile(r"(-?\d+(?:\.\d+)?) of (\d+(?:\.\d+)?) points\.")
_OPENING = re.compile(rf"{_START.pattern}(?: [\d.]+ (?:point was|points were) deducted for late submission\.)?")
#: The phrases that `comment` and `short_comment` put around the texts of a result.
_PHRASES = re.compile(r": -?[\d.]+ of [\d.]+\.|Not passed:|The submission could not be graded:|See the feedback page\.")
_TAG = re.compile(r"</?[a-zA-Z][^<>]*>")


def comment(result: Result) -> str:
    """Return a short comment with the points and failed checks.

    It starts with a number, so a spreadsheet does not read it as a formula.
    """
    lines = [_points(result)]
    if result.penalty:
        points_were = "point was" if result.penalty == 1 else "points were"
        lines.append(f"{result.penalty:g} {points_were} deducted for late submission.")
    lines += [f"{text}." if text[-1:].isalnum() else text for text in result.comments]
    for test in result.tests:
        if result.parts:
            lines.append(f"{test['title']}: {test['score']:g} of {test['max_score']:g}.")
        elif test["status"] != "passed" and result.verdict != NOT_SUBMITTED:
            lines.append(f"Not passed: {test['title']}. {test.get('hint') or ''}".strip())
    if result.verdict not in ("graded", NOT_SUBMITTED) and (not result.tests or result.verdict == WRONG_EXERCISE):
        lines.append(f"The submission could not be graded: {result.message or result.verdict}.")
    return " ".join(lines).translate(_BRACKETS)


def short_comment(result: Result) -> str:
    """Return the comment for a file whose encoding cannot hold the full one."""
    return f"{_points(result)} See the feedback page."


def _points(result: Result) -> str:
    return f"{round(result.score, 2):g} of {round(result.max_score, 2):g} points."


def plain_text(cell: str) -> str:
    """Return a comment without the HTML that a system may have put around it. A picture leaves a trace.

    >>> plain_text('<p dir="ltr">A &amp; B<br></p>'), plain_text('<img src="a.png">')
    ('A & B', '[img]')
    """
    cell = re.sub(r"<(img|audio|video)\b[^<>]*>", r"[\1]", cell)
    return " ".join(html.unescape(_TAG.sub(" ", cell)).split())


def stated_points(text: str) -> tuple[float, float] | None:
    """Return the score and the maximum with which a comment starts, or None."""
    found = _START.match(text)
    return (float(found[1]), float(found[2])) if found else None


def is_generated(text: str, result: Result, pages: Iterable[str] = ()) -> bool:
    """Return whether a comment has our form, and no words but those of a result and of earlier feedback pages."""
    if not (opening := _OPENING.match(text)):
        return False
    known = [*result.comments, result.message, result.verdict]
    known += [test.get(part) or "" for test in result.tests for part in ("title", "hint")]
    for page in pages:
        page = re.sub(r"(?s)<(style|figure)>.*?</\1>|</?code>", " ", page)
        known += map(html.unescape, _TAG.split(page))
    rest = _words(text[opening.end() :])
    # `comment` ends each text with a period, which can complete one of the phrases.
    for words in sorted({_words(f"{one}.") for one in known}, key=lambda one: (-len(one), one)):
        rest = rest.replace(words, "")
    return not rest


def _words(text: str) -> str:
    """Return the words of a text without our phrases, each in brackets, so that a search finds only whole words."""
    text = _PHRASES.sub(" ", text)
    return "".join(f"[{word}]" for word in re.findall(r"\w+", text.casefold()))
