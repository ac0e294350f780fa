"""A GIF in which each frame stores only the pixels that differ from the previous frame."""

from __future__ import annotations

from collections.abc import Iterable
from functools import reduce
from io import BytesIO
from math import dist
from typing import Any

from PIL import GifImagePlugin, ImageChops
from PIL import Image as Pillow

#: A GIF counts time in hundredths of a second.
RATE = 100
#: The most colours of a frame. One more index stands for the pixels that stay as they are.
_COLOURS = 255
#: A colour with at least this many pixels fills an area.
_AREA = 3000
#: The least distance in RGB from an edge's colour to the others in a palette.
_DISTINCT = 11
#: GIF's disposal method that leaves a frame below the next one.
_KEEP = 1


def write_gif(file: BytesIO, frames: Iterable[tuple[Pillow.Image, int]]) -> None:
    """Write RGB images, each with its duration in hundredths of a second.

    Pillow's own writer keeps all frames in memory, and stores a pixel again whenever another palette rounds it anew.
    """
    previous = None
    for image, duration in frames:
        if previous is None:
            part = image.quantize(palette=_palette(image), dither=Pillow.Dither.NONE)
            file.writelines(GifImagePlugin.getheader(part, info={"loop": 0})[0])
            file.writelines(GifImagePlugin.getdata(part, duration=duration * 10, disposal=_KEEP))
        else:
            file.writelines(_difference(previous, image, duration))
        previous = image
    file.write(b";")


def _difference(previous: Pillow.Image, image: Pillow.Image, duration: int) -> list[bytes]:
    """Return the data of a frame that is transparent wherever the image has not changed."""
    difference = ImageChops.difference(previous, image)
    box = difference.getbbox() or (0, 0, 1, 1)
    is_same = reduce(ImageChops.lighter, difference.crop(box).split()).point([255] + [0] * 255)
    # The palette is that of the whole image, so that a small part of an area gets the area's colour.
    part = image.crop(box).quantize(palette=_palette(image), dither=Pillow.Dither.NONE)
    colours = part.getpalette() or []
    transparent = len(colours) // 3
    part.putpalette([*colours, 0, 0, 0])
    part.paste(transparent, mask=is_same)
    options = {"duration": duration * 10, "disposal": _KEEP, "transparency": transparent, "include_color_table": True}
    return GifImagePlugin.getdata(part, box[:2], **options)


def _palette(image: Pillow.Image) -> Pillow.Image:
    """Return an image's most frequent colours. Pillow's own methods average colours, so areas would flicker."""
    counted: Any = image.getcolors(image.width * image.height)
    chosen: list[tuple[int, ...]] = []
    # The rare colours are those of edges, where one colour can stand for many similar ones.
    seen = set()
    for count, colour in sorted(counted, reverse=True):
        kind = colour if count >= _AREA else tuple(channel // 20 * 20 for channel in colour)
        if kind in seen:
            continue
        seen.add(kind)
        # Pillow rounds a pixel before it looks for the nearest colour, so a close one could replace that of an area.
        if count >= _AREA or all(dist(colour, other) > _DISTINCT for other in chosen):
            chosen.append(colour)
    palette = Pillow.new("P", (1, 1))
    palette.putpalette([channel for colour in chosen[:_COLOURS] for channel in colour])
    return palette
