"""Messages between the supervisor and the check server, as plain data."""

from __future__ import annotations

from typing import Any, NamedTuple

import msgspec

#: A busy machine lets a process wait; only one that waits so many times its limit is stopped for that.
PATIENCE = 10
#: Before the name of an answer that a check has only applied: how it is written decided nothing.
APPLIED = "applied "


class Evidence(NamedTuple):
    """What the worker found: answers as plain data, files that they name, and the journal of `lab`.

    ``scenario`` is the text of the file that prepares the exercise's lab, where it has one; ``own`` are the learner's
    own values, where the exercise gives each learner others; ``code`` tells of controllers and plugins (``lent.py``).
    """

    answers: dict[str, Any]
    files: dict[str, str]
    journal: str | None
    scenario: str = ""
    own: dict[str, Any] = {}
    code: Any = ()


class Question(msgspec.Struct):
    """What is to be judged: the checks of these names (none: all) with the seed of their clusters.

    ``seconds`` of CPU time are what a check may take; ``known`` are earlier measurements.
    """

    evidence: Evidence
    seed: int
    seconds: float
    checks: list[str] = []
    known: dict[str, Any] = {}


class Learnt(NamedTuple):
    """What others need as well: measurements by name, clusters by order, and which answers decided the verdict.

    ``seen`` is None where something else decided it: a limit, or a mistake.
    """

    measured: dict[str, Any]
    labs: dict[str, int]
    seen: list[str] | None
