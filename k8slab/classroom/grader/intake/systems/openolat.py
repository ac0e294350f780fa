"""OpenOLAT's group tasks: `Ada_Byron_ada/2_submissions/exercise.ipynb`. Revisions are in `4_revisions_1/` and so on."""

from __future__ import annotations

import re

from k8slab.classroom.grader.intake.systems.claim import ABOVE, Claim, System

_PATH = re.compile(ABOVE + r"([^/]+)/\d+_(submissions|revisions_(\d+))/(.+)")


def _claim(path: str) -> Claim | None:
    match = _PATH.fullmatch(path)
    if not match:
        return None
    return Claim(match[1], match[4], id=match[1], attempt=f"{int(match[3] or 0):06}")


def _back(place: str, file: str) -> str:
    """Return the path of a feedback file, in a folder named after the login (the last part of the learner's folder
    name).
    """
    match = _PATH.fullmatch(place)
    return f"{match[1].rpartition('_')[2]}/{file}" if match else ""


SYSTEM = System("OpenOLAT", _claim, back=_back)
