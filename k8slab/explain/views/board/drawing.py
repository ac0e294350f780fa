"""SVG rendering of the cluster overview: a box for each node, a label or icon for each Pod."""

from __future__ import annotations

from collections.abc import Sequence

from k8slab.base.i18n import _, ngettext, pgettext
from k8slab.base.sim.duration import format_duration
from k8slab.explain.views.board.cells import Cells, PodCell
from k8slab.explain.views.board.layout import (
    CHIP,
    CHIP_GAP,
    GAP,
    HEAD,
    MARGIN,
    PAD,
    SMALL,
    TILE,
    TILE_GAP,
    Layout,
    plan,
)
from k8slab.explain.views.board.meters import draw_meters, resource_lines
from k8slab.explain.views.board.model import Board, NodeBox
from k8slab.explain.views.frame import Svg, fit, text_width
from k8slab.explain.views.icons import draw_icon, draw_overload_mark
from k8slab.explain.views.short_names import shorten_name
from k8slab.explain.views.state import NODE_READY, RUNNING, STATES
from k8slab.explain.views.theme import Theme

_TITLE = 44
_NARROW = 170
#: Taints that repeat what the node's status says.
_STATUS_TAINTS = tuple(f"node.kubernetes.io/{name}:" for name in ("unreachable", "not-ready", "unschedulable"))


def board_svg(board: Board, theme: Theme = "auto", width: float = 960) -> str:
    """Render the cluster overview as an SVG ``width`` pixels wide.

    The theme ``auto`` follows the page or the system.
    """
    return draw_board(board, theme, width).render(picture_title(board), board.summary())


def picture_title(board: Board) -> str:
    """Return the title of the cluster overview, which includes the lab time."""
    return _("Cluster at {time}").format(time=format_duration(board.time))


def draw_board(board: Board, theme: Theme, width: float) -> Svg:
    """Draw the cluster overview, and return an `Svg` that can be rendered or embedded."""
    layout = plan(board, width)
    svg = Svg(width, 0, theme)
    body = Svg(width, 0, theme)
    y = _draw_title(body, board)
    if board.waiting:
        y = _draw_waiting(body, board.waiting, layout, y) + GAP
    y = _draw_cards(body, layout, y)
    if layout.left_out:
        body.text(
            MARGIN,
            y + 14,
            _("and {left_out} more nodes, all Ready, all their Pods Running").format(left_out=layout.left_out),
            12,
            "muted",
        )
        y += 26
    svg.height = _draw_legend(body, board, y + 6) + 6
    svg.rect(0, 0, width, svg.height, "panel", radius=10)
    svg.include(body)
    return svg


def _draw_title(svg: Svg, board: Board) -> float:
    svg.text(svg.width - MARGIN, 27, format_duration(board.time), 15, weight=600, anchor="end", mono=True)
    nodes, _, pods = board.summary().partition(": ")[0].partition("; ")
    svg.flow(MARGIN, 27, [(nodes, 15, "ink", 600), (pods, 13, "muted", 400)], gap=12)
    return _TITLE


