"""The content of a video's file: a GIF or a PNG from Pillow, or an MP4 from PyAV."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from io import BytesIO
from itertools import accumulate, pairwise

import av
from PIL import Image as Pillow

from k8slab.base.i18n import _
from k8slab.notebook.export.video import gif
from k8slab.notebook.export.video.frames import GLANCE
from k8slab.notebook.export.video.layout import HEIGHT, RATE, WIDTH, Image
from k8slab.notebook.export.video.progress import progress
from k8slab.notebook.export.video.raster import check_fonts, rasterize
from k8slab.notebook.export.video.scene import bounding_box

#: The frames per second of an MP4 without motion. A file's rate is constant, because some players need that.
_STILL_RATE = 5
#: A PNG has the 1920×1080 pixels of a projector.
_PNG_ZOOM = 1.5
#: FFmpeg's number for the colours of HD video, which players assume at this size.
_BT709 = 1


def encode(images: Sequence[Image], suffix: str) -> bytes:
    """Return the content of a file with that suffix. A PNG has the last image. Raises ExportError without fonts."""
    check_fonts(image.svg for image in images)
    file = BytesIO()
    if suffix == ".png":
        rasterize(images[-1].svg, _PNG_ZOOM).save(file, "PNG")
    elif suffix == ".gif":
        gif.write_gif(file, _timed(images, gif.RATE))
    else:
        rate = RATE if any(image.seconds < GLANCE / 2 for image in images) else _STILL_RATE
        _write_mp4(file, _timed(images, rate), rate)
    return file.getvalue()


def pixels_of(images: Iterable[Image]) -> Iterator[Pillow.Image]:
    """Yield the whole frame of each image, also of one that has only the changes."""
    frame = Pillow.new("RGB", (WIDTH, HEIGHT))
    for image in images:
        drawn = rasterize(image.svg)
        frame = frame.copy() if image.boxes else drawn
        x, y = bounding_box(image.boxes)[:2] if image.boxes else (0, 0)
        for box in image.boxes:
            frame.paste(drawn.crop((box.left - x, box.top - y, box.right - x, box.bottom - y)), box)
        yield frame


def _timed(images: Sequence[Image], rate: int) -> Iterator[tuple[Pillow.Image, int]]:
    """Return each frame with its duration in ticks of a rate. Its end is rounded, so that errors do not add up."""
    ends = [round(seconds * rate) for seconds in accumulate((image.seconds for image in images), initial=0.0)]
    pixels = pixels_of(progress(images, len(images), _("drawing frames")))
    return zip(pixels, (end - start for start, end in pairwise(ends)), strict=True)


def _write_mp4(file: BytesIO, frames: Iterable[tuple[Pillow.Image, int]], rate: int) -> None:
    with av.open(file, "w", format="mp4") as container:
        options = {"preset": "superfast", "tune": "stillimage", "crf": "20", "g": str(10 * rate)}
        stream = container.add_stream("libx264", rate, options)
        stream.width, stream.height, stream.pix_fmt = WIDTH, HEIGHT, "yuv420p"
        codec = stream.codec_context
        codec.colorspace = codec.color_primaries = codec.color_trc = _BT709
        count = 0
        for image, duration in frames:
            frame = av.VideoFrame.from_image(image).reformat(format="yuv420p", dst_colorspace="ITU709")
            for _repeat in range(duration):
                frame.pts, count = count, count + 1
                container.mux(stream.encode(frame))
        container.mux(stream.encode())
