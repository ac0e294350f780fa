"""ILIAS exercise downloads: `Byron_Ada_ada_2345678/exercise.ipynb` (surname, first name, login, user ID)."""

from __future__ import annotations

import re

from k8slab.classroom.grader.intake.systems.claim import ABOVE, Claim, System, have_user_ids

_PATH = re.compile(ABOVE + r"([^/]+_[^/]+_[^/_]+)_([1-9]\d+)/(.+)")


def _claim(path: str) -> Claim | None:
    match = _PATH.fullmatch(path)
    return Claim(match[2], match[3], id=f"{match[1]}_{match[2]}") if match else None


def _back(place: str, file: str) -> str:
    match = _PATH.fullmatch(place)
    return f"{match[1]}_{match[2]}/{file}" if match else ""


SYSTEM = System("ILIAS", _claim, plausible=have_user_ids, back=_back)
