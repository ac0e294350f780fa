"""Desired and ready replicas over time (`lab.recovery`), and how long each shortfall lasted."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

from k8slab.sim.duration import format_duration
from k8slab.views.charts.form import STEP, Chart, Line, Mark, seconds
from k8slab.views.charts.plot import CSS, marks_html, plot_html
from k8slab.views.frame import columns, table
from k8slab.views.panel import bold, div, line, panel, span, tables
from k8slab.views.theme import Theme

#: The panel lists this many shortfalls, the newest ones. The table lists all.
MAX_GAPS = 4
_EMPTY = "no replicas were ever requested"
_GAP_HEAD = ("SINCE", "FEWEST READY", "DESIRED", "TIME TO DESIRED STATE")


class Gap(NamedTuple):
    """A period (microseconds) with fewer ready replicas than desired. ``end`` is None while it lasts."""

    start: int
    end: int | None
    fewest: int
    desired: int

    def words(self) -> str:
        """``5.2s`` or ``not reached yet``."""
        return "not reached yet" if self.end is None else format_duration(self.end - self.start)


def find_gaps(points: Sequence[Any]) -> list[Gap]:
    """Return the periods in which replicas were missing; points are ``(time, desired, actual)``, valid until the next.

    More replicas than desired, as for a moment after scaling down, are not a gap.
    """
    gaps: list[Gap] = []
    start, fewest, desired = None, 0, 0
    for time, wanted, actual in points:
        if actual < wanted:
            fewest = actual if start is None else min(fewest, actual)
            start = time if start is None else start
            desired = wanted
        elif start is not None:
            gaps.append(Gap(start, time, fewest, desired))
            start = None
    if start is not None:
        gaps.append(Gap(start, None, fewest, desired))
    return gaps


def desired_actual_text(points: Sequence[Any], now: int) -> str:
    """Return a table of the gaps: when each began, the fewest ready replicas, and how long it lasted."""
    if not points:
        return _EMPTY
    last = points[-1]
    head = f"{last[2]} of {last[1]} replicas ready at {format_duration(now)}"
    gaps = find_gaps(points)
    if not gaps:
        return head
    return f"{head}\n\n{columns([_GAP_HEAD, *map(_gap_row, gaps)])}"


def _gap_row(gap: Gap) -> tuple[object, ...]:
    return format_duration(gap.start), gap.fewest, gap.desired, gap.words()


def desired_actual_html(
    points: Sequence[Any], now: int, theme: Theme = "auto", name: str = "", marks: tuple[Mark, ...] = ()
) -> str:
    """Return a panel with the chart of the workload ``name`` and its shortfalls, which are shaded in the chart."""
    if not points:
        return panel(line("muted", _EMPTY), theme=theme)
    gaps, begin = find_gaps(points), seconds(points[0][0])
    desired, ready = (tuple((seconds(point[0]), point[index]) for point in points) for index in (1, 2))
    lines = (Line("desired", desired, True, "grey"), Line("ready", ready, False, "green"))
    bands = tuple((seconds(gap.start), seconds(now if gap.end is None else gap.end)) for gap in gaps)
    chart = Chart("Desired and ready replicas", "replicas", STEP, lines, max(seconds(now), begin + 1), begin, marks)
    changes = [(format_duration(time), wanted, actual) for time, wanted, actual in points]
    return panel(
        line("title", f"{name}: " * bool(name) + f"{points[-1][2]} of {points[-1][1]} replicas ready"),
        plot_html(chart, bands=bands),
        marks_html(chart),
        *map(_gap_card, gaps[-MAX_GAPS:]),
        tables(
            "Tables of all shortfalls and changes",
            table(_GAP_HEAD, map(_gap_row, gaps), numbers=(1, 2)),
            table(("TIME", "DESIRED", "READY"), changes, numbers=(1, 2)),
        ),
        css=CSS,
        theme=theme,
    )


def _gap_card(gap: Gap) -> str:
    time = format_duration(gap.start) if gap.start else "0s"
    start = span("", f"Shortfall at {time}, with {gap.fewest} of {gap.desired} ready. ")
    if gap.end is None:
        return div("card", start, span("bad", "The desired state has not been reached yet."))
    return div("card", start, "Time to desired state: ", bold(gap.words()))
