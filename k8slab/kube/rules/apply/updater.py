"""Updates to field ownership on each write (`structured-merge-diff/merge/update.go`)."""

from __future__ import annotations

from collections.abc import Set as AbstractSet
from typing import Any

from k8slab.kube.rules.apply.fieldset import Path
from k8slab.kube.rules.apply.leaves import field_set, members
from k8slab.kube.rules.apply.managers import Conflicted, Manager, Managers
from k8slab.kube.rules.apply.merge import merge, remove
from k8slab.kube.rules.apply.schema import Structure, child_of, is_field


def update(
    managers: Managers,
    manager: Manager,
    added: set[Path],
    removed: set[Path],
    modified: set[Path],
    api_version: str,
    time: str | None,
) -> None:
    """Record an update: the manager becomes the sole owner of changed fields, and removed fields lose all owners."""
    changed = added | modified
    managers.disown(changed | removed, manager)
    previous = managers.get(manager)
    own = ((previous.fields if previous else set()) - removed) | changed
    if not own:
        managers.pop(manager, None)
    elif changed or (previous and own != previous.fields):
        managers.own(manager, own, api_version, time if changed else previous.time)


def apply(
    live: dict[str, Any],
    applied: dict[str, Any],
    structure: Structure,
    managers: Managers,
    manager: Manager,
    fields: set[Path],
    api_version: str,
    time: str | None,
    force: bool,
) -> dict[str, Any]:
    """Merge a configuration into the live object and update the field ownership.

    Args:
        live: the object as stored, plain data.
        applied: the configuration.
        structure: the structure of both.
        managers: the live object's managers, which are modified in place.
        manager: the applying manager.
        fields: the paths that the configuration owns.
        api_version: the configuration's API version.
        time: the timestamp for the manager's entry.
        force: whether to take over fields that other managers own.

    Returns the merged object, without the fields that the manager applied last time and that no manager owns any more.
    Raises Conflicted if the change affects fields of other managers.
    """
    last = managers.get(manager)
    # Own all applied fields for now, so that even unowned ones such as the name keep their parents from being pruned.
    managers.own(manager, field_set(applied, structure), api_version, time)
    merged = merge(live, applied, structure)
    if last is not None and last.fields:
        merged = _prune(merged, managers, last.fields, structure)
    was, now = members(live, structure), members(merged, structure)
    changed = {path for path in now if path not in was or (was[path] is not now[path] and was[path] != now[path])}
    conflicts = managers.owners(changed, manager)
    if conflicts and not force:
        raise Conflicted(conflicts)
    managers.disown(changed | (was.keys() - now.keys()), manager)
    if fields:
        managers.own(manager, fields, api_version, time)
    else:
        del managers[manager]
    return merged


def _prune(merged: dict[str, Any], managers: Managers, last: AbstractSet[Path], structure: Structure) -> dict[str, Any]:
    """Remove the previously applied fields that no manager owns any more."""
    everything = _with_named(field_set(merged, structure), structure)
    pruned = remove(merged, _with_named(last, structure), structure) or {}
    kept = _with_named(field_set(pruned, structure), structure)
    owned = _with_named(set().union(*(each.fields for each in managers.values())), structure)
    pruned = remove(merged, everything - (kept | owned), structure) or {}
    kept = _with_named(field_set(pruned, structure), structure)
    return remove(merged, (everything - kept) & _with_named(last, structure), structure) or {}


def _with_named(paths: AbstractSet[Path], structure: Structure) -> set[Path]:
    """Add the parent struct fields of all paths to a field set, like EnsureNamedFieldsAreMembers."""
    found = set(paths)
    for path in paths:
        current: Structure | None = structure
        for index, element in enumerate(path):
            if current is None:
                break
            if element[0] == "f" and current.kind in ("struct", "map"):
                name = element[2:]
                if is_field(current, name):
                    found.add(path[: index + 1])
                current = child_of(current, name)
            else:
                current = current.element
    return found
