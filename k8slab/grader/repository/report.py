"""The data that the supervisor and the jailed worker exchange about a learner's files, and the places in feedback."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

import msgspec

#: The forms of a submission.
MANIFESTS, KUSTOMIZATION, CHART = "manifests", "kustomization", "chart"
#: The file in which the worker receives a `Bundle`, and the variable in which it returns a `Report`.
BUNDLE, VARIABLE = "submitted-files.json", "_k8slab_files"
#: The maximum number of places that a failed check names.
MAX_PLACES = 5
_WORKLOADS = ("Pod", "ReplicaSet", "Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob")


class Bundle(msgspec.Struct):
    """The text of each file to grade by path, and their form and folder. ``answer`` is the name that checks read."""

    answer: str
    form: str
    place: str
    files: dict[str, str]


class Place(msgspec.Struct):
    """An object, with the file and line where it is written.

    ``errors`` are the API server's complaints about it on an empty cluster, each with its file and line. If that
    cluster only lacked something, such as a namespace, ``lacks`` has the words with which a check would report it.
    """

    kind: str
    name: str
    file: str
    line: int
    errors: list[str] = []
    lacks: str = ""

    def __str__(self) -> str:
        return f"{quoted(self.file)}, line {self.line}: {self.kind} {quoted(self.name)}"


class Report(msgspec.Struct):
    """The objects in a learner's files, or the reason why the files cannot be graded."""

    places: list[Place] = []
    refusal: str = ""

    def located(self, test: dict[str, Any]) -> dict[str, Any]:
        """Return a check's result. A failed one gets ``places``: where the objects that it concerns are written."""
        if test["status"] == "passed":
            return test
        errors = [error for one in self.places if one.lacks in test["output"] for error in one.errors]
        return {**test, "places": (errors or list(map(str, self._concerned(test))))[:MAX_PLACES]}

    def _concerned(self, test: dict[str, Any]) -> list[Place]:
        """Return the objects that a check's texts mention, or else all if they are few."""
        for text in (test["output"], f"{test['title']} {test.get('hint', '')}"):
            by_name = [one for one in self.places if _names(text, one)]
            by_kind = [one for one in self.places if _names_kind(text, one)]
            if found := [one for one in by_name if one in by_kind] or by_name or by_kind:
                return found
        return self.places if len(self.places) <= MAX_PLACES else []


def _names(text: str, one: Place) -> bool:
    """Return whether a text names an object. The name of a Pod begins with that of its workload."""
    name = re.escape(one.name)
    pattern = (
        rf"(?<![\w-]){name}(?!\w)" if one.kind in _WORKLOADS else rf"([`\"/]|{re.escape(one.kind)} ){name}(?![\w-])"
    )
    return bool(name and re.search(pattern, text))


def _names_kind(text: str, one: Place) -> bool:
    words = re.escape(one.kind) + ("|Pod|replica|container" if one.kind in _WORKLOADS else "")
    return bool(one.kind and re.search(rf"\b({words})s?\b", text))


def quoted(name: str) -> str:
    """Return a learner's file name as code in a message, on one line."""
    return "`" + re.sub(r"[`\s]", " ", name[:200]) + "`"


def listed(names: Sequence[str], most: int = 6) -> str:
    """Return the first of some file names for a message.

    >>> listed(["a.yaml", "b.yaml", "c.yaml"], 2)
    '`a.yaml`, `b.yaml` and 1 more'
    """
    return ", ".join(map(quoted, names[:most])) + (f" and {len(names) - most} more" if names[most:] else "")
