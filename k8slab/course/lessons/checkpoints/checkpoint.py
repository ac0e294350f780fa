"""A checkpoint: the state of a lesson's labs, and of the variables that its cells have assigned."""

from __future__ import annotations

import pickle
import sys
from collections.abc import Collection
from copy import copy
from types import ModuleType
from typing import Any

from k8slab.base.sim.deep_copy import Mould
from k8slab.course.checks import answers
from k8slab.errors import K8sLabError
from k8slab.notebook.lab import Lab
from k8slab.notebook.lab.composable import composable
from k8slab.widgets.load import Traffic

Variables = dict[str, Any]
_COPY_ERRORS = (TypeError, pickle.PicklingError)


class CheckpointError(K8sLabError):
    """A lab holds something that cannot be copied, such as a controller's open file."""


class Checkpoint:
    """A snapshot of some variables of a notebook. Raises CheckpointError.

    Labs are restored in place, so their widgets and aliases stay valid. Other objects of k8slab, such as a load or a
    client, are copied together with the labs, so they refer to the restored cluster.
    """

    def __init__(self, namespace: Variables, names: Collection[str], earlier: Checkpoint | None = None) -> None:
        self._values = {name: namespace[name] for name in names if name in namespace}
        self.lab: Any = self._values.get("lab")
        #: The length of the journal of `lab`.
        self.position = len(self._values["lab"].cluster.journal) if is_simulated(self.lab) else 0
        self.labs = list(dict.fromkeys(filter(is_simulated, self._values.values())))
        # The latest YAML cell is the answer to a challenge, even if an earlier cell has run again since.
        self._yaml_cells = copy(answers.yaml_cells(namespace))
        states = [_state_of(lab) for lab in self.labs]
        parts = {name: _without_widget(value) for name, value in self._values.items() if _is_copied(value)}
        try:
            mould, copied = _mould(states, parts)
        except _COPY_ERRORS as error:
            raise CheckpointError(str(error)) from None
        self._mould: Mould = mould
        # The original of a copied variable, such as a load, would keep a whole replaced cluster in memory.
        self._values = {name: one for name, one in self._values.items() if name not in copied or type(one) is list}
        if earlier is not None:
            self._mould.share_streams(earlier._mould)

    def restore(self, namespace: Variables) -> None:
        """Give the labs and the variables their saved state."""
        states, parts = self._mould.cast()
        for lab, state in zip(self.labs, states, strict=True):
            lab._replace_cluster(**state)
        for name, part in parts.items():
            if type(part) is list:
                # A watch may hold the list's `append`, so the list stays the same object.
                self._values[name][:] = part
                parts[name] = self._values[name]
            elif isinstance(part, Traffic) and is_simulated(self.lab):
                parts[name] = composable("LoadView", self.lab, part)
        namespace.update(self._values | parts | {answers.VARIABLE: copy(self._yaml_cells)})

    def fork(self) -> Variables:
        """Return the saved variables with labs of their own."""
        forks = {id(lab): copy(lab) for lab in self.labs}
        states, parts = self._mould.cast(forks)
        for fork, state in zip(forks.values(), states, strict=True):
            vars(fork).update(state)
        values = {name: forks.get(id(value), value) for name, value in self._values.items()}
        return {**values, **parts, answers.VARIABLE: answers.YamlCells()}


def is_simulated(value: object) -> bool:
    """Return whether a value is a lab, and not the mirror of a real cluster."""
    return isinstance(value, Lab) and not hasattr(value, "_mirror_state")


def _state_of(lab: Lab) -> Variables:
    """Return the attributes that commands change. The others are the user's settings, or belong to widgets."""
    return {name: vars(lab).get(name, {}) for name in ("cluster", "namespace", "contexts", "background", "_terminals")}


def _is_copied(value: object) -> bool:
    is_ours = type(value).__module__.startswith("k8slab.") and not isinstance(value, Lab)
    return is_ours or type(value) in (list, dict, set)


def _without_widget(value: object) -> object:
    return Traffic(value._cluster, value._load, value._lab) if isinstance(value, Traffic) else value


def _mould(states: list[Variables], parts: Variables) -> tuple[Mould, set[str]]:
    """Snapshot the labs' states, and those of the other variables that can be copied. Return their names too."""
    shared = (Lab, ModuleType, answers.Answerable, getattr(sys.modules.get("ipywidgets"), "Widget", Lab))

    def can_copy(part: object) -> bool:
        try:
            Mould(part, shared)
        except _COPY_ERRORS:
            return False
        return True

    try:
        return Mould((states, parts), shared), set(parts)
    except _COPY_ERRORS:
        parts = {name: part for name, part in parts.items() if can_copy(part)}
        return Mould((states, parts), shared), set(parts)
