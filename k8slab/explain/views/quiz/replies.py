"""A learner's reply to a quiz question: read from a form's field, and worded for a page."""

from __future__ import annotations

import re

from k8slab.base.i18n import _, translate
from k8slab.explain.quiz.model import Key, Prompt, Reply

#: The largest number or time that can be typed.
LARGEST = 999_999


def parse_reply(prompt: Prompt, text: str) -> Reply | None:
    """Return the reply that a form has sent, or None if the field is empty or the question has no such reply."""
    if prompt.form == "choice":
        return text if text in prompt.choices else None
    if not re.fullmatch(r"\d{1,6}", text.strip()):
        return None
    number = int(text)
    return None if prompt.form == "line" and not 1 <= number <= len(prompt.listing) else number


def reply_text(prompt: Prompt, reply: Reply | None) -> str:
    """Return a reply in the current language, such as "3", "40 s" or "Line 9". It may have code between backticks."""
    if reply is None:
        return _("No answer")
    if isinstance(reply, str):
        return translate(reply)
    if prompt.form == "line":
        return _("Line {number}").format(number=reply)
    return _("{seconds} s").format(seconds=reply) if prompt.form == "seconds" else str(reply)


def tolerance_text(prompt: Prompt, key: Key) -> str:
    """Return a sentence that names the other right replies, or "" if there are none."""
    if key.low is not None and key.high is not None:
        return _("Any time from {low} to {high} s is right.").format(low=key.low, high=key.high)
    others = [reply_text(prompt, one) for one in key.also if one != key.answer]
    if prompt.form == "line" and len(others) > 1:
        lines = _ranges({one for one in (key.answer, *key.also) if isinstance(one, int)})
        return _("Any of these lines is right: {lines}.").format(lines=lines)
    return _("Also right: {answers}.").format(answers=_(", ").join(others)) if others else ""


def _ranges(numbers: set[int]) -> str:
    """Format numbers with their runs joined.

    >>> _ranges({3, 4, 5, 9})
    '3–5, 9'
    """
    starts = sorted(one for one in numbers if one - 1 not in numbers)
    ends = sorted(one for one in numbers if one + 1 not in numbers)
    return ", ".join(str(start) if start == end else f"{start}–{end}" for start, end in zip(starts, ends, strict=True))
