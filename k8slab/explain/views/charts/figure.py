"""Charts as one interactive plotly figure."""

from __future__ import annotations

from collections.abc import Sequence
from html import escape
from typing import Any

import plotly.graph_objects as go
from plotly.subplots import make_subplots

from k8slab.base.i18n import _
from k8slab.explain.views.charts.model import AREA, BARS, DOTS, Chart, Line
from k8slab.explain.views.charts.plot import mark_groups
from k8slab.explain.views.charts.symbols import is_hatched, marker_of
from k8slab.explain.views.theme import FONT, Theme, colour

ROW = 230
#: The fill patterns of stacked bars, in plotly's notation.
_PATTERNS = ("", "/", ".", "\\", "-", "x", "|", "+")


def figure(charts: Sequence[Chart], theme: Theme = "auto") -> go.Figure:
    """Return the charts, one below the other, as a plotly figure.

    A figure cannot follow the page's theme, so it has its own background, which is light unless ``theme`` is "dark".
    """
    theme = "dark" if theme == "dark" else "light"
    number = max(1, len(charts))
    titles = [escape(chart.title, quote=False) for chart in charts]
    made = make_subplots(rows=number, cols=1, subplot_titles=titles, vertical_spacing=0.3 / number)
    ink, grid, ground = (colour(token, theme) for token in ("ink", "line", "panel"))
    made.update_annotations(font={"size": 14, "color": ink})
    for row, chart in enumerate(charts, 1):
        legend = "legend" if row == 1 else f"legend{row}"
        for line in chart.lines:
            made.add_trace(_trace(chart, line, legend, theme), row=row, col=1)
        whole = chart.y_ticks() if chart.unit == "replicas" else None
        made.update_yaxes(title_text=_(chart.unit), rangemode="tozero", tickvals=whole, row=row, col=1)
        if chart.kind != BARS:
            made.update_xaxes(ticksuffix=" s", range=[chart.begin, chart.end], row=row, col=1)
            _mark(made, chart, row, theme)
        place = made.layout["yaxis" if row == 1 else f"yaxis{row}"].domain[1]
        made.update_layout({legend: {"y": place, "yanchor": "top", "x": 1.01}})
    made.update_layout(
        template="none", barmode="stack", height=ROW * number + 60, margin={"l": 60, "r": 20, "t": 40, "b": 40}
    )
    made.update_layout(paper_bgcolor=ground, plot_bgcolor=ground, font={"color": ink, "family": FONT, "size": 12})
    made.update_xaxes(gridcolor=grid, linecolor=grid, zeroline=False)
    made.update_yaxes(gridcolor=grid, zeroline=False)
    return made


def _mark(made: go.Figure, chart: Chart, row: int, theme: Theme) -> None:
    """Draw vertical lines on a plotly chart at the times of commands and faults, with hover labels."""
    for group in mark_groups(chart):
        tone = colour("vermillion-line" if any(mark.fault for mark in group) else "muted", theme)
        texts = "<br>".join(escape(mark.text) for mark in group[:10])
        label = {"text": "▾", "hovertext": texts, "font": {"color": tone}, "xanchor": "center"}
        made.add_vline(group[0].time, row, 1, line={"color": tone, "dash": "dot", "width": 1}, annotation=label)


def _trace(chart: Chart, line: Line, legend: str, theme: Theme) -> Any:
    xs, ys = [x for x, _ in line.points], [y for _, y in line.points]
    fill, stroke = colour(line.colour, theme), colour(f"{line.colour}-line", theme)
    common: dict[str, Any] = {"name": escape(line.name, quote=False), "legend": legend}
    shape = marker_of(chart, line)
    marker = {"color": stroke, "size": 7, "symbol": shape.name if shape else None}
    if chart.kind == BARS:
        pattern = _PATTERNS[chart.lines.index(line) % len(_PATTERNS)]
        return go.Bar(x=xs, y=ys, marker={"color": fill, "pattern": {"shape": pattern}}, **common)
    if chart.kind == DOTS:
        return go.Scatter(x=xs, y=ys, mode="markers", marker=marker, cliponaxis=False, **common)
    if chart.kind == AREA:
        if is_hatched(chart, line):
            common["fillpattern"] = {"shape": "/", "bgcolor": fill, "fgcolor": colour("on-light", theme)}
        return go.Scatter(x=xs, y=ys, stackgroup=legend, fillcolor=fill, line={"shape": "hv", "width": 0}, **common)
    style = {"color": stroke, "shape": "hv", "width": 2, "dash": "dash" if line.dashed else "solid"}
    mode, marker = "lines+markers" if shape else "lines", {**marker, "maxdisplayed": 6}
    return go.Scatter(x=[*xs, chart.end], y=[*ys, *ys[-1:]], mode=mode, line=style, marker=marker, **common)
