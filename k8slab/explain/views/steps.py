"""A timeline of API writes, with lines from causes to effects, drawn like a Git commit graph."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import accumulate
from math import ceil, inf
from typing import NamedTuple

from k8slab.base.i18n import N_, _, ngettext
from k8slab.base.sim.duration import format_duration
from k8slab.explain.views.frame import cell_width, details, esc, text_width
from k8slab.explain.views.panel import bold, div, legend, line, span, swatch


class TimelineRow(NamedTuple):
    """One row of the timeline: an API write, or several similar writes (``times``) shown as one.

    ``revision`` identifies it, ``causes`` are the revisions that triggered it, ``why`` is the actor's reason, ``time``
    is lab time in microseconds, and ``own`` marks writes to the object that is being explained.
    """

    revision: int
    time: int
    actor: str
    title: str
    detail: str
    why: str = ""
    causes: tuple[int, ...] = ()
    own: bool = False
    times: int = 1


#: The colour of each kind of actor.
LANES = {
    N_("You"): "blue-line",
    N_("Faults"): "vermillion",
    N_("API server"): "grey",
    N_("Scheduler"): "purple",
    N_("Controllers"): "orange",
    N_("Kubelets"): "green",
    N_("Users"): "sky",
}
#: Pixels: the offset of a dot from the top of its row, the spacing of tracks, and the maximum total width of all
#: tracks.
_DOT, _TRACK, _TRACKS = 15, 12, 60
#: A change of at most this many characters shares the line with the object's name.
_SHORT = 26
#: Pixels: the height of a line of text, a row's height without its text, and the text's width in a lesson.
_LINE, _MARGINS, _WIDTH = 19, 10, 540

CSS = """
.k8s-step{display:flex;column-gap:6px}
.k8s-when{flex:none;width:54px;padding-top:6px;text-align:right;font-size:12px;white-space:nowrap}
.k8s-graph{flex:none;position:relative}
.k8s-graph svg{position:absolute;inset:0;width:100%;height:100%;margin:0;overflow:visible}
.k8s-step .k8s-card{flex:1;min-width:0;margin:2px 0;padding:2px 10px}
.k8s-step .k8s-own{border-color:var(--k8s-accent)}
.k8s-what{display:flex;flex-wrap:wrap;justify-content:space-between;align-items:baseline;column-gap:12px}
.k8s-what .k8s-muted{font-size:12px}
"""


def actor_label(actor: str) -> str:
    """Translate the actors that k8slab names itself. Components and user names stay as they are."""
    return {"fault": _("fault"), "users": _("users"), "cluster": _("cluster")}.get(actor, actor)


def lane_of(actor: str) -> str:
    """Return the category, such as "Controllers", of the user or component that made a write.

    The category is a key of `LANES`.
    """
    name = actor.removeprefix("system:")
    if name == "fault":
        return "Faults"
    if name == "users":
        return "Users"
    if name == "kube-apiserver":
        return "API server"
    if name.startswith(("kubelet", "node:")):
        return "Kubelets"
    if "scheduler" in name:
        return "Scheduler"
    if name.startswith(("kubernetes-admin", "kubectl", "user")) or not name:
        return "You"
    return "Controllers"


def steps_html(steps: Sequence[TimelineRow], height: float = inf) -> str:
    """Render a timeline of API writes as HTML, oldest first. The enclosing `panel` must include `CSS`.

    The oldest steps are folded, so that the others take about ``height`` pixels at most.
    """
    present = {lane_of(step.actor) for step in steps}
    key = legend((swatch(colour), _(lane)) for lane, colour in LANES.items() if lane in present)
    rows, shown = [], ""
    for step, graph in zip(steps, _graphs(steps), strict=True):
        time = format_duration(step.time) if step.time else "0s"
        rows.append(div("step", div("when muted", time if time != shown else ""), graph, _card(step), role="listitem"))
        shown = time
    folded = sum(total > height for total in list(accumulate(map(_height, reversed(steps))))[1:])
    summary = ngettext("{n} earlier step", "{n} earlier steps", folded).format(n=folded)
    earlier = details(summary, div("", *rows[:folded], role="list")) if folded else ""
    return key + earlier + div("", *rows[folded:], role="list")


def _height(step: TimelineRow) -> int:
    """Estimate the height of a step's row in pixels."""
    texts = (step.detail if cell_width(step.detail) > _SHORT else "", step.why and _("Reason: ") + step.why)
    return _MARGINS + _LINE * (1 + sum(ceil(text_width(text, 13) / _WIDTH) for text in texts))


def tracks(steps: Sequence[TimelineRow]) -> list[tuple[int, int]]:
    """Return each step's column in the cause graph, and the row of its last effect.

    The column is reserved down to that row.
    """
    last = {cause: row for row, step in enumerate(steps) for cause in step.causes}
    reserved: list[int] = []
    found = []
    for row, step in enumerate(steps):
        track = next((index for index, until in enumerate(reserved) if until <= row), len(reserved))
        end = max(row, last.get(step.revision, row))
        reserved[track : track + 1] = [end]
        found.append((track, end))
    return found


def _card(step: TimelineRow) -> str:
    name = f"{step.title} ×{step.times}" if step.times > 1 else step.title
    detail = step.detail.replace(" -> ", " → ")
    short = cell_width(detail) <= _SHORT
    what = div("what", div("", bold(name), f" {esc(detail)}" if short else ""), span("muted", actor_label(step.actor)))
    why = div("", span("muted", _("Reason: ")), esc(step.why)) if step.why else ""
    return div("card own" if step.own else "card", what, line("", "" if short else detail), why)


def _graphs(steps: Sequence[TimelineRow]) -> list[str]:
    """Return the cause graph as one SVG slice per row. Only the browser knows the height of a row's wrapped text."""
    places = tracks(steps)
    number = max((track for track, _ in places), default=0) + 1
    spacing = min(_TRACK, _TRACKS / number)
    xs = [round(7 + track * spacing, 1) for track, _ in places]
    slices = []
    for row, step in enumerate(steps):
        x, parts = xs[row], []
        for above in range(row + 1):
            if places[above][1] > row:
                parts.append(f'<line x1="{xs[above]}" x2="{xs[above]}" y1="{_DOT if above == row else 0}" y2="100%"/>')
            if above < row and steps[above].revision in step.causes:
                parts.append(f'<path d="M{xs[above]} 0Q{xs[above]} {_DOT} {x} {_DOT}"/>')
        colour = LANES[lane_of(step.actor)]
        parts.append(f'<circle cx="{x}" cy="{_DOT}" r="5.5" fill="var(--k8s-{colour})" stroke="var(--k8s-panel)"/>')
        svg = f'<svg aria-hidden="true" fill="none" stroke="var(--k8s-faint)" stroke-width="1.5">{"".join(parts)}</svg>'
        slices.append(div("graph", svg, style=f"width:{14 + (number - 1) * spacing:.0f}px"))
    return slices
