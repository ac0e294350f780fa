"""Writing of exported files. A file's suffix decides between a replay, a picture and a scenario."""

# i18n: engine-errors

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

from k8slab.base import storage
from k8slab.notebook.export.options import ExportError
from k8slab.notebook.export.picture import picture_svg
from k8slab.notebook.export.replay import replay_page
from k8slab.notebook.export.slides import scenario_page

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab

_SCENARIOS = (".yaml", ".yml")


def export_lab(lab: Lab, path: str | Path, **options: Any) -> Path:
    """Write a lab's replay, picture or scenario. ``Lab.export`` describes the options."""
    from k8slab.notebook.lab.scenario.from_lab import scenario_text

    path = Path(path)
    if path.suffix.lower() in _SCENARIOS:
        exported = scenario_text(lab, **options)
        for remark in exported.remarks:
            print(remark)
        return _write(path, exported.text)
    return _write(path, picture_svg(lab, **options) if _is_picture(path) else replay_page(lab, **options))


def export_scenario(scenario: str | Path, path: str | Path, **options: Any) -> Path:
    """Write a scenario's replay, or a picture of its cluster after the last step."""
    from k8slab.notebook.lab import Lab
    from k8slab.notebook.lab.scenario import find, lab_for, rehearse

    path = Path(path)
    if path.suffix.lower() in _SCENARIOS:
        raise ExportError(f'"{scenario}" is a scenario already: export it to .html for a replay, or to .svg')
    if not _is_picture(path):
        return _write(path, scenario_page(scenario, **options))
    found = find(scenario)
    lab = lab_for(found, Lab)
    rehearse(lab, found)
    return _write(path, picture_svg(lab, **options))


def _is_picture(path: Path) -> bool:
    if path.suffix.lower() not in (".html", ".htm", ".svg"):
        raise ExportError(f'"{path}" must end in .html for a replay, in .svg for a picture, or in .yaml for a scenario')
    return path.suffix.lower() == ".svg"


def _write(path: Path, text: str) -> Path:
    try:
        storage.write(path, text)
    except OSError as error:
        raise ExportError(f'the path "{path}" cannot be written: {error.strerror}') from None
    return path
