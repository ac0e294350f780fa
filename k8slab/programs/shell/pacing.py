"""Pacing of shell loops: skips iterations of load generators, and throttles other busy loops.

Such a loop continues from a checkpoint with a new budget, so the budget alone does not limit it.
"""

from __future__ import annotations

import re
from bisect import bisect_right
from collections.abc import Sequence
from itertools import pairwise
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime.exchange import NO_NAME, Answer
from k8slab.programs.runtime.resolver import Lookup

if TYPE_CHECKING:
    from k8slab.programs.shell.run import Shell

QUESTION, UNKNOWN_NAME = 400, 2000
"""The cost in steps of one query to another container, and of a lookup of an unknown name.

An unknown name costs more because it is tried in each search domain.
"""
RECENT, COMPLETE = 150_000, 2_000_000
"""The steps allowed for a load generator's last iterations: for the tail of its log, and for all of it."""
MEASURED = 20_000
"""The number of steps that are measured before iterations are skipped."""
CREDIT, INCOME, SLOW = 2_000_000, 15_000, 1_000
"""A loop's rate limit in steps: the burst, the refill per second, and the rate once throttled.

The rates refer to lab time.
"""
SKIP = "skip"
"""The effect kind that marks the end of skipped iterations, and the answer key that records them."""
SKIPPED = "k8slab: {} iterations of this loop are skipped here."
SLOWED = "k8slab: this loop does too much without a pause, so the lab slows it down. Add a sleep to it."
_INTEGER = re.compile(r"-?(0|[1-9]\d{0,17})")


class _Mark(NamedTuple):
    """A snapshot of a shell at the start of an iteration.

    It holds the time, the steps, the integer variables, and the size of files and variables.
    """

    now: int
    work: int
    counters: dict[str, int]
    size: int


class Pacer:
    """The pacer for the iterations of a script's main `while` loop during one run.

    Args:
        allowance: the steps allowed for the iterations just before the present; 0 if other programs notice the
            requests, so that no iteration may be skipped.
        changes: sorted offsets at which a server began to answer with another status. Iterations at these offsets are
            not skipped.
    """

    def __init__(self, allowance: int = 0, changes: Sequence[int] = ()) -> None:
        self.allowance, self.changes = allowance, changes
        self.marks: list[_Mark] = []
        self.first: int | None = None
        self.asked = self.counted = 0

    def turn(self, shell: Shell) -> None:
        """Advance the time before an iteration if iterations are skipped or the loop is throttled."""
        mark = self._mark(shell)
        self.first = mark.work if self.first is None else self.first
        last = self.marks[-1] if self.marks else mark
        self.marks = [*self.marks[-100:], mark] if self.allowance else [mark]
        if self.allowance and (len(self.marks) < 4 or not _grows(self.marks)):
            self._skip(shell)
        else:
            _slow_down(shell, mark.work - last.work, mark.now - last.now)
            self.marks[-1] = mark._replace(now=shell.now)

    def _mark(self, shell: Shell) -> _Mark:
        self.asked += sum(map(_work_of, shell.answers[self.counted : shell.answered])) if self.marks else 0
        self.counted = shell.answered
        work = shell.budget.steps + self.asked
        if not self.allowance:
            return _Mark(shell.now, work, {}, 0)
        counters = {name: int(value) for name, value in shell.vars.items() if _INTEGER.fullmatch(value)}
        texts = (*shell.vars.values(), *shell.files.values())
        return _Mark(shell.now, work, counters, sum(1 + len(text) for text in texts if isinstance(text, str)))

    def _skip(self, shell: Shell) -> None:
        """Skip iterations. The decision is stored with the answers, so that a replay skips the same ones."""
        if shell.answered == len(shell.answers) and not shell.jobs and (planned := self._plan(shell)):
            shell.answers.append({SKIP: planned})
        answer = shell.answers[shell.answered] if shell.answered < len(shell.answers) else None
        if not isinstance(answer, dict) or SKIP not in answer or answer[SKIP]["at"] > shell.now:
            return
        skip = answer[SKIP]
        shell.answered += 1
        shell.report(SKIPPED.format(skip["turns"]))
        shell.vars.update(skip["counters"])
        shell.sleep(skip["time"])
        shell.effects.append((shell.now, SKIP, skip["turns"], None))
        self.marks = [self._mark(shell)]

    def _plan(self, shell: Shell) -> dict[str, Any] | None:
        """Return the iterations to skip, extrapolated from the measured ones, or None to run the next one."""
        now, changes = shell.now, self.changes if self.marks[-1].work - self.first < self.allowance else ()
        place = bisect_right(changes, now)
        marks = [mark for mark in self.marks if not place or mark.now >= changes[place - 1]]
        count = len(marks) - 1
        if count < 3 or marks[-1].work - marks[0].work < MEASURED or now == marks[0].now:
            return None
        time, work = now - marks[0].now, marks[-1].work - marks[0].work
        kept = max(2, self.allowance * count // work)
        turns = (min(shell.limit, shell.asking_until) - now) * count // time - kept
        if turns < kept // 2:
            return None
        if place < len(changes):
            turns = min(turns, (changes[place] - now) * count // time - 1)
        if turns < count:
            return None
        counters = {}
        for name, value in marks[-1].counters.items():
            values = [mark.counters.get(name, value) for mark in marks]
            if value != values[0] and sorted(values) in (values, values[::-1]):
                counters[name] = str(value + (value - values[0]) * turns // count)
        return {"at": now, "turns": turns, "time": time * turns // count, "counters": counters}


def _work_of(answer: Any) -> int:
    """Return the cost in steps of the query that had this answer."""
    unknown = (
        not answer.addresses if isinstance(answer, Lookup) else isinstance(answer, Answer) and answer.status == NO_NAME
    )
    return UNKNOWN_NAME if unknown else QUESTION


def _grows(marks: list[_Mark]) -> bool:
    """Return whether each iteration adds to a file or variable, so that none may be skipped."""
    return all(one.size < other.size for one, other in pairwise(marks))


def _slow_down(shell: Shell, work: int, time: int) -> None:
    """Account for one iteration, and pause the loop if it has exceeded its rate limit."""
    before = shell.debt
    shell.debt = min(CREDIT, max(0, before + work - time * INCOME // SECOND))
    if shell.debt == CREDIT and work:
        if before < CREDIT:
            shell.report(SLOWED)
        shell.sleep(work * SECOND // SLOW)
