"""The lab in which a scenario plays. The presenter, the embed, `k8slab demo` and `k8slab export` all get it here."""

from __future__ import annotations

import os
from typing import TYPE_CHECKING, Any, TypeVar

from k8slab.base.kubernetes_version import minor_of
from k8slab.engine.network.plugins import BUILTIN
from k8slab.errors import K8sLabError
from k8slab.notebook.lab.scenario.access import limited
from k8slab.notebook.lab.scenario.paths import folder_of
from k8slab.notebook.lab.scenario.script import Scenario, ScenarioError
from k8slab.notebook.lab.scenario.version import expected_minor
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
    """Return a lab with the settings of a scenario's ``lab``, or if that states no version, the one it expects.

    Args:
        scenario: The scenario.
        lab_class: `Lab` or a subclass.
        existing: A lab that is returned in place of a new one if it has these settings.
        may_download: Whether the scenario may turn on ``downloads``.
        **defaults: Arguments of `Lab` for the settings that the scenario leaves out.

    Raises:
        ScenarioError: The settings are invalid.
    """
    minor = None if scenario.lab.get("kubernetes") else expected_minor(scenario)
    version = {"kubernetes": f"1.{minor}"} if minor else {}
    if existing is not None and not scenario.lab:
        return _at_minor(existing, minor)
    settings = defaults | scenario.lab | version
    if not may_download:
        settings["downloads"] = False
    with limited(scenario.access, scenario.name):
        if files := settings.get("files"):
            settings["files"] = os.path.join(folder_of([files], scenario.folder), os.path.expanduser(files))
        try:
            new = lab_class(**settings)
        except (K8sLabError, TypeError, ValueError, OverflowError) as error:
            raise ScenarioError(f"{scenario.name}: fix the settings in `lab`: {error}") from None
    return _at_minor(existing, minor) if existing is not None and _is_like(existing, new, scenario) else new


def _at_minor(lab: AnyLab, minor: int | None) -> AnyLab:
    """Return a new lab like an unused one, but of another version. A used lab stays, because a talk may rely on it."""
    cluster = lab.cluster
    if minor in (None, minor_of(cluster.version)):
        return lab
    if cluster.origin is not None or any(entry.kind != "advance" for entry in cluster.journal.entries):
        return lab
    return type(lab)(**settings_of(cluster.setup) | {"kubernetes": f"1.{minor}"}, downloads=lab.downloads)


def settings_of(setup: dict[str, Any]) -> dict[str, Any]:
    """Return the arguments of `Lab` for a cluster's set-up, in which a missing key has another meaning."""
    return setup | {"network": setup.get("network", BUILTIN), "storage_class": setup.get("storage_class", "")}


def _is_like(lab: Lab, wanted: Lab, scenario: Scenario) -> bool:
    """Compare the settings that a scenario names. A cluster's set-up has them in one form, with their defaults."""
    if has_copy(wanted) and not has_copy(lab):
        return False
    return all(lab.cluster.setup.get(name) == wanted.cluster.setup.get(name) for name in scenario.lab)
