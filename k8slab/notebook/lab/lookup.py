"""Lookup of objects by short name: `pod/hello` is the newest Pod of that name, or of that workload."""

# i18n: engine-module

from __future__ import annotations

from typing import Any

from k8slab.engine.cluster.history import History
from k8slab.kube.api.scheme import Resource
from k8slab.kube.apiserver.registry.endpoint import storage_prefix
from k8slab.notebook.lab.naming import CommandError

#: The owner kinds whose names are their own owner's name plus a generated suffix (a template hash or a start time).
_IN_BETWEEN = ("ReplicaSet", "Job")
_SHOWN = 8


def meant(history: History, resource: Resource, name: str, namespace: str) -> str:
    """Resolve `name` to a full object name, among all objects that ever existed.

    An exact name comes first, then the newest object of a workload with that name, then the newest object whose name
    starts with it. Raises CommandError, which lists the alternatives.
    """
    prefix = storage_prefix(resource) + (f"{namespace}/" if resource.namespaced else "")
    if history.known(prefix + name):
        return name
    made: dict[str, Any] = {}
    for change in history.changes():
        if change.before is None and change.write.key.startswith(prefix):
            made.pop(change.object.metadata.name, None)
            made[change.object.metadata.name] = change.object
    alike = [each for each in made if each.startswith(name)]
    if not alike:
        raise CommandError(_nothing(resource, name, list(made)))
    return ([each for each in alike if name in _workloads(made[each])] or alike)[-1]


def _workloads(obj: Any) -> list[str]:
    """Return the names of an object's owners and of their owners, such as a Pod's Deployment."""
    owners = obj.metadata.ownerReferences or ()
    between = [owner.name.rpartition("-")[0] for owner in owners if owner.kind in _IN_BETWEEN]
    return [owner.name for owner in owners] + between


def _nothing(resource: Resource, name: str, others: list[str]) -> str:
    text = f"{resource.singular}/{name} has never existed in this lab"
    if not others:
        return text
    newest = ", ".join(others[: -_SHOWN - 1 : -1])
    newest += ", ..." if len(others) > _SHOWN else ""
    return f"{text} (there is {newest})" if len(others) == 1 else f"{text} (there are {newest})"
