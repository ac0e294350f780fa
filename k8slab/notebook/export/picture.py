"""The still picture of a lab as an SVG image, for a paper or a slide."""

# i18n: engine-errors

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.explain.views.board import board_model, board_svg
from k8slab.notebook.export.drawings import Drawer
from k8slab.notebook.export.masking import ReplayMask
from k8slab.notebook.export.options import ExportError, board_options, check_namespace, check_time, time_range
from k8slab.widgets.options import BOARD

if TYPE_CHECKING:
    from k8slab.notebook.export.parts import Lab

#: The options that mean nothing for a picture.
_OF_REPLAYS = ("title", "speed", "paused", "height")


def picture_svg(lab: Lab, start: str | float | None = None, end: str | float | None = None, **options: Any) -> str:
    """Return the board or the map at ``time``, or else at ``end``. ``Lab.export`` describes the arguments."""
    for name in _OF_REPLAYS:
        if name in options:
            raise ExportError(f"a picture has no {name}: leave that out, or export a replay (.html)")
    # The theme "auto" needs CSS variables, which most programs for papers and slides do not support.
    options = board_options({"theme": "light", **options})
    mode, namespace = options["mode"], options["namespace"]
    if mode not in (BOARD, "map"):
        raise ExportError(f"a picture cannot show the mode {mode}: choose board or map")
    if mode == BOARD and options["selected"]:
        raise ExportError("a picture of the board has no selection: leave that out, or export a replay (.html)")
    with lab.lock:
        first, last = time_range(lab.cluster, start, end)
        check_namespace(lab.cluster, options["namespace"])
        check_time(options["time"], first, last)
        time = last if options["time"] is None else options["time"]
        past = time if time < lab.cluster.clock.now else None
        if mode != BOARD:
            shown = Drawer(lab, options).picture(past)
            if not shown.svg:
                raise ExportError(shown.text)
            return ReplayMask(lab.cluster, namespace).html(shown.svg)
        snapshot, namespaces = lab.cluster.snapshot(past), [namespace] if namespace else None
        board = board_model(snapshot, namespaces, show_system=options["system"], shows_causes=lab._help.shows_causes)
        return board_svg(board, options["theme"])
