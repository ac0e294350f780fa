"""Writing of exported files. A file's suffix decides between a replay, a picture, a video and a scenario."""

# i18n: engine-errors

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

from k8slab.base import storage
from k8slab.base.i18n import _
from k8slab.notebook.export.command_log import lab_mask
from k8slab.notebook.export.masking import drawn_texts
from k8slab.notebook.export.options import ExportError
from k8slab.notebook.export.picture import picture_svg
from k8slab.notebook.export.replay import replay_file
from k8slab.notebook.export.result import Exported
from k8slab.notebook.export.video.frames import Video
from k8slab.notebook.export.video.from_lab import lab_video
from k8slab.notebook.export.video.layout import images_of
from k8slab.notebook.lab.lab import Lab
from k8slab.notebook.lab.naming import missing_extra
from k8slab.notebook.lab.scenario import find, lab_for, rehearse
from k8slab.notebook.lab.scenario.from_lab import scenario_text
from k8slab.notebook.lab.scenario.replay import slides_file
from k8slab.notebook.lab.scenario.video import scenario_video

_SCENARIOS, _VIDEOS = (".yaml", ".yml"), (".png", ".gif", ".mp4")


def export_lab(lab: Lab, path: str | Path, mask: bool = True, **options: Any) -> Path:
    """Write a lab's replay, picture, video or scenario. ``Lab.export`` describes the options."""
    path = Path(path)
    if not isinstance(mask, bool):
        raise ExportError(f"mask must be True or False, not {mask!r}")
    suffix = _suffix(path, options)
    if suffix in _VIDEOS:
        return _write_video(path, lambda: lab_video(lab, suffix == ".png", mask=mask, **options), mask)
    if suffix in _SCENARIOS:
        return _write(path, scenario_text(lab, mask=mask, **options), mask)
    if suffix == ".svg":
        return _write(path, _picture(lab, mask, **options))
    return _write(path, replay_file(lab, mask=mask, **options), mask)


def export_scenario(
    scenario: str | Path, path: str | Path, mask: bool = True, *, trust: bool = False, **options: Any
) -> Path:
    """Write a scenario's replay or video, or a picture of its last step. ``Lab.present`` describes ``trust``."""
    path = Path(path)
    suffix = _suffix(path, options)
    if suffix in _SCENARIOS:
        raise ExportError(f'"{scenario}" is a scenario already: export it to .html for a replay, or to .svg')
    found = find(scenario, trust)
    lab = lab_for(found, Lab)
    if suffix in _VIDEOS:
        return _write_video(path, lambda: scenario_video(lab, found, suffix == ".png", mask=mask, **options), mask)
    if suffix != ".svg":
        return _write(path, slides_file(lab, found, mask=mask, **options), mask)
    rehearse(lab, found)
    return _write(path, _picture(lab, mask, **options))


def _suffix(path: Path, options: Mapping[str, Any]) -> str:
    if path.suffix.lower() not in (".html", ".htm", ".svg", *_VIDEOS, *_SCENARIOS):
        raise ExportError(
            f'"{path}" must end in .html for a replay, in .svg or .png for a picture, in .gif or .mp4 for a video, '
            "or in .yaml for a scenario"
        )
    if "what_if" in options and path.suffix.lower() not in (".html", ".htm"):
        raise ExportError("only a replay can carry what-ifs: export to .html, or leave out that option")
    return path.suffix.lower()


def _picture(lab: Lab, is_masked: bool, **options: Any) -> Exported:
    """Return a lab's SVG image, after the search for secrets in it. Raises ExportError."""
    with lab.lock:
        mask = lab_mask(lab, "", is_masked)
        svg = mask.swept_svg(picture_svg(lab, **options))
        mask.check(drawn_texts(svg))
        return Exported(svg)


def _write_video(path: Path, make: Callable[[], Video], is_masked: bool) -> Path:
    """Write a video or a captioned picture. It is made only if the extra is installed."""
    try:
        from k8slab.notebook.export.video.encoding import encode
    except ImportError:
        raise missing_extra(path.name, "video") from None
    video = make()
    images = list(images_of(video))
    if video.mask:
        images = [image._replace(svg=video.mask.swept_svg(image.svg)) for image in images]
        # A frame's texts are searched together, because a value may be wrapped over two lines.
        video.mask.check("\n".join(drawn_texts(image.svg)) for image in images)
    cut = [_("A caption is too long for its frame, and is cut: shorten it, or split its step.")]
    _report(video.secrets, [*video.remarks, *cut * any(image.is_cut for image in images)], is_masked)
    return _save(path, encode(images, path.suffix.lower()))


def _write(path: Path, file: Exported, is_masked: bool = True) -> Path:
    _report(file.secrets, file.remarks, is_masked)
    return _save(path, file.text)


def _report(secrets: Sequence[str], remarks: Sequence[str], is_masked: bool) -> None:
    """Print what the author should know about a file before it is written."""
    if secrets:
        masked = _("These values look secret, and are masked. To keep them, use mask=False or --no-mask:")
        print(masked if is_masked else _("These values look secret, and are not masked:"))
    for line in (*(f"  {secret}" for secret in secrets), *remarks):
        print(line)


def _save(path: Path, content: bytes | str) -> Path:
    try:
        storage.write(path, content)
    except OSError as error:
        raise ExportError(f'the path "{path}" cannot be written: {error.strerror}') from None
    return path
