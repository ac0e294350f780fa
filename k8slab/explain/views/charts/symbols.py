"""Markers and hatching, which tell a chart's series apart without colour.

They use no SVG IDs, because the outputs of a notebook share one page, and a reference into a hidden output draws
nothing.
"""

from __future__ import annotations

from collections.abc import Iterable
from math import ceil
from typing import NamedTuple

from k8slab.explain.views.charts.model import AREA, DOTS, STEP, Chart, Line
from k8slab.explain.views.theme import Theme, colour


class Marker(NamedTuple):
    """A small shape: its name in plotly, and its SVG path around the origin."""

    name: str
    path: str


_CIRCLE = Marker("circle", "M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0")
_CROSS = Marker("x", "M-5-3l2-2 3 3 3-3 2 2-3 3 3 3-2 2-3-3-3 3-2-2 3-3z")
_MARKERS = (
    _CIRCLE,
    Marker("triangle-up", "M0-6l5.5 10h-11z"),
    Marker("square", "M-4-4h8v8h-8z"),
    _CROSS,
    Marker("diamond", "M0-6l5 6-5 6-5-6z"),
    Marker("triangle-down", "M0 6l5.5-10h-11z"),
    Marker("cross", "M-1.5-6h3v4.5h4.5v3h-4.5v4.5h-3v-4.5h-4.5v-3h4.5z"),
    Marker("hourglass", "M-5-5h10l-10 10h10z"),
)
#: The width of a symbol in a legend, in pixels.
WIDTH = 28
#: The distance between the lines of a hatching, and their run for each unit of rise, in a plot's stretched units.
_SPACING, _RUN = 14, 1.5


def marker_of(chart: Chart, line: Line) -> Marker | None:
    """Return a line's marker, or None if its dashes or hatching identify it. Lines of one colour share a marker."""
    if chart.kind == DOTS:
        return _CROSS if line.dashed else _CIRCLE
    if chart.kind != STEP or len({one.dashed for one in chart.lines}) == len(chart.lines):
        return None
    colours = list(dict.fromkeys(one.colour for one in chart.lines))
    return _MARKERS[colours.index(line.colour) % len(_MARKERS)]


def is_hatched(chart: Chart, line: Line) -> bool:
    """Tell whether a series is an area that lies on the first one."""
    return chart.kind == AREA and line != chart.lines[0]


def marker_svg(marker: Marker, x: str, y: float, line: Line, theme: Theme) -> str:
    """Draw a line's marker. ``x`` may be a percentage."""
    fill = colour(f"{line.colour}-line", theme)
    return f'<svg x="{x}" y="{y:.1f}" overflow="visible"><path d="{marker.path}" fill="{fill}"/></svg>'


def hatching(columns: Iterable[tuple[float, float, float, float]], theme: Theme) -> str:
    """Draw diagonal lines across columns, given from left to right as ``(left, right, top, bottom)``."""
    diagonals: dict[int, list[list[float]]] = {}
    for left, right, top, bottom in columns:
        for offset in range(ceil((left + _RUN * top) / _SPACING) * _SPACING, ceil(right + _RUN * bottom), _SPACING):
            start, end = max(left, offset - _RUN * bottom), min(right, offset - _RUN * top)
            if start >= end:
                continue
            pieces = diagonals.setdefault(offset, [])
            if pieces and pieces[-1][1] == start:
                pieces[-1][1] = end
            else:
                pieces.append([start, end])
    path = ""
    for offset, pieces in diagonals.items():
        for start, end in pieces:
            path += f"M{start:.1f} {(offset - start) / _RUN:.1f}L{end:.1f} {(offset - end) / _RUN:.1f}"
    style = f'stroke="{colour("on-light", theme)}" stroke-width="1.5" vector-effect="non-scaling-stroke"'
    return f'<path class="k8s-hatching" d="{path}" {style}/>' if path else ""


def symbol_svg(chart: Chart, line: Line, theme: Theme = "auto", x: float = 0, y: float = 0) -> str:
    """Draw the symbol of a series for a legend. It is `WIDTH` pixels wide and 12 pixels high."""
    parts = []
    if chart.kind == AREA:
        parts.append(f'<rect width="{WIDTH}" height="12" fill="{colour(line.colour, theme)}"/>')
    elif chart.kind == STEP:
        dashes = ' stroke-dasharray="5 4"' * line.dashed
        stroke = colour(f"{line.colour}-line", theme)
        parts.append(f'<path d="M0 6h{WIDTH}" stroke="{stroke}" stroke-width="2"{dashes}/>')
    if is_hatched(chart, line):
        parts.append(f'<path d="M0 12l12-12M8 12l12-12M16 12l12-12" stroke="{colour("on-light", theme)}"/>')
    if marker := marker_of(chart, line):
        parts.append(marker_svg(marker, "50%", 6, line, theme))
    box = f'x="{x:g}" y="{y:g}" width="{WIDTH}" height="12"'
    return f'<svg class="k8s-series" {box} aria-hidden="true">{"".join(parts)}</svg>'
