"""Sakai's "Download all": `HW1/Byron, Ada(ada)/Submission attachment(s)/exercise.ipynb`, plus `timestamp.txt`.

Folder names are localized, and times are in UTC. The instructor's earlier feedback is in the same tree.
"""

from __future__ import annotations

import re
from datetime import datetime

from k8slab.classroom.grader.intake.systems.claim import ABOVE, About, Claim, Person, System

_PATH = re.compile(ABOVE + r"(?:([^/]+)/)?([^/]*)\(([^()/]+)\)/([^/]+\([^()/]*\))/(.+)")
_NOTE = re.compile(
    ABOVE + r"(?:([^/]+)/)?([^/]*)\(([^()/]+)\)/(timestamp\.txt|comments\.txt|feedbackText\.html|Feedback[^/]*/.+)"
)


def _claim(path: str) -> Claim | None:
    match = _PATH.fullmatch(path)
    if not match or match[4].startswith("Feedback"):
        return None
    task, name, login, _label, file = match.groups()
    surname, _, first = name.partition(", ")
    return Claim(login, file, id=login, name=f"{first} {surname}".strip(), task=task or "")


def _is_note(path: str) -> bool:
    return bool(_NOTE.fullmatch(path)) or path.rpartition("/")[2] in ("grades.csv", "grades.xls", "grades.xlsx")


def _people(texts: dict[str, str]) -> dict[About, list[Person]]:
    found = {}
    for path, text in texts.items():
        match, digits = _NOTE.fullmatch(path), re.sub(r"\D", "", text)
        if match and match[4] == "timestamp.txt" and len(digits) >= 14:
            try:
                found[match[3], match[1] or "", ""] = [
                    Person(when=datetime.strptime(f"{digits[:14]}+0000", "%Y%m%d%H%M%S%z"))
                ]
            except ValueError:
                continue
    return found


def _back(place: str, file: str) -> str:
    match = _PATH.fullmatch(place)
    if not match:
        return ""
    start = match.start(1) if match[1] else match.start(2)
    return f"{place[start : match.start(4)]}Feedback Attachment(s)/{file}"


SYSTEM = System("Sakai", _claim, _is_note, _people, back=_back)
