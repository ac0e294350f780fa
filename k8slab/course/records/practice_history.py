"""The learner's history of exams and incidents, from which the home page and adaptive draws are computed.

| Key in the records | Fields |
|---|---|
| `exam/cka-7` | `practice`, `seed`, `domain`, and after the end `finished` and `percent` |
| `task/TEMPLATE` | `domains` by exam, the latest `seed`, and after a check the `score` from 0 to 1 |
| `incident/incident-7-level-2` | `practice`, `seed`, `level`, `draw`, `hints`, `score` |
| `fault/KIND` | the latest `seed`, `score` |
"""

from __future__ import annotations

from pathlib import Path

from k8slab.base.i18n.editions import course_root
from k8slab.course.records.results import Records


def records_here() -> Records:
    """Return the records of the course that contains the running notebook. Elsewhere they are not stored."""
    return Records(course_root(Path.cwd()))


def priorities(records: Records, kind: str) -> dict[str, int]:
    """Return a rank for each exam `task` or `fault` that the learner has seen. Unseen ones rank 0, and come first.

    Those that are not solved follow, then the solved ones. In both groups, the least recently seen comes first.
    """
    seen = records.read(kind)
    return {name: rank for rank, name in enumerate(sorted(seen, key=lambda name: seen[name].get("score") == 1), 1)}
