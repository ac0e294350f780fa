"""Layout of the SVG cluster overview: nodes per row, level of detail for Pods, and heights."""

from __future__ import annotations

from math import ceil
from typing import NamedTuple

from k8slab.explain.views.board.cells import revision_labels
from k8slab.explain.views.board.model import Board, NodeBox
from k8slab.explain.views.state import NODE_READY, RUNNING

#: The maximum number of nodes drawn. Unhealthy nodes take priority, and the rest are summarized.
MAX_NODES = 140
#: Above these numbers of nodes or Pods, each node is drawn as a small box with a bar of Pod states.
BARS_NODES, BARS_PODS = 60, 1_500
CHIPS_NODES, CHIPS_PODS = 24, 14
#: The levels of detail, from the one that needs the most room.
DETAILS = ("chips", "tiles", "bars")

MARGIN, GAP, PAD = 16, 12, 12
SMALL = 72  # height of a small card
CHIP, CHIP_GAP = 24, 5
TILE, TILE_GAP = 18, 5


class Layout(NamedTuple):
    """The layout of a cluster overview, with dimensions in pixels.

    ``detail`` is ``chips`` (named Pods), ``tiles`` (icons) or ``bars`` (counts).
    """

    width: float
    detail: str
    columns: int
    card: float
    chip_columns: int
    nodes: tuple[NodeBox, ...]
    left_out: int
    #: The labels of the revisions that are being rolled out.
    revisions: dict[str, str]
    #: The names of the nodes and workloads, which must stay distinct when they are shortened.
    names: frozenset[str]
    #: The control plane nodes without user Pods. They are not in ``nodes``.
    slim: tuple[NodeBox, ...] = ()

    @property
    def inner(self) -> float:
        """The inner width of a node's box, in pixels."""
        return self.card - 2 * PAD

    def tiles_in_row(self, width: float) -> int:
        """Return how many Pod icons fit in a row ``width`` pixels wide."""
        return max(1, int((width + TILE_GAP) // (TILE + TILE_GAP)))

    def pods_height(self, number: int, width: float) -> float:
        """Return the height in pixels needed to draw ``number`` Pods in a node's box."""
        if not number:
            return 0
        if self.detail == "tiles":
            return ceil(number / self.tiles_in_row(width)) * (TILE + TILE_GAP) - TILE_GAP
        return ceil(number / self.chip_columns) * (CHIP + CHIP_GAP) - CHIP_GAP


def plan(board: Board, width: float, most_detail: str = "chips") -> Layout:
    """Compute the layout of a cluster overview that is ``width`` pixels wide, with at most one of the `DETAILS`."""
    shown = _shown(board)
    slim = tuple(node for node in shown if "control-plane" in node.roles and not node.pods.own)
    nodes = tuple(node for node in shown if node not in slim)
    per_node = [sum(node.pods.own.values()) for node in nodes]
    busiest = max(per_node, default=0)
    detail = "chips" if busiest <= CHIPS_PODS and len(shown) <= CHIPS_NODES else "tiles"
    if len(board.nodes) > BARS_NODES or sum(per_node) + len(board.waiting) > BARS_PODS:
        detail = "bars"
    detail = max(detail, most_detail, key=DETAILS.index)
    smallest = {"chips": 190, "tiles": 150, "bars": 118}[detail]
    columns = max(1, min(len(nodes), int((width - 2 * MARGIN + GAP) // (smallest + GAP))))
    columns = _even(len(nodes), columns)
    card = (width - 2 * MARGIN - GAP * (columns - 1)) / columns
    chip_columns = 1 if card < 280 or busiest <= 3 else max(1, int((card - 2 * PAD) // 128))
    pods = list(board.pods()) if detail == "chips" else []
    revisions, names = revision_labels(pods), frozenset((*(one.name for one in shown), *(one.app for one in pods)))
    left_out = len(board.nodes) - len(shown)
    return Layout(width, detail, columns, card, chip_columns, nodes, left_out, revisions, names, slim)


def _even(number: int, columns: int) -> int:
    """Return a column count that balances the rows: 5 nodes are laid out as 3 + 2, not 4 + 1."""
    rows = ceil(number / columns) if number else 1
    return max(1, ceil(number / rows))


def _shown(board: Board) -> tuple[NodeBox, ...]:
    if len(board.nodes) <= MAX_NODES:
        return board.nodes
    troubled = sorted(range(len(board.nodes)), key=lambda index: (_is_plain(board.nodes[index]), index))
    return tuple(board.nodes[index] for index in sorted(troubled[:MAX_NODES]))


def _is_plain(node: NodeBox) -> bool:
    are_running = node.pods.own.keys() | node.pods.system.keys() <= {RUNNING}
    is_up = node.ready == NODE_READY and not node.is_off
    is_worker = "control-plane" not in node.roles
    return is_worker and is_up and not node.cordoned and are_running and not node.pods.overloaded
