"""Measure flashes in a series of screenshots, by the definitions of WCAG 2.3.1.

The measure is stricter than the criterion: it also counts changes between two light colours, and of unsaturated reds.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable
from functools import reduce

from PIL import Image, ImageChops, ImageFilter, ImageOps

FRAMES_PER_SECOND = 30
#: The pixels of a visual field of 10 degrees, and the share of it that may flash.
FIELD, MAX_SHARE = (341, 256), 0.25
#: A flash is a pair of opposing changes, and a second may have three.
_MAX_CHANGES = 6
_LINEAR = [round(255 * (x / 12.92 if (x := n / 255) <= 0.04045 else ((x + 0.055) / 1.055) ** 2.4)) for n in range(256)]
#: The weights of red, green and blue, and the least change that counts: for the luminance, and for red.
_SIGNALS = (((0.2126, 0.7152, 0.0722, 0), 0.1), ((1, -1, -1, 0), 20 / 320))


def flashing_share(frames: list[Image.Image]) -> float:
    """Return the largest share of a visual field that flashes more than three times in a second."""
    linear = [frame.convert("RGB").point(_LINEAR * 3) for frame in frames]
    return max(_share((one.convert("L", weights) for one in linear), 255 * least) for weights, least in _SIGNALS)


def _share(frames: Iterable[Image.Image], least: float) -> float:
    first, *rest = frames
    lowest = highest = first
    rose = fell = Image.new("L", first.size)
    last_second: deque[Image.Image] = deque(maxlen=FRAMES_PER_SECOND)
    largest = 0.0
    for frame in rest:
        # A change counts only if it opposes the pixel's previous one.
        rises = ImageChops.subtract(_at_least(ImageChops.subtract(frame, lowest), least), rose)
        falls = ImageChops.subtract(_at_least(ImageChops.subtract(highest, frame), least), fell)
        changes = ImageChops.lighter(rises, falls)
        rose, fell = Image.composite(rises, rose, changes), Image.composite(falls, fell, changes)
        lowest = Image.composite(frame, ImageChops.darker(lowest, frame), changes)
        highest = Image.composite(frame, ImageChops.lighter(highest, frame), changes)
        last_second.append(changes.point(lambda value: value // 255))
        flashing = _at_least(reduce(ImageChops.add, last_second), _MAX_CHANGES + 1)
        if flashing.getbbox():
            fields = ImageOps.expand(flashing, 1).filter(ImageFilter.BoxBlur([(side - 1) / 2 for side in FIELD]))
            largest = max(largest, fields.getextrema()[1] / 255)
    return largest


def _at_least(image: Image.Image, least: float) -> Image.Image:
    return image.point(lambda value: 255 * (value >= least))
