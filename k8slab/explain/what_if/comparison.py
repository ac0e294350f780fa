"""The comparison of two histories: their chapters on one time scale, where they part, and their results."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from k8slab.explain.what_if.divergence import Divergence, divergence, own_sentence
from k8slab.explain.what_if.results import Result, State, is_different, result_of, told_apart

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.explain.walkthrough import Walkthrough


class History(NamedTuple):
    """A walkthrough with the cluster that it explains."""

    cluster: Cluster
    found: Walkthrough


class TimedChapter(NamedTuple):
    """A chapter with its times on the common scale, and the index and the kind of its first step."""

    title: str
    start: int
    end: int
    step: int
    kind: str


class Bar(NamedTuple):
    """One history's chapters and result."""

    chapters: list[TimedChapter]
    result: str
    state: State


class Comparison(NamedTuple):
    """Two histories side by side. Times are microseconds since the first step of either.

    Attributes:
        parts_at: the time at which they part, or None if their steps are the same.
        common_step: the index of the other history's last step that both have, or 0 if there is none.
        has_other_reaction: whether a component acts differently.
        has_other_result: whether the result differs, and not only the steps that lead to it.
    """

    bars: tuple[Bar, Bar]
    parts_at: int | None
    common_step: int
    has_other_reaction: bool
    has_other_result: bool


def compare(original: History, other: History, end: int) -> Comparison:
    """Compare two histories that end at the same lab time. The caller holds the locks of both labs."""
    start = min((one.found.groups[0][0].time for one in (original, other) if one.found.groups), default=end)
    ours, theirs = (result_of(one.cluster, one.found, start) for one in (original, other))
    parting = divergence(original.found, other.found, end)
    is_other = is_different(ours, theirs)
    if parting:
        ours = ours.with_sentence(own_sentence(original.found, other.found))
        theirs = theirs.with_sentence(own_sentence(other.found, original.found))
    texts = told_apart(ours, theirs, parting.step) if parting else (ours.text, theirs.text)
    bars = _bar(original.found, ours, texts[0], start, end), _bar(other.found, theirs, texts[1], start, end)
    if parting is None:
        return Comparison(bars, None, max(len(other.found.entries) - 1, 0), False, False)
    time = _on_bars(parting, bars, start)
    return Comparison(bars, time, max(parting.step - 1, 0), parting.is_reaction, is_other)


def _on_bars(parting: Divergence, bars: tuple[Bar, Bar], start: int) -> int:
    """Return the time of a divergence within the bars. Two waits may both end after them."""
    return min(parting.time - start, max((one.end for bar in bars for one in bar.chapters), default=0))


def _bar(found: Walkthrough, result: Result, text: str, start: int, end: int) -> Bar:
    """Return a bar in which each chapter lasts until the next. An unfinished history's last one lasts to the end."""
    times = [start]
    for chapter in found.chapters:
        times.append(max(times[-1], found.groups[chapter.start][0].time))
    steps = (one for group in found.groups for one in group)
    last = max((min(one.until or one.time, end) for one in steps), default=start)
    times.append(max(times[-1], last if result.state == "finished" else end))
    chapters = [
        TimedChapter(one.title, first - start, following - start, one.start, found.entries[one.start].kind)
        for one, first, following in zip(found.chapters, times[1:], times[2:], strict=False)
    ]
    return Bar(chapters, text, result.state)
