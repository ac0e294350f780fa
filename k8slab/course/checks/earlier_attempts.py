"""Rules that separate a learner's answer from the earlier attempts and test Pods on the same lab."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import combinations
from typing import Any

from k8slab.course.checks.left_out import Reason
from k8slab.explain.hints.manifest import field
from k8slab.notebook.desired_state import Declared

Dropped = dict[Declared, tuple[Reason, list[Declared]]]


def left_out(objects: Sequence[Declared], checks: str) -> Dropped:
    """Return the earlier attempts and test Pods among a learner's objects, each with its reason and its rivals.

    The objects are given oldest first. Those of different answer cells never replace each other.

    A workload is required if ``checks``, the source of the public checks, names it, or if it is the only one that a
    Service selects. A required Pod is not a test Pod, and two required workloads with different names both count.
    """
    workloads = [one for one in objects if _containers(one)]
    required = {one for one in workloads if len(workloads) > 1 and _is_named(one.key.name, checks)}
    for service in (one for one in objects if one.key.kind == "Service"):
        if len(selected := [one for one in workloads if _selects(service, one)]) == 1:
            required.update(selected)
    dropped: Dropped = {}
    for one in workloads:
        rivals = [other for other in workloads if _rank(other) > _rank(one)]
        if _rank(one) > 0 or _is_only_answer(one, objects):
            rivals = [other for other in rivals if not _are_apart(one, other)]
        if rivals and one not in required:
            dropped[one] = Reason.TEST if _rank(one) else Reason.CLIENT, rivals
    for earlier, later in combinations([one for one in objects if one not in dropped], 2):
        if earlier.cell is later.cell or _are_apart(earlier, later):
            continue
        if replaced := _replaced(earlier, later, required):
            rival = later if replaced is earlier else earlier
            is_moved = earlier.key.namespace != later.key.namespace
            reason = Reason.NAMESPACE if is_moved else Reason.ATTEMPT if replaced is earlier else Reason.TEST
            dropped.setdefault(replaced, (reason, []))[1].append(rival)
    return {one: dropped[one] for one in objects if one in dropped}


def _are_apart(one: Declared, other: Declared) -> bool:
    """Return whether two objects come from different answer cells."""
    return bool(one.answer_cell and other.answer_cell and one.answer_cell != other.answer_cell)


def _is_only_answer(one: Declared, objects: Sequence[Declared]) -> bool:
    """Return whether a client Pod is the answer of its cell, and not a test of something else that the cell wrote."""
    others = (other for other in objects if other.manager != "kubectl-run")
    return one.manager == "kubectl-run" and all(one.answer_cell not in other.answer_cells for other in others)


def _replaced(earlier: Declared, later: Declared, required: set[Declared]) -> Declared | None:
    """Return the object to leave out if two objects are attempts at the same thing."""
    same_kind, same_namespace, same_name = (one == other for one, other in zip(earlier.key, later.key, strict=True))
    if not same_namespace:
        # The first attempt has forgotten the namespace.
        is_moved = same_kind and same_name and earlier.key.namespace == "default"
        return earlier if is_moved and earlier.cell and later.cell else None
    if not _containers(earlier) or not _containers(later):
        return None
    if not same_kind and "CronJob" in (earlier.key.kind, later.key.kind):
        # A CronJob often shares its name or image with the application that it maintains.
        other = later if earlier.key.kind == "CronJob" else earlier
        is_trial = other.key.kind in ("Pod", "Job") and not other.cell and _images(earlier) == _images(later)
        return other if is_trial and (same_name or other not in required) else None
    if same_name:
        return later if _rank(later) < _rank(earlier) else earlier
    if earlier in required and later in required:
        return None
    if _images(earlier) != _images(later):
        return earlier if same_kind and not earlier.cell and earlier not in required else None
    is_test = not later.cell or (later.key.kind == "Pod" and earlier in required)
    is_upgrade = earlier.key.kind == "Pod" and not same_kind and earlier not in required
    return later if is_test and not is_upgrade and later not in required else earlier


def _rank(one: Declared) -> int:
    """Rank a workload: 0 for a debugging or client Pod, 1 for another Pod from `kubectl run`, or else 2."""
    is_debugger = any(re.fullmatch(r"debugger(-\w{5})?", str(field(each, "name"))) for each in _containers(one))
    if is_debugger and one.key.kind == "Pod" and not one.cell and not one.manager:
        return 0
    if one.manager != "kubectl-run":
        return 2
    return 0 if any(field(each, name) for each in _containers(one) for name in ("stdin", "command", "args")) else 1


def _is_named(name: str, checks: str) -> bool:
    word = re.escape(name)
    return bool(re.search(rf"""["'`/=]{word}["'`]|(?:\w/|\b(?:Pod|named|exec|logs) ){word}(?![\w:./-])""", checks))


def _selects(service: Declared, workload: Declared) -> bool:
    selector, labels = field(service.body, "spec", "selector"), field(_pod(workload), "metadata", "labels")
    if service.key.namespace != workload.key.namespace or not selector or not isinstance(selector, dict):
        return False
    return all(field(labels, name) == value for name, value in selector.items())


def _pod(one: Declared) -> Any:
    owner = field(one.body, "spec", "jobTemplate") or one.body
    return field(owner, "spec", "template") or owner


def _containers(one: Declared) -> list[Any]:
    found = field(_pod(one), "spec", "containers")
    return found if isinstance(found, list) else []


def _images(one: Declared) -> set[str]:
    return {str(field(each, "image")) for each in _containers(one)}
