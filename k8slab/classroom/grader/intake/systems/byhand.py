"""Manually named submissions: `ada.ipynb`, `ada.yaml`, `ada.zip`, `ada.tar.gz`, or a folder `ada/`."""

from __future__ import annotations

import re

from k8slab.classroom.grader.intake import archives
from k8slab.classroom.grader.intake.file_names import is_notebook, is_yaml
from k8slab.classroom.grader.intake.repositories import is_project_name
from k8slab.classroom.grader.intake.systems.claim import Claim, System


def _claim(path: str) -> Claim | None:
    first, _, rest = path.partition("/")
    learner = "" if first.startswith(".") else first if rest else _learner_of_file(first)
    return Claim(learner, rest or first, id=learner) if learner else None


def _learner_of_file(name: str) -> str:
    if is_notebook(name):
        return re.sub(r"(?i)(.*)\.ipynb.*", r"\1", name)
    if is_yaml(name) and not is_project_name(name):
        return re.sub(r"(?i)\.ya?ml(\.txt)?$", "", name)
    return archives.stem(name) if archives.is_archive(name) else ""


SYSTEM = System("by hand", _claim)
