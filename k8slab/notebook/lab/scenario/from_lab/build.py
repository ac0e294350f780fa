"""The assembly of a lab's scenario."""

# i18n: engine-errors

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.i18n import _
from k8slab.engine.cluster.addons import default_storage_class
from k8slab.engine.network.plugins import BUILTIN, default_network
from k8slab.notebook.export.options import ExportError
from k8slab.notebook.export.result import Exported
from k8slab.notebook.lab.scenario.from_lab.actions import actions_of
from k8slab.notebook.lab.scenario.from_lab.document import document
from k8slab.notebook.lab.scenario.from_lab.rehearsal import Rehearsal
from k8slab.notebook.lab.scenario.from_lab.steps import steps_of
from k8slab.notebook.lab.scenario.script import Scenario

if TYPE_CHECKING:
    from k8slab.notebook.lab.lab import Lab

#: The number of commands and other inputs that a scenario may have. Each is rehearsed on a fork.
MAX_ACTIONS = 500


def scenario_text(lab: Lab, title: str = "", **options: Any) -> Exported:
    """Return the YAML of a scenario that repeats what was done in a lab. Raises ExportError."""
    from k8slab.notebook.lab.lab import Lab

    if given := [name for name, value in options.items() if value is not None]:
        raise ExportError(f"a scenario has no option {given[0]!r}: export it whole, and edit its steps")
    with lab.lock:
        _check(lab)
        actions, settings = actions_of(lab), _settings(lab.cluster.setup)
        if len(actions) > MAX_ACTIONS:
            raise ExportError(
                f"a scenario holds at most {MAX_ACTIONS} commands and changes, and this lab has {len(actions):,}: "
                'export an earlier state, such as lab.fork(at="5m"), or a replay (.html)'
            )
        rehearsal = Rehearsal(lab.cluster, Lab(**settings))
        rehearsal.play(actions)
        with rehearsal.lab.lock:
            remarks = [*rehearsal.left_out, *filter(None, [rehearsal.difference()])]
            steps = steps_of(rehearsal.lab.cluster, rehearsal.played)
    if not steps:
        raise ExportError("this lab has nothing to write as a step: run some commands, and export it again")
    scenario = Scenario(str(title) or _("A recorded demo"), tuple(steps), lab=settings)
    advice = _("Edit the title and each step's caption, `say`. Only the presenter sees the `notes`.")
    return Exported(document(scenario, [advice, *remarks]), remarks)


def _check(lab: Lab) -> None:
    if hasattr(lab, "_mirror_state"):
        raise ExportError("a mirror has no commands to write as a scenario: export a replay (.html)")
    if not lab._help.shows_causes:
        raise ExportError(
            "a scenario would give away this lab's faults, and its help is limited: export a replay (.html)"
        )
    if lab.cluster.origin is not None:
        raise ExportError(
            "this lab continues from a saved state, so its earlier commands are unknown: export a replay (.html)"
        )


def _settings(setup: dict[str, Any]) -> dict[str, Any]:
    """Return the arguments of `Lab` for a cluster's set-up, without the defaults that no player overrides."""
    components = setup.get("components")
    defaults = {
        "control_planes": 1,
        "network": default_network(components),
        "storage_class": default_storage_class(components),
    }
    settings = setup | {"network": setup.get("network", BUILTIN), "storage_class": setup.get("storage_class", "")}
    return {name: value for name, value in settings.items() if name not in defaults or value != defaults[name]}
