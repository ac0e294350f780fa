"""Writing of exported files. A file's suffix decides between a replay, a picture and a scenario."""

# i18n: engine-errors

from __future__ import annotations

from pathlib import Path
from typing import Any

from k8slab.base import storage
from k8slab.base.i18n import _
from k8slab.notebook.export.options import ExportError
from k8slab.notebook.export.picture import picture_svg
from k8slab.notebook.export.replay import replay_file
from k8slab.notebook.export.result import Exported
from k8slab.notebook.lab.lab import Lab
from k8slab.notebook.lab.scenario import find, lab_for, rehearse
from k8slab.notebook.lab.scenario.from_lab import scenario_text
from k8slab.notebook.lab.scenario.replay import slides_file

_SCENARIOS = (".yaml", ".yml")


def export_lab(lab: Lab, path: str | Path, mask: bool = True, **options: Any) -> Path:
    """Write a lab's replay, picture or scenario. ``Lab.export`` describes the options."""
    path = Path(path)
    if not isinstance(mask, bool):
        raise ExportError(f"mask must be True or False, not {mask!r}")
    if path.suffix.lower() in _SCENARIOS:
        return _write(path, scenario_text(lab, mask=mask, **options), mask)
    if _is_picture(path):
        return _write(path, Exported(picture_svg(lab, **options)))
    return _write(path, replay_file(lab, mask=mask, **options), mask)


def export_scenario(scenario: str | Path, path: str | Path, mask: bool = True, **options: Any) -> Path:
    """Write a scenario's replay, or a picture of its cluster after the last step."""
    path = Path(path)
    if path.suffix.lower() in _SCENARIOS:
        raise ExportError(f'"{scenario}" is a scenario already: export it to .html for a replay, or to .svg')
    is_picture, found = _is_picture(path), find(scenario)
    lab = lab_for(found, Lab)
    if not is_picture:
        return _write(path, slides_file(lab, found, mask=mask, **options), mask)
    rehearse(lab, found)
    return _write(path, Exported(picture_svg(lab, **options)))


def _is_picture(path: Path) -> bool:
    if path.suffix.lower() not in (".html", ".htm", ".svg"):
        raise ExportError(f'"{path}" must end in .html for a replay, in .svg for a picture, or in .yaml for a scenario')
    return path.suffix.lower() == ".svg"


def _write(path: Path, file: Exported, is_masked: bool = True) -> Path:
    """Print what the author should know about a file, and then write it."""
    if file.secrets:
        masked = _("These values look secret, and are masked. To keep them, use mask=False or --no-mask:")
        print(masked if is_masked else _("These values look secret, and are not masked:"))
    for line in (*(f"  {secret}" for secret in file.secrets), *file.remarks):
        print(line)
    try:
        storage.write(path, file.text)
    except OSError as error:
        raise ExportError(f'the path "{path}" cannot be written: {error.strerror}') from None
    return path