def _draw_waiting(svg: Svg, pods: Cells, layout: Layout, y: float) -> float:
    """Draw the strip of unscheduled Pods, and return its lower edge."""
    width = svg.width - 2 * MARGIN
    inner = width - 2 * PAD
    if layout.detail == "chips":
        in_row = max(1, int((inner + CHIP_GAP) // (168 + CHIP_GAP)))
        rows = -(-len(pods) // in_row)
        height: float = 30 + rows * (CHIP + CHIP_GAP) - CHIP_GAP + PAD
    else:
        height = 30 + layout.pods_height(len(pods), inner) + PAD
    svg.rect(MARGIN, y, width, height, "card", "line", radius=8, dash="5 4", line=1.25)
    note = ngettext("{n} Pod without a node", "{n} Pods without a node", len(pods)).format(n=len(pods))
    svg.flow(MARGIN + PAD, y + 20, [(_("Not scheduled"), 12, "muted", 600), (note, 12, "muted", 400)])
    if layout.detail == "chips":
        _draw_chips(svg, pods, layout, MARGIN + PAD, y + 30, (inner - (in_row - 1) * CHIP_GAP) / in_row, in_row)
    elif layout.detail == "tiles":
        _draw_tiles(svg, pods, MARGIN + PAD, y + 30, layout.tiles_in_row(inner))
    else:
        _draw_counts(svg, pods.states, MARGIN + PAD, y + 30, inner)
    return y + height


def _draw_cards(svg: Svg, layout: Layout, y: float) -> float:
    """Draw a box for each node, with equal heights in each row, and return the bottom y coordinate."""
    for start in range(0, len(layout.nodes), layout.columns):
        row = layout.nodes[start : start + layout.columns]
        own = max(layout.pods_height(sum(node.pods.own.values()), layout.inner) for node in row)
        system = max(layout.system_height(sum(node.pods.system.values())) for node in row)
        height = HEAD + PAD + max(own, CHIP) + (system + 10 if system else 0) + PAD
        if layout.detail == "bars":
            height = SMALL
        for index, node in enumerate(row):
            x = MARGIN + index * (layout.card + GAP)
            if layout.detail == "bars":
                _draw_small(svg, node, layout, x, y)
            else:
                _draw_card(svg, node, layout, x, y, height, system)
        y += height + GAP
    return y


def _draw_card(svg: Svg, node: NodeBox, layout: Layout, x: float, y: float, height: float, system: float) -> None:
    down = node.ready != NODE_READY
    svg.rect(x, y, layout.card, height, "card", "vermillion-line" if down else "line", 8, "6 4" if down else "", 1, 1.5)
    _draw_head(svg, node, layout, x + PAD, y)
    own = node.pods.learners
    top = y + HEAD + PAD
    if layout.detail == "chips":
        width = (layout.inner - (layout.chip_columns - 1) * CHIP_GAP) / layout.chip_columns
        _draw_chips(svg, own, layout, x + PAD, top, width, layout.chip_columns)
    else:
        _draw_tiles(svg, own, x + PAD, top, layout.tiles_in_row(layout.inner))
    if not own:
        empty = _("Its Pods are hidden") if node.hidden else _("Only system Pods") if node.pods else _("No Pods")
        svg.text(x + PAD, top + 15, empty, 12, "muted")
    theirs = node.pods.clusters
    if theirs and system:
        bottom = y + height - PAD - system
        svg.line(x + PAD, bottom, x + layout.card - PAD, bottom, "hairline")
        svg.text(x + PAD, bottom + 15, "kube-system", 10.5, "muted")
        _draw_tiles(svg, theirs, x + PAD, bottom + 22, layout.tiles_in_row(layout.inner))


def _draw_small(svg: Svg, node: NodeBox, layout: Layout, x: float, y: float) -> None:
    """Draw a node's compact box for a large cluster: its name, Pod count and a bar of Pod states."""
    down = node.ready != NODE_READY or node.is_off
    svg.open(_node_title(node))
    ink = "vermillion-line" if down else "orange-line" if node.cordoned else "line"
    svg.rect(x, y, layout.card, SMALL, "card", ink, 6, "5 3" if down else "", 1, 1.5 if ink != "line" else 1)
    mark = _("Powered off") if node.is_off else "NotReady" if down else _("cordoned") if node.cordoned else ""
    svg.text(x + 8, y + 20, shorten_name(node.name, layout.names, layout.card - 16, 11.5), 11.5, weight=600)
    svg.flow(
        x + 8,
        y + 35,
        [(pgettext("node", "{n} Pods").format(n=len(node.pods)), 10.5, "muted", 400), (mark, 10.5, ink, 600)],
    )
    if node.pods.overloaded:
        draw_overload_mark(svg, x + layout.card - 9, y - 5, 14)
    svg.close()
    _draw_counts(svg, node.pods.states, x + 8, y + 45, layout.card - 16)


def _draw_head(svg: Svg, node: NodeBox, layout: Layout, x: float, y: float) -> None:
    right, inner = x + layout.inner, layout.inner
    word, ink = ("NotReady", "vermillion-line") if node.ready != NODE_READY else ("Ready", "muted")
    if node.cordoned:
        word, ink = (_("cordoned"), "orange-line") if node.ready == NODE_READY else (_("NotReady, cordoned"), ink)
    svg.open(_node_title(node))
    # A narrow card needs its first line for the name, so an abnormal status goes below it.
    narrow = inner < _NARROW
    side = 0.0 if narrow else 1.1 * text_width(word, 11.5) + 8
    if side:
        svg.text(right, y + 25, word, 11.5, ink, 600 if ink != "muted" else 400, "end")
    svg.text(x, y + 25, shorten_name(node.name, layout.names, (inner - side) / 1.12, 14), 14, weight=600)
    taints = [_short_taint(taint) for taint in node.taints if not taint.startswith(_STATUS_TAINTS)]
    if node.is_off:
        off = f"{word}, {_('Powered off')}" if narrow and ink != "muted" else _("Powered off")
        svg.text(x, y + 42, fit(off, inner, 11), 11, "vermillion-line", 600)
    elif narrow and ink != "muted":
        svg.text(x, y + 42, fit(word, inner, 11), 11, ink, 600)
    else:
        role = ", ".join(node.roles) or "worker"
        notes = (
            " · ".join([role, *taints]),
            " · ".join(taints),
            _("{role} · tainted").format(role=role) if taints else role,
        )
        note = next((each for each in notes if each and text_width(each, 11) <= inner), notes[-1])
        svg.text(x, y + 42, fit(note, inner, 11), 11, "muted")
    draw_meters(svg, node, x, y + 60, inner)
    svg.close()


def _node_title(node: NodeBox) -> str:
    state = "Ready" if node.ready == NODE_READY else "NotReady"
    lines = [
        _("{name}: {state}, scheduling disabled").format(name=node.name, state=state)
        if node.cordoned
        else f"{node.name}: {state}"
    ]
    lines += [_("taint {taint}").format(taint=taint) for taint in node.taints]
    lines += resource_lines(node)
    if node.pods.overloaded:
        lines.append(_("{n} overloaded").format(n=len(node.pods.overloaded)))
    return "\n".join(lines)


def _short_taint(taint: str) -> str:
    """Shorten a taint: the control plane taint to its effect, and others to the last part of the key and the effect."""
    key, _, effect = taint.rpartition(":")
    name = key.rpartition("/")[2]
    return effect if name == "control-plane" else f"{name}:{effect}"


def _draw_chips(
    svg: Svg, pods: Sequence[PodCell], layout: Layout, x: float, y: float, width: float, columns: int
) -> None:
    for index, pod in enumerate(pods):
        row, column = divmod(index, columns)
        label = fit(layout.revisions.get(pod.revision, ""), width / 3, 11)
        _draw_chip(svg, pod, layout.names, label, x + column * (width + CHIP_GAP), y + row * (CHIP + CHIP_GAP), width)


def _draw_chip(svg: Svg, pod: PodCell, names: frozenset[str], label: str, x: float, y: float, width: float) -> None:
    state = STATES[pod.state]
    svg.open(_pod_title(pod))
    svg.rect(x, y, width, CHIP, "vermillion" if pod.overloaded else state.fill, radius=5, opacity=0.13)
    draw_icon(svg, pod.state, x + 5, y + 5, 14)
    if pod.overloaded:
        draw_overload_mark(svg, x + 12, y + 1, 11)
    left, room = x + 25, width - 31
    if label:
        svg.text(x + width - 6, y + 16.5, label, 11, weight=600, anchor="end")
        room -= text_width(label, 11) + 8
    name = shorten_name(pod.app, names, room, 12)
    # The suffix tells replicas apart, but the status of a Pod in trouble matters more.
    more = pod.reason if pod.state != RUNNING and pod.reason not in ("Running", "Pending") else pod.suffix
    if pod.overloaded and more == pod.suffix:
        more = _("Overloaded")
    space = room - text_width(name, 12) - 12
    parts = [(name, 12.0, "ink", 500)]
    forms = (more, more.removesuffix("BackOff").removeprefix("Container"), pod.suffix)
    shown = next((form for form in forms if form and text_width(form, 11) <= space), "")
    if shown and name == pod.app:
        parts.append((shown, 11.0, "muted", 400))
    svg.flow(left, y + 16.5, parts, gap=6)
    svg.close()


def _draw_tiles(svg: Svg, pods: Sequence[PodCell], x: float, y: float, in_row: int) -> None:
    for index, pod in enumerate(pods):
        row, column = divmod(index, in_row)
        svg.open(_pod_title(pod))
        left, top = x + column * (TILE + TILE_GAP), y + row * (TILE + TILE_GAP)
        draw_icon(svg, pod.state, left, top, TILE)
        if pod.overloaded:
            draw_overload_mark(svg, left + TILE - 9, top - 3, 12)
        svg.close()


def _draw_counts(svg: Svg, counts: dict[int, int], x: float, y: float, width: float) -> None:
    """Draw one bar for many Pods, with a segment for each state."""
    if not counts:
        svg.rect(x, y, width, 14, "track", radius=2)
    for state, number in counts.items():
        part = width * number / sum(counts.values())
        svg.open(f"{number} {STATES[state].name}")
        svg.rect(x, y, max(2, part - 1), 14, STATES[state].fill, STATES[state].stroke, 2)
        svg.close()
        x += part


def _pod_title(pod: PodCell) -> str:
    where = _("on {node}").format(node=pod.node) if pod.node else _("not scheduled")
    again = _(", {restarts} restarts").format(restarts=pod.restarts) if pod.restarts else ""
    return _("{namespace}/{name}\n{reason}, {ready}/{containers} ready{again}, {where}").format(
        namespace=pod.namespace,
        name=pod.name,
        reason=_("{status} (overloaded)").format(status=pod.reason) if pod.overloaded else pod.reason,
        ready=pod.ready,
        containers=pod.containers,
        again=again,
        where=where,
    )


def _draw_legend(svg: Svg, board: Board, y: float) -> float:
    """Draw the legend with each state's icon, count and name, and return the lower edge."""
    x = float(MARGIN)
    for code, number in (board.counts() or {RUNNING: 0}).items():
        name = STATES[code].name
        width = 20 + text_width(f"{number} {name}", 12) + 18
        if x + width > svg.width - MARGIN:
            x, y = float(MARGIN), y + 20
        draw_icon(svg, code, x, y, 14)
        svg.flow(x + 20, y + 11.5, [(str(number), 12, "ink", 600), (name, 12, "muted", 400)], gap=4)
        x += width
    if board.overloaded:
        meaning = _("overloaded: requests queue or are dropped")
        if x + 20 + text_width(f"{board.overloaded} {meaning}", 12) > svg.width - MARGIN:
            x, y = float(MARGIN), y + 20
        draw_overload_mark(svg, x, y, 14)
        svg.flow(x + 20, y + 11.5, [(str(board.overloaded), 12, "ink", 600), (meaning, 12, "muted", 400)], gap=4)
    return y + 20
