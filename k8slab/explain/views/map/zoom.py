"""The map's zoom. A map that is zoomed out uses the width that it gains for rows side by side."""

from __future__ import annotations

from k8slab.base.i18n import _
from k8slab.errors import K8sLabError
from k8slab.explain.views.map.layout import Geometry, Grid
from k8slab.explain.views.map.model import Map

FIT = "fit"
#: The percentages that the zoom buttons step through.
STEPS = (25, 35, 50, 60, 75, 90, 100, 125, 150, 200)


def zoomed(grid: Grid, content: Map, zoom: str, width: int, height: int) -> tuple[int, Geometry]:
    """Return the percentage and the layout for the option ``zoom``. Raises K8sLabError if it is invalid."""
    for percent in range(100, STEPS[0] - 1, -5) if zoom == FIT else [_percent(zoom)]:
        # Narrower cards would lose text, so a map that is zoomed in further scrolls sideways.
        room = max(width * 100 // percent, min(width, grid.roomy_width))
        geometry = Geometry(grid, content, room)
        if percent < 100 and (panes := room // grid.roomy_width) > 1:
            geometry = min(geometry, Geometry(grid, content, room, panes), key=lambda one: one.height)
        if geometry.height * percent <= height * 100:
            break
    return percent, geometry


def neighbours(percent: int) -> tuple[int, int]:
    """Return the next smaller and the next larger step."""
    smaller = max((step for step in STEPS if step < percent), default=percent)
    return smaller, min((step for step in STEPS if step > percent), default=percent)


def _percent(zoom: str) -> int:
    digits = zoom.removesuffix("%") or "100"
    if not digits.isdecimal() or not STEPS[0] <= int(digits) <= STEPS[-1]:
        message = _('zoom must be "fit" or a percentage from "{low}%" to "{high}%", not "{value}".')
        raise K8sLabError(message.format(low=STEPS[0], high=STEPS[-1], value=zoom))
    return int(digits)
