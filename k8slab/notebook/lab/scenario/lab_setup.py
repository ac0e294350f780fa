"""The lab in which a scenario plays. The presenter, the embed, `k8slab demo` and `k8slab export` all get it here."""

from __future__ import annotations

import os
from typing import TYPE_CHECKING, Any, TypeVar

from k8slab.errors import K8sLabError
from k8slab.notebook.lab.scenario.paths import folder_of
from k8slab.notebook.lab.scenario.script import Scenario, ScenarioError
from k8slab.notebook.terminal.files.record import has_copy

if TYPE_CHECKING:
    from k8slab.notebook.lab.lab import Lab

AnyLab = TypeVar("AnyLab", bound="Lab")


def lab_for(
    scenario: Scenario,
    lab_class: type[AnyLab],
    existing: AnyLab | None = None,
    may_download: bool = True,
    **defaults: Any,
) -> AnyLab:
    """Return a lab with the settings of a scenario's ``lab``.

    Args:
        scenario: The scenario.
        lab_class: `Lab` or a subclass.
        existing: A lab that is returned in place of a new one if it has these settings.
        may_download: Whether the scenario may turn on ``downloads``.
        **defaults: Arguments of `Lab` for the settings that the scenario leaves out.

    Raises:
        ScenarioError: The settings are invalid.
    """
    if existing is not None and not scenario.lab:
        return existing
    settings = defaults | scenario.lab
    if not may_download:
        settings["downloads"] = False
    if files := settings.get("files"):
        settings["files"] = os.path.join(folder_of([files], scenario.folder), os.path.expanduser(files))
    try:
        new = lab_class(**settings)
    except (K8sLabError, TypeError, ValueError, OverflowError) as error:
        raise ScenarioError(f"{scenario.name}: fix the settings in `lab`: {error}") from None
    return existing if existing is not None and _is_like(existing, new, scenario) else new


def _is_like(lab: Lab, wanted: Lab, scenario: Scenario) -> bool:
    """Compare the settings that a scenario names. A cluster's set-up has them in one form, with their defaults."""
    if has_copy(wanted) and not has_copy(lab):
        return False
    return all(lab.cluster.setup.get(name) == wanted.cluster.setup.get(name) for name in scenario.lab)
