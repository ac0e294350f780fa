"""The counts of what a learner does in a lesson's guided view, which `k8slab course check` prints."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping
from typing import Any

from k8slab.course.lessons.cell_roles import kinds
from k8slab.course.lessons.short_tasks import MARKER, ShortTask

RUN, QUESTION, FIND_OUT, TASK, MANIFEST, CHALLENGE = KINDS = (
    "Run",
    "question",
    "Find out",
    "short task",
    "whole manifest",
    "challenge",
)
_BY_ROLE = {"run": RUN, "question": QUESTION, "task": TASK, "challenge": CHALLENGE}
_MANIFEST = re.compile(r"^apiVersion: ", re.M)


def count_actions(cells: list[dict[str, Any]], tasks: Mapping[str, ShortTask]) -> Counter[str]:
    """Count a lesson's cells by what they ask for. The set-up and the cells that run by themselves do not count."""
    counts: Counter[str] = Counter()
    cells = [cell for cell in cells if "instructor" not in cell.get("metadata", {}).get("tags", ())]
    for cell, (role, _is_hidden) in zip(cells, kinds(cells), strict=True):
        source = "".join(cell["source"])
        task = tasks.get(marker[1]) if role == "task" and (marker := MARKER.search(source)) else None
        if task is not None and task.find is not None:
            counts[FIND_OUT] += 1
        elif task is not None and len(_MANIFEST.findall(task.answer)) > len(_MANIFEST.findall(source)):
            counts[MANIFEST] += 1
        elif role in _BY_ROLE:
            counts[_BY_ROLE[role]] += 1
    return counts


def run_share(counts: Counter[str]) -> float:
    """Return the share of the actions that are only a press of Run."""
    return counts[RUN] / max(counts.total(), 1)


def describe(counts: Counter[str]) -> str:
    """Return the counts as one line."""
    others = "".join(f", {kind} {counts[kind]}" for kind in KINDS[1:])
    return f"actions: {RUN} {counts[RUN]} of {counts.total()} ({run_share(counts):.0%}){others}"
