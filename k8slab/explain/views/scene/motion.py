"""The motion from one step of a scene to the next. `frontend/src/scene/motion.ts` does the same in the browser."""

from __future__ import annotations

import math
from collections.abc import Sequence
from itertools import pairwise

from msgspec.structs import replace

from k8slab.explain.views.scene.shapes import Phase, Shape
from k8slab.explain.views.scene.svg import corners, towards

#: The start and end of each phase, as shares of the motion's duration.
PHASES = {Phase.WATCH: (0.0, 0.3), Phase.ACT: (0.25, 0.6), Phase.CHANGE: (0.55, 1.0)}
#: The previous step's path fades out within this share of the motion.
_CLEARING = (0.0, 0.15)


def between(before: Sequence[Shape], after: Sequence[Shape], share: float) -> list[Shape]:
    """Return the shapes at a share of the way from one step to another, from back to front."""
    earlier = {_identity(shape): shape for shape in before}
    later = {_identity(shape) for shape in after}
    # A shape that leaves stays in front of the last shape before it that remains.
    leaving: dict[object, list[Shape]] = {}
    behind = None
    for identity, shape in earlier.items():
        if identity in later:
            behind = identity
        else:
            leaving.setdefault(behind, []).append(_leaving(shape, share))
    shapes = leaving.get(None, [])
    for shape in after:
        old, progress = earlier.get(_identity(shape)), _progress(share, PHASES[shape.phase])
        shapes.append(_entering(shape, progress) if old is None else _changing(old, shape, progress))
        shapes += leaving.get(_identity(shape), [])
    return [shape for shape in shapes if shape.opacity > 0]


def _identity(shape: Shape) -> tuple[object, ...]:
    """Return what a shape must keep in order to move. A line with another route fades out, and the new one appears."""
    return shape.key, shape.kind, shape.points


def _progress(share: float, period: tuple[float, float]) -> float:
    linear = min(max((share - period[0]) / (period[1] - period[0]), 0), 1)
    return linear * linear * (3 - 2 * linear)


def _leaving(shape: Shape, share: float) -> Shape:
    if shape.kind == "arc":
        left = 1 - _progress(share, (0, PHASES[Phase.CHANGE][0]))
        return replace(shape, share=shape.share * left, opacity=shape.opacity if left else 0)
    progress = _progress(share, PHASES[Phase.CHANGE] if shape.phase == Phase.CHANGE else _CLEARING)
    return replace(shape, opacity=shape.opacity * (1 - progress))


def _entering(shape: Shape, progress: float) -> Shape:
    if progress == 1:
        return shape
    if shape.has_arrow and progress:
        return replace(shape, points=_first_part(shape, progress))
    x, y = shape.x + shape.origin[0] * (1 - progress), shape.y + shape.origin[1] * (1 - progress)
    return replace(shape, x=x, y=y, opacity=shape.opacity * progress)


def _changing(old: Shape, new: Shape, progress: float) -> Shape:
    """Return a shape whose place and size are on their way. Its text and colours change halfway."""
    if progress == 1 or old == new:
        return new
    names = ("x", "y", "opacity") if new.kind == "text" else ("x", "y", "opacity", "width", "height", "share")
    values = {name: getattr(old, name) + (getattr(new, name) - getattr(old, name)) * progress for name in names}
    return replace(old if progress < 0.5 else new, **values)


def _first_part(line: Shape, share: float) -> tuple[float, ...]:
    points = corners(line)
    left = share * sum(math.dist(start, end) for start, end in pairwise(points))
    kept = list(points[0])
    for start, end in pairwise(points):
        length = math.dist(start, end)
        kept += towards(start, end, min(left, length))
        left -= length
        if left <= 0:
            break
    return tuple(kept)
