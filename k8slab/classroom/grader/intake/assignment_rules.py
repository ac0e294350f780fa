"""The ``[assignments.NAME]`` tables of ``course.toml``: exercises and their weights, deadlines, groups and access."""

from __future__ import annotations

import math
from collections.abc import Collection
from datetime import date, datetime
from pathlib import Path
from typing import Any, NamedTuple

import msgspec

from k8slab.classroom.grader.intake.access import Access, checked_code
from k8slab.classroom.grader.intake.sources import TABLES, read_tables
from k8slab.classroom.grader.model.late_penalty import Rule, rule
from k8slab.classroom.grader.model.submission import safe_name
from k8slab.errors import K8sLabError


class Assignment(NamedTuple):
    """An assignment. ``weights`` has each exercise's points in it, or None to use the points of its checks."""

    name: str
    title: str
    weights: dict[str, float | None]
    late: Rule | None = None
    groups: bool = False

    @property
    def has_total(self) -> bool:
        """Whether the assignment has a result of its own, in addition to those of its exercises."""
        return self.name not in self.weights


class _Table(msgspec.Struct, forbid_unknown_fields=True):
    title: str = ""
    exercises: list[str] | dict[str, float] | None = None
    due: str = ""
    late: str = ""
    groups: bool = False
    opens: str = ""
    code: str = ""


def read_assignments(rubrics: Path | None, exercises: Collection[str]) -> dict[str, Assignment]:
    """Return the assignment of each exercise that belongs to one. Raises K8sLabError."""
    found: dict[str, Assignment] = {}
    for name, table in read_tables(rubrics, "assignments").items():
        try:
            assignment = _assignment(name, table, exercises)
            for exercise in assignment.weights:
                if found.setdefault(exercise, assignment) is not assignment:
                    raise K8sLabError(f"{exercise} is also in {found[exercise].name}: list it in one assignment only")
        except K8sLabError as error:
            raise K8sLabError(f"{rubrics / TABLES}, [assignments.{name}]: {error}") from None
    return found


def read_access(rubrics: Path) -> dict[str, Access]:
    """Return the access of each exercise whose assignment has an opening time or a code. Raises K8sLabError.

    It is not a part of `Assignment`, which goes into gradebooks, reports and the grader's process.
    """
    found: dict[str, Access] = {}
    for name, raw in read_tables(rubrics, "assignments").items():
        table = _table(raw)
        if table.opens or table.code:
            found |= dict.fromkeys(table.exercises or [name], _access(table))
    return found


def _table(raw: dict[str, Any]) -> _Table:
    # TOML also allows a date without quotes.
    times = {key: str(raw[key]) for key in ("due", "opens") if isinstance(raw.get(key), date)}
    try:
        return msgspec.convert(raw | times, _Table)
    except msgspec.ValidationError as error:
        raise K8sLabError(f"{error}. The keys are {', '.join(_Table.__struct_fields__)}") from None


def _access(table: _Table) -> Access:
    try:
        opens = datetime.fromisoformat(table.opens).astimezone() if table.opens else None
    except (ValueError, OverflowError):
        raise K8sLabError(f"opens: {table.opens!r} is not a time such as '2026-02-10 09:00'") from None
    return Access(opens, checked_code(table.code))


def _assignment(name: str, raw: dict[str, Any], exercises: Collection[str]) -> Assignment:
    table = _table(raw)
    _access(table)
    listed = table.exercises or [name]
    weights: dict[str, float | None] = dict(listed) if isinstance(listed, dict) else dict.fromkeys(listed)
    for exercise, weight in weights.items():
        if exercise not in exercises:
            raise K8sLabError(f"there is no exercise {exercise!r}: set `exercises` to some of {', '.join(exercises)}")
        if weight is not None and not 0 < weight < math.inf:
            raise K8sLabError(f"the weight of {exercise} must be a number above zero")
    if name in exercises and weights != {name: None}:
        raise K8sLabError("an exercise has the same name: rename the assignment")
    if name != safe_name(name):
        raise K8sLabError(f"the name is used for files: change it to {safe_name(name)}, and add a `title`")
    return Assignment(name, table.title or name, weights, rule(table.due, table.late, prefix=""), table.groups)
