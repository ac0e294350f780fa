"""Myers' algorithm for the shortest list of changes between two lists of lines."""

from __future__ import annotations

import difflib
from collections import Counter
from collections.abc import Hashable, Sequence
from typing import NamedTuple

from k8slab.programs.runtime.budget import Budget

FAR = 1500
"""The maximum edit distance for the exact search. Beyond it, a faster algorithm may give a longer diff."""


class Change(NamedTuple):
    """A change: lines `i1` to `i2` of the first list are replaced by lines `j1` to `j2` of the second."""

    i1: int
    i2: int
    j1: int
    j2: int


def changes(one: Sequence[Hashable], other: Sequence[Hashable], context: int, budget: Budget) -> list[Change]:
    """Return the changes between two lists, in order. `context` is the number of context lines that will be shown.

    >>> changes("abc", "axcd", 0, Budget())
    [Change(i1=1, i2=2, j1=1, j2=2), Change(i1=3, i2=3, j1=3, j2=4)]
    """
    start, ends = 0, (len(one), len(other))
    while start < min(ends) and one[start] == other[start]:
        start += 1
    while min(ends) > start and one[ends[0] - 1] == other[ends[1] - 1]:
        ends = ends[0] - 1, ends[1] - 1
    gone, new = [False] * (len(one) + 1), [False] * (len(other) + 1)
    pairs = _common(one[start : ends[0]], other[start : ends[1]], budget)
    for flags, end, kept in ((gone, ends[0], {i for i, _ in pairs}), (new, ends[1], {j for _, j in pairs})):
        for at in range(start, end):
            flags[at] = at - start not in kept
    first = max(0, start - context)
    _slide(one, gone, new, first, min(len(one), ends[0] + context))
    _slide(other, new, gone, first, min(len(other), ends[1] + context))
    return _runs(gone, new)


def _common(one: Sequence[Hashable], other: Sequence[Hashable], budget: Budget) -> list[tuple[int, int]]:
    """Return the index pairs of the longest common subsequence."""
    reach: dict[int, int] = {1: 0}
    trail: list[dict[int, int]] = []
    for steps in range(min(len(one) + len(other), FAR) + 1):
        budget.spend(steps)
        trail.append(dict(reach))
        for diagonal in range(-steps, steps + 1, 2):
            down = diagonal == -steps or (diagonal != steps and reach[diagonal - 1] < reach[diagonal + 1])
            x = reach[diagonal + 1] if down else reach[diagonal - 1] + 1
            while x < len(one) and x - diagonal < len(other) and one[x] == other[x - diagonal]:
                budget.spend(x % 2)
                x += 1
            reach[diagonal] = x
            if x >= len(one) and x - diagonal >= len(other):
                return _back(trail, len(one), len(other))
    counts = Counter(other)
    pairs = sum(counts[line] for line in one)
    budget.spend((len(one) + pairs) * (1 + min(pairs, len(one)) // 4000))  # difflib searches again after each block.
    blocks = difflib.SequenceMatcher(None, one, other, False).get_matching_blocks()
    return [(block.a + at, block.b + at) for block in blocks for at in range(block.size)]


def _back(trail: list[dict[int, int]], x: int, y: int) -> list[tuple[int, int]]:
    found = []
    for steps in range(len(trail) - 1, -1, -1):
        reach, diagonal = trail[steps], x - y
        down = diagonal == -steps or (diagonal != steps and reach[diagonal - 1] < reach[diagonal + 1])
        before = diagonal + 1 if down else diagonal - 1
        start = reach.get(before, 0) if steps else 0
        while x > start and y > start - before and x > 0 and y > 0 and (x, y) != (start, start - before):
            if not steps or (x - 1 >= start + (not down) and y - 1 >= start - before + down):
                x, y = x - 1, y - 1
                found.append((x, y))
            else:
                break
        x, y = start, start - before
    return found


def _slide(lines: Sequence[Hashable], own: list[bool], others: list[bool], first: int, end: int) -> None:
    """Shift runs of changed lines down as far as possible, or align them with changes in the other list."""
    at = matching = first
    while at < end:
        if not own[at]:
            while others[matching]:
                matching += 1
            at, matching = at + 1, matching + 1
            continue
        start = at
        while own[at]:
            at += 1
        best = None
        while True:
            size = at - start
            while start > first and lines[start - 1] == lines[at - 1]:
                start, at, matching = start - 1, at - 1, matching - 1
                own[start], own[at] = True, False
                while start > first and own[start - 1]:
                    start -= 1
                while matching > first and others[matching - 1]:
                    matching -= 1
            best = at if others[matching] else None
            while at < end and lines[start] == lines[at]:
                while others[matching]:
                    matching += 1
                own[start], own[at] = False, True
                start, at, matching = start + 1, at + 1, matching + 1
                while own[at]:
                    at += 1
                if others[matching]:
                    best = at
            if size == at - start:
                break
        while best is not None and at > best:
            start, at, matching = start - 1, at - 1, matching - 1
            own[start], own[at] = True, False
            while matching > first and others[matching - 1]:
                matching -= 1
        while others[matching]:
            matching += 1


def _runs(gone: list[bool], new: list[bool]) -> list[Change]:
    found, i, j = [], 0, 0
    while i < len(gone) - 1 or j < len(new) - 1:
        if not gone[i] and not new[j]:
            i, j = i + 1, j + 1
            continue
        i1, j1 = i, j
        while gone[i]:
            i += 1
        while new[j]:
            j += 1
        found.append(Change(i1, i, j1, j))
    return found
