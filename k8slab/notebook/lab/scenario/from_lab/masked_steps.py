"""The steps of a recorded demo with placeholders for its secrets, and the proof that they still run."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Mapping
from functools import partial
from typing import TYPE_CHECKING, NamedTuple

import msgspec

from k8slab.base.i18n import _
from k8slab.errors import K8sLabError
from k8slab.notebook.export.masked_cluster import pod_states
from k8slab.notebook.export.masking import ReplayMask, mapped
from k8slab.notebook.export.namespace import Scope
from k8slab.notebook.export.options import ExportError
from k8slab.notebook.export.secret_values import Placeholders
from k8slab.notebook.lab.scenario.from_lab.rehearsal import play_step
from k8slab.notebook.lab.scenario.script import ScenarioStep

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.notebook.lab.lab import Lab

#: A corrected name can change which Pods are created later, so the names are corrected up to this many times.
_MAX_RENAMINGS = 3
#: The kinds whose names contain the hash of a Pod template, and so depend on the values in it.
_HASHED_KINDS = ("Pod", "ReplicaSet", "ControllerRevision")
#: The name of a Secret or a ConfigMap from Kustomize, which ends in the hash of its data.
_GENERATED = re.compile(r"(.+)-[a-z0-9]{10}")
_NAME = re.compile(r"[a-z0-9]+(?:-[a-z0-9]+)+")


class _Run(NamedTuple):
    """The results of playing steps in a new lab.

    Attributes:
        steps: each step's requests, exit codes and Pod states as text, up to the first step that fails.
        names: the names of each workload's objects of one kind, in the order of their creation.
    """

    steps: list[str]
    names: dict[tuple[str, str, str], list[str]]


def masked_steps(steps: list[ScenarioStep], mask: ReplayMask, new_lab: Callable[[], Lab]) -> list[ScenarioStep]:
    """Return the steps without their secrets. Raises ExportError if they would then have other results."""
    original, number = None, 0
    # One word for all secrets is easier to read, but a demo may depend on two of them being different.
    for placeholders in (Placeholders(), Placeholders(are_distinct=True)):
        masked = _converted(steps, partial(mask.typed, placeholders=placeholders))
        if masked == steps:
            return steps
        original = original or _run(new_lab(), steps)
        names: dict[str, str] = {}
        for _attempt in range(_MAX_RENAMINGS + 1):
            renamed = _converted(masked, partial(_renamed, names))
            run = _run(new_lab(), renamed)
            earlier, names = names, _new_names(original, run)
            number = _first_difference([_renamed(names, step) for step in original.steps], run.steps)
            if not number and _converted(masked, partial(_renamed, names)) == renamed:
                return renamed
            if names == earlier:
                break
    problem = _(
        "the file is not written, because step {number} would have other results with placeholders for its secrets: "
        "export a replay (.html), or use mask=False or --no-mask if the values are not confidential"
    )
    raise ExportError(problem.format(number=number or len(steps)))


def _converted(steps: list[ScenarioStep], convert: Callable[[str], str]) -> list[ScenarioStep]:
    return msgspec.convert(mapped(msgspec.to_builtins(steps), convert), list[ScenarioStep])


def _renamed(names: Mapping[str, str], text: str) -> str:
    return _NAME.sub(lambda found: names.get(found[0], found[0]), text)


def _run(lab: Lab, steps: list[ScenarioStep]) -> _Run:
    results = []
    for step in steps:
        try:
            effects, exit_codes = play_step(lab, step)
        except K8sLabError:
            break
        with lab.lock:
            results.append(repr(([what for _time, what in effects], exit_codes, pod_states(lab.cluster))))
    with lab.lock:
        return _Run(results, _generated_names(lab.cluster))


def _generated_names(cluster: Cluster) -> dict[tuple[str, str, str], list[str]]:
    workloads: dict[str, str] = {}  # the name of the workload or the generator, by an object's UID
    names = defaultdict(list)
    for version in Scope(cluster).versions:
        kind, metadata = version.value.kind, version.value.metadata
        if metadata.uid in workloads:
            continue
        if kind in _HASHED_KINDS and metadata.ownerReferences:
            owner = metadata.ownerReferences[0]
            workloads[metadata.uid] = workloads.get(owner.uid, owner.name)
        elif kind in ("Secret", "ConfigMap") and (generated := _GENERATED.fullmatch(metadata.name)):
            workloads[metadata.uid] = generated[1]
        else:
            continue
        names[kind, metadata.namespace, workloads[metadata.uid]].append(metadata.name)
    return names


def _new_names(original: _Run, other: _Run) -> dict[str, str]:
    """Return the names that the original's objects have in another run, where they differ."""
    pairs = (zip(names, other.names.get(key, ()), strict=False) for key, names in original.names.items())
    return {old: new for each in pairs for old, new in each if old != new}


def _first_difference(wanted: list[str], found: list[str]) -> int:
    """Return the number of the first step whose results differ, or 0."""
    return next((number for number, one in enumerate(wanted, 1) if found[number - 1 : number] != [one]), 0)
