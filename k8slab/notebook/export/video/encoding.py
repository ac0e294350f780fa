"""The content of a video's file: a GIF or a PNG from Pillow, or an MP4 from PyAV."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from io import BytesIO
from math import dist
from typing import Any

import av
from PIL import Image as Pillow

from k8slab.base.i18n import _
from k8slab.notebook.export.video.layout import HEIGHT, WIDTH, Image
from k8slab.notebook.export.video.progress import progress
from k8slab.notebook.export.video.raster import check_fonts, rasterize

#: The frames per second of an MP4. The rate is constant, because some players and editors need that.
_RATE = 5
#: A PNG has the 1920×1080 pixels of a projector.
_PNG_ZOOM = 1.5
#: A colour with at least this many pixels fills an area.
_AREA = 3000
#: The least distance in RGB from an edge's colour to the others in a palette.
_DISTINCT = 11
#: FFmpeg's number for the colours of HD video, which players assume at this size.
_BT709 = 1


def encode(images: Sequence[Image], suffix: str) -> bytes:
    """Return the content of a file with that suffix. A PNG has the last image. Raises ExportError without fonts."""
    check_fonts(image.svg for image in images)
    file = BytesIO()
    if suffix == ".png":
        rasterize(images[-1].svg, _PNG_ZOOM).save(file, "PNG")
    else:
        pixels = (rasterize(image.svg) for image in progress(images, len(images), _("drawing frames")))
        (_write_gif if suffix == ".gif" else _write_mp4)(file, pixels, [image.seconds for image in images])
    return file.getvalue()


def _write_gif(file: BytesIO, pixels: Iterator[Pillow.Image], seconds: list[float]) -> None:
    frames = map(_with_palette, pixels)
    durations = [round(one * 1000) for one in seconds]
    next(frames).save(file, "GIF", save_all=True, append_images=frames, duration=durations, loop=0)


def _with_palette(image: Pillow.Image) -> Pillow.Image:
    """Reduce an image to its most frequent colours. Pillow's own methods average colours, so areas would flicker."""
    counted: Any = image.getcolors(WIDTH * HEIGHT)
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
    palette.putpalette([channel for colour in chosen[:255] for channel in colour])
    return image.quantize(palette=palette, dither=Pillow.Dither.NONE)


def _write_mp4(file: BytesIO, pixels: Iterator[Pillow.Image], seconds: list[float]) -> None:
    with av.open(file, "w", format="mp4") as container:
        options = {"preset": "superfast", "tune": "stillimage", "crf": "20", "g": str(10 * _RATE)}
        stream = container.add_stream("libx264", _RATE, options)
        stream.width, stream.height, stream.pix_fmt = WIDTH, HEIGHT, "yuv420p"
        codec = stream.codec_context
        codec.colorspace = codec.color_primaries = codec.color_trc = _BT709
        count = 0
        for image, duration in zip(pixels, seconds, strict=True):
            frame = av.VideoFrame.from_image(image).reformat(format="yuv420p", dst_colorspace="ITU709")
            for _repeat in range(round(duration * _RATE)):
                frame.pts, count = count, count + 1
                container.mux(stream.encode(frame))
        container.mux(stream.encode())
