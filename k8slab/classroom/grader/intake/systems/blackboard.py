"""Blackboard's "Download assignment files": `HW1_ada_attempt_2026-01-30-15-00-00_exercise.ipynb`.

Each attempt has a metadata file (`..._attempt_2026-01-30-15-00-00.txt`) whose first line ends with the login in
parentheses. Its labels are localized. The file shows where a login that contains `_` begins.
"""

from __future__ import annotations

import re
from datetime import datetime

from k8slab.classroom.grader.intake.systems.claim import ABOVE, About, Claim, Person, System

_PATH = re.compile(ABOVE + r"([^/]+)_([^_/]+)_attempt_(\d{4}(?:-\d\d){5})(?:_([^/]+)|\.txt)")
_NAME = re.compile(r"(?:[^:]*:)?\s*(.*?)\s*\(([^()]+)\)\s*")


def _claim(path: str) -> Claim | None:
    match = _PATH.fullmatch(path)
    if not match:
        return None
    task, login, moment, file = match.groups()
    try:
        when = datetime.strptime(moment, "%Y-%m-%d-%H-%M-%S")
    except ValueError:
        return None
    # `task` may include the start of the login, but together the two identify one learner and one assignment.
    return Claim(f"{task}_{login}", file or "", id=login, attempt=moment, when=when)


def _is_note(path: str) -> bool:
    claim = _claim(path)
    return claim is not None and not claim.file


def _people(texts: dict[str, str]) -> dict[About, list[Person]]:
    found = {}
    for path, text in texts.items():
        claim, match = _claim(path), _NAME.fullmatch(text.strip().split("\n")[0])
        if match:
            found[claim.about] = [Person(match[2], match[1])]
    return found


SYSTEM = System("Blackboard", _claim, _is_note, _people, is_unmistakable=True)
