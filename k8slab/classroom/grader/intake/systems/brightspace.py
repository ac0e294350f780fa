"""Brightspace's download: `39786-640693 - Learner A - Mar 1, 2026 926 PM/exercise.ipynb`, plus `index.html`.

The numbers are the user's and the assignment's. Each attempt has a folder, or a prefix that ends in ` - `. Its time is
local and localized, and lacks the colon. No export has the user's number, so a submission has no key: a roster's row
is found by the name.
"""

from __future__ import annotations

import functools
import re
from contextlib import suppress
from datetime import datetime

from k8slab.classroom.grader.intake.systems.claim import ABOVE, Claim, System
from k8slab.classroom.grader.lms.dates import DateError, read_time

_WITHIN_PART = r"(?:(?! - )[^/])*?"
_PATH = re.compile(
    ABOVE + r"(?P<user>\d+)-(?P<task>\d+) - (?P<name>[^/]+?) - "
    rf"(?P<day>{_WITHIN_PART}\d{{4}}{_WITHIN_PART})\s(?P<hour>\d\d?)(?:[:_.]| ?h ?| )?(?P<minute>\d\d)"
    r"(?:\s?(?P<half>[AaPp])\.?\s?[Mm]\.?)?(?P<copy> ?\(\d+\))?(?:/| - )(?P<file>.+)"
)


def _claim(path: str) -> Claim | None:
    match = _PATH.fullmatch(path)
    if not match:
        return None
    half = f" {match['half'].upper()}M" if match["half"] else ""
    time = f"{match['day']} {match['hour']}:{match['minute']}{half}"
    when = _when(time)
    attempt = (when.isoformat() if when else time) + (match["copy"] or "")
    name = match["name"].strip()
    return Claim("", match["file"], f"{name}_{match['user']}", name, match["task"], attempt, when)


@functools.lru_cache(maxsize=4096)
def _when(text: str) -> datetime | None:
    """Parse the time of an attempt, or return None if it is unreadable or ambiguous."""
    # The usual English form is tried first, because the parser for all languages is much slower.
    with suppress(ValueError):
        return datetime.strptime(text, "%b %d, %Y %I:%M %p")
    with suppress(DateError):
        return read_time(text)
    return None


def _is_note(path: str) -> bool:
    return path.rpartition("/")[2] == "index.html" and _claim(path) is None


def _back(place: str, file: str) -> str:
    """Return the path of a feedback file. Brightspace finds the learner by the attempt's folder or prefix."""
    match = _PATH.fullmatch(place)
    return place[match.start("user") : match.start("file")] + file if match else ""


SYSTEM = System("Brightspace", _claim, _is_note, back=_back, is_unmistakable=True)
