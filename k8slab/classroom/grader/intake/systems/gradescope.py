"""Gradescope's "Export submissions": `assignment_55_export/submission_409/exercise.ipynb`.

`submission_metadata.yml` lists the submitters, with one entry per folder. Its keys keep Ruby's leading colon. A team is
a list of several people.
"""

from __future__ import annotations

import re
from datetime import datetime
from typing import Any

from k8slab.classroom.grader.intake.systems.claim import ABOVE, About, Claim, Person, System, have_user_ids
from k8slab.kube.api import yaml_reader

_PATH = re.compile(ABOVE + r"(submission_\d+)/(.+)")


def _claim(path: str) -> Claim | None:
    match = _PATH.fullmatch(path)
    return Claim(match[1], match[2], id=match[1]) if match else None


def _is_note(path: str) -> bool:
    return path.rpartition("/")[2] == "submission_metadata.yml" and not _claim(path)


def _people(texts: dict[str, str]) -> dict[About, list[Person]]:
    found = {}
    for text in texts.values():
        try:
            # A student ID may begin with 0, and Ruby's tags have no meaning here.
            table = yaml_reader.load(text, as_text=True)
        except yaml_reader.YamlError:
            continue
        for folder, about in (table if isinstance(table, dict) else {}).items():
            if isinstance(about, dict):
                found[str(folder), "", ""] = _submitters(about)
    return found


def _submitters(about: dict[str, Any]) -> list[Person]:
    people = about.get(":submitters")
    when = _moment(about.get(":created_at"))
    found = []
    for one in people if isinstance(people, list) else []:
        if isinstance(one, dict):
            known = str(one.get(":sid") or one.get(":email") or "")
            found.append(Person(known, str(one.get(":name") or ""), when))
    return found or [Person(when=when)]


def _moment(value: Any) -> datetime | None:
    try:
        return datetime.fromisoformat(str(value).replace(" Z", "+00:00").replace(" UTC", "+00:00"))
    except ValueError:
        return None


SYSTEM = System("Gradescope", _claim, _is_note, _people, have_user_ids)
