"""A walkthrough's scene within a frame: its steps at rest, and the parts of the frame that change while it moves."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise
from math import ceil, floor
from typing import NamedTuple

from msgspec.structs import replace

from k8slab.explain.views.scene.motion import between
from k8slab.explain.views.scene.shapes import Drawing, Shape
from k8slab.explain.views.scene.svg import ARROW, corners, shapes_svg
from k8slab.explain.views.theme import Theme, colour

#: The pixels by which a glyph or a smoothed edge may reach beyond a shape's bounds.
_OVERHANG = 3


class Box(NamedTuple):
    """A rectangle of a frame's pixels."""

    left: int
    top: int
    right: int
    bottom: int

    def overlaps(self, other: Box) -> bool:
        """Return whether two boxes share a pixel."""
        return (
            self.left < other.right and other.left < self.right and self.top < other.bottom and other.top < self.bottom
        )

    def within(self, other: Box) -> Box:
        """Return the part of this box that is inside another."""
        return Box(*map(max, self[:2], other[:2]), *map(min, self[2:], other[2:]))


def bounding_box(boxes: Sequence[Box]) -> Box:
    """Return the smallest box that contains some boxes."""
    lefts, tops, rights, bottoms = zip(*boxes, strict=True)
    return Box(min(lefts), min(tops), max(rights), max(bottoms))


class PlacedScene:
    """A drawing that is scaled to fit a box. All its steps have the same place, so that no card jumps."""

    def __init__(self, drawing: Drawing, room: Box, theme: Theme) -> None:
        self.drawing, self._room, self._theme = drawing, room, theme
        width, height = room.right - room.left, room.bottom - room.top
        self._scale = floor(min(1, width / drawing.width, height / drawing.height) * 1000) / 1000
        self._x = room.left + (width - drawing.width * self._scale) // 2
        self._y = room.top + (height - drawing.height * self._scale) // 2

    def markup(self, shapes: Sequence[Shape]) -> str:
        """Return shapes as an SVG group at the scene's place. A video has no tooltips."""
        group = shapes_svg((replace(shape, title="") for shape in shapes), self._theme)
        return f'<g transform="translate({self._x:g} {self._y:g}) scale({self._scale:g})">{group}</g>'

    def motion(self, index: int, count: int) -> Iterator[list[Shape]]:
        """Yield the shapes at that many moments between the previous step and this one."""
        before, after = self.drawing.steps[index - 1 : index + 1]
        return (between(before, after, number / (count + 1)) for number in range(1, count + 1))

    def changes(self, before: Sequence[Shape], after: Sequence[Shape]) -> list[Box]:
        """Return the boxes outside which two lists of shapes look the same."""
        boxes = {box for shape in set(before) ^ set(after) for box in self._boxes(shape)}
        return sorted(box.within(self._room) for box in boxes if box.overlaps(self._room))

    def patch(self, shapes: Sequence[Shape], boxes: Sequence[Box]) -> str:
        """Return an SVG image of the boxes' bounding box, with only the shapes that reach into one of them."""
        needed = [one for one in shapes if any(own.overlaps(box) for own in self._boxes(one) for box in boxes)]
        left, top, right, bottom = bounding_box(boxes)
        size = f'width="{right - left}" height="{bottom - top}"'
        return (
            f'<svg xmlns="http://www.w3.org/2000/svg" {size} viewBox="{left} {top} {right - left} {bottom - top}">'
            f'<rect x="{left}" y="{top}" {size} fill="{colour("card", self._theme)}"/>{self.markup(needed)}</svg>'
        )

    def _boxes(self, shape: Shape) -> list[Box]:
        """Return boxes that cover a shape. A line has one for each segment, because it may go around many cards."""
        reach = _OVERHANG + shape.line / 2
        if shape.kind != "line":
            height = max(shape.height, 1.2 * shape.size) if shape.kind == "text" else shape.height
            return [self._box((shape.x, shape.x + shape.width), (shape.y, shape.y + height), reach)]
        reach += max(ARROW, shape.radius / 2)
        return [self._box((x, next_x), (y, next_y), reach) for (x, y), (next_x, next_y) in pairwise(corners(shape))]

    def _box(self, xs: tuple[float, float], ys: tuple[float, float], reach: float) -> Box:
        return Box(
            floor(self._x + (min(xs) - reach) * self._scale) - 1,
            floor(self._y + (min(ys) - reach) * self._scale) - 1,
            ceil(self._x + (max(xs) + reach) * self._scale) + 1,
            ceil(self._y + (max(ys) + reach) * self._scale) + 1,
        )
