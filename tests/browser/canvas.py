"""Measure the board's canvas: record what is drawn on it, and list text and Pods that a reader could not see."""

from __future__ import annotations

from itertools import combinations
from typing import Any, NamedTuple

SLACK = 1.0

#: Wraps the canvas API, so the boxes are those that the browser really draws, not those that the layout reports.
RECORDER = """() => {
  const api = CanvasRenderingContext2D.prototype;
  const wrap = (name, measure) => {
    const original = api[name];
    api[name] = function (...args) {
      const drawn = measure.apply(this, args), m = this.getTransform();
      if (drawn) {
        const [kind, text, x, y, w, h, size] = drawn;
        this.canvas.drawn?.push([kind, text, m.a * x + m.e, m.d * y + m.f, m.a * w, m.d * h, m.d * size]);
      }
      return original.apply(this, args);
    };
  };
  wrap("clearRect", function () { this.canvas.drawn = []; this.canvas.paintedAt = performance.now(); });
  wrap("roundRect", (x, y, w, h) => ["box", "", x, y, w, h, 0]);
  wrap("drawImage", (image, x, y, w, h) => ["icon", "", x + 2, y + 2, w - 4, h - 4, 0]);
  wrap("fillText", function (text, x, y) {
    const m = this.measureText(text), size = parseFloat(/([\\d.]+)px/.exec(this.font)[1]);
    const [left, up] = [m.actualBoundingBoxLeft, m.actualBoundingBoxAscent];
    return ["text", text, x - left, y - up, left + m.actualBoundingBoxRight, up + m.actualBoundingBoxDescent, size];
  });
}"""

_READ = """async canvas => {
  const frame = () => new Promise(requestAnimationFrame);
  for (let quiet = 0, last; quiet < 3; last = canvas.paintedAt, await frame())
    quiet = last === canvas.paintedAt ? quiet + 1 : 0;
  const box = canvas.getBoundingClientRect(), unit = box.width / canvas.width;
  const sight = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
  for (let e = canvas; e && e !== document.body; e = e === document.fullscreenElement ? null : e.parentElement) {
    if (e !== canvas && getComputedStyle(e).overflow === "visible") continue;
    const around = e.getBoundingClientRect();
    for (const side of ["left", "top"]) sight[side] = Math.max(sight[side], around[side]);
    for (const side of ["right", "bottom"]) sight[side] = Math.min(sight[side], around[side]);
  }
  return [["sight", "", sight.left, sight.top, sight.right - sight.left, sight.bottom - sight.top, 0],
    ...canvas.drawn.map(([kind, text, x, y, w, h, size]) =>
      [kind, text, box.left + x * unit, box.top + y * unit, w * unit, h * unit, size * unit])];
}"""


class Shape(NamedTuple):
    """A text, icon or rounded box in the window's pixels. ``size`` is a text's font size."""

    kind: str
    text: str
    x: float
    y: float
    w: float
    h: float
    size: float

    def overlaps(self, other: Shape) -> bool:
        """Tell whether two shapes share more than an edge."""
        wide = min(self.x + self.w, other.x + other.w) - max(self.x, other.x)
        high = min(self.y + self.h, other.y + other.h) - max(self.y, other.y)
        return wide > SLACK and high > SLACK

    def holds(self, other: Shape) -> bool:
        """Tell whether the other shape is completely inside this one."""
        across = self.x - SLACK <= other.x and other.x + other.w <= self.x + self.w + SLACK
        return across and self.y - SLACK <= other.y and other.y + other.h <= self.y + self.h + SLACK


class Drawing:
    """The canvas's picture once it has stopped moving. The page must have run `RECORDER` before the last frame."""

    def __init__(self, canvas: Any) -> None:
        self.sight, *self.shapes = (Shape(*each) for each in canvas.evaluate(_READ))
        self.texts, self.icons, self.boxes = (
            [shape for shape in self.shapes if shape.kind == kind] for kind in ("text", "icon", "box")
        )

    def faults(self) -> list[str]:
        """List text and icons that are out of sight, shortened, on top of each other, or across the edge of a box."""
        items = self.texts + self.icons
        found = [f"{each} is out of sight" for each in self.shapes if not self.sight.holds(each)]
        found += [f"{each.text!r} is shortened" for each in self.texts if "…" in each.text]
        found += [f"{one} overlaps {other}" for one, other in combinations(items, 2) if one.overlaps(other)]
        for box in self.boxes:
            found += [f"{each} crosses {box}" for each in items if box.overlaps(each) and not box.holds(each)]
        return found

    def words(self) -> list[str]:
        """Return all texts."""
        return [each.text for each in self.texts]

    def chips(self) -> list[list[Shape]]:
        """Return the texts of each Pod's chip, which is the smallest box around one icon and some text."""
        found = []
        for icon in self.icons:
            box = min((each for each in self.boxes if each.holds(icon)), key=lambda each: each.w * each.h)
            if sum(map(box.holds, self.icons)) == 1 and icon.x - box.x < icon.w:
                found.append([text for text in self.texts if box.holds(text)])
        return found

    def chip(self, name: str) -> list[Shape]:
        """Return the texts of the chip that shows a Pod's name, in full or as its first and last part; [] if none."""
        for texts in self.chips():
            first, second = [*(each.text for each in texts), "", ""][:2]
            if name == first or (name.startswith(first) and name.endswith(second or "/") and first):
                return texts
        return []
