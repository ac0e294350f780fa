"""nbgrader's folders: `submitted/ada/hw1/hw1.ipynb`, and `inbound/ada+hw1+2026-01-31 15:00:00.000000 UTC+x/`.

The second form comes from nbgrader's exchange, which keeps every attempt. `timestamp.txt` has the submission time.
`nbgrader release_feedback` needs that file and `submission_secret.txt` next to each feedback page.
"""

from __future__ import annotations

import re
from datetime import UTC, datetime
from urllib.parse import unquote

from k8slab.classroom.grader.intake.systems.claim import ABOVE, About, Claim, Person, System
from k8slab.classroom.grader.model.submission import HUB_SYSTEM

TIMESTAMP, SECRET = RECEIPT = "timestamp.txt", "submission_secret.txt"
_MOMENT = r"\d{4}-\d\d-\d\d \d\d[:_]\d\d[:_]\d\d(?:\.\d+)? ?\w*"
#: nbgrader splits the name from the right, so only the login can have a plus.
_EXCHANGE = re.compile(ABOVE + rf"([^/]+)\+([^/+]+)\+({_MOMENT})(\+[^/]*)?/(.+)")
_SUBMITTED = re.compile(ABOVE + r"submitted/([^/]+)/([^/]+)/(.+)")


def _claim(path: str) -> Claim | None:
    if match := _EXCHANGE.fullmatch(path):
        learner, task, moment, suffix, file = match.groups()
        # k8slab's hub numbers the versions, and percent-encodes the logins.
        if re.fullmatch(r"\+v\d+", suffix or "") and unquote(learner).isprintable():
            learner = unquote(learner)
        return Claim(learner, file, id=learner, task=task, attempt=moment, when=_when(moment))
    if match := _SUBMITTED.fullmatch(path):
        return Claim(match[1], match[3], id=match[1], task=match[2])
    return None


def _when(text: str) -> datetime | None:
    """Parse an nbgrader timestamp, or return None.

    A zone other than UTC gives a naive time, because zone names are ambiguous.
    """
    match = re.match(r"(\d{4}-\d\d-\d\d)[ T](\d\d)[:_](\d\d)[:_](\d\d)(?:\.\d+)?\s*(\w*)", text.strip())
    if not match:
        return None
    try:
        moment = datetime.fromisoformat(f"{match[1]} {match[2]}:{match[3]}:{match[4]}")
    except ValueError:
        return None
    return moment.replace(tzinfo=UTC) if match[5] in ("", "UTC") else moment


def _is_note(path: str) -> bool:
    return path.rpartition("/")[2] in RECEIPT and _claim(path) is not None


def _people(texts: dict[str, str]) -> dict[About, list[Person]]:
    receipts: dict[About, dict[str, str]] = {}
    for path, text in texts.items():
        if (claim := _claim(path)) and claim.file in RECEIPT:
            receipts.setdefault(claim.about, {})[claim.file] = text
    return {
        about: [Person(when=_when(files.get(TIMESTAMP, "")), receipt=tuple(files.items()))]
        for about, files in receipts.items()
    }


def _back(place: str, file: str) -> str:
    """Return the path of a feedback file. nbgrader distributes the files in `feedback/LEARNER/ASSIGNMENT/`."""
    match = _EXCHANGE.fullmatch(place) or _SUBMITTED.fullmatch(place)
    return f"feedback/{match[1]}/{match[2]}/{file}" if match else ""


SYSTEM = System(HUB_SYSTEM, _claim, _is_note, _people, back=_back)
