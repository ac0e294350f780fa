"""Rollout history: the ReplicaSets of a Deployment, or the ControllerRevisions of other workloads."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.kube.rules import patch as patches
from k8slab.programs.kubectl.failure import CommandError

with lazy_imports(globals()):
    from k8slab.programs.kubectl.manifests import Info

REVISION = "deployment.kubernetes.io/revision"
CHANGE_CAUSE = "kubernetes.io/change-cause"
_WITHOUT_HISTORY = ("CronJob", "Job", "Pod", "ReplicaSet", "ReplicationController")


@dataclass
class Revision:
    """One entry of the history."""

    number: int
    cause: str
    template: dict[str, Any]
    source: dict[str, Any]


def history(inv: Any, info: Info, helper: str = "history viewer") -> list[Revision]:
    """Return all revisions, oldest first. For a kind without a history, raise CommandError that names `helper`."""
    if info.resource.kind == "Deployment":
        return _of_deployment(inv, info)
    if info.resource.kind in ("DaemonSet", "StatefulSet"):
        return _of_controller_revisions(inv, info)
    resource = info.resource
    if resource.kind in _WITHOUT_HISTORY:
        raise CommandError(f'no {helper} has been implemented for "{resource.group_kind}"')
    why = f"no visitor method exists for {{{resource.group} {resource.kind}}}"
    raise CommandError(f'error retrieving {helper.removesuffix(" viewer")} for "{resource.group_kind}", {why}')


def _owned(inv: Any, info: Info, plural: str) -> list[dict[str, Any]]:
    objects = inv.access.list(inv.access.scheme.resource(plural), info.namespace)
    uid = info.object["metadata"]["uid"]
    return [
        obj for obj in objects if any(ref.get("uid") == uid for ref in obj["metadata"].get("ownerReferences") or ())
    ]


def _of_deployment(inv: Any, info: Info) -> list[Revision]:
    found: dict[int, Revision] = {}
    for replica_set in _owned(inv, info, "replicasets"):
        annotations = replica_set["metadata"].get("annotations") or {}
        number = int(annotations.get(REVISION, "0") or 0)
        template = replica_set["spec"]["template"]
        found[number] = Revision(number, annotations.get(CHANGE_CAUSE, ""), template, replica_set)
    return [found[number] for number in sorted(found)]


def plain_template(template: dict[str, Any]) -> dict[str, Any]:
    """Return a Pod template without the label `pod-template-hash`, as its Deployment has it."""
    metadata = dict(template.get("metadata") or {})
    metadata.pop("creationTimestamp", None)
    labels = {key: value for key, value in (metadata.pop("labels", None) or {}).items() if key != "pod-template-hash"}
    return {**template, "metadata": metadata | ({"labels": labels} if labels else {})}


def _of_controller_revisions(inv: Any, info: Info) -> list[Revision]:
    found = []
    for entry in _owned(inv, info, "controllerrevisions.apps"):
        annotations = entry["metadata"].get("annotations") or {}
        whole = patches.strategic_merge(info.object, entry.get("data") or {}, info.resource.cls)
        found.append(Revision(entry["revision"], annotations.get(CHANGE_CAUSE, ""), whole["spec"]["template"], entry))
    return sorted(found, key=lambda revision: revision.number)


def pick(revisions: list[Revision], wanted: int, info: Info) -> Revision:
    """Return the revision to roll back to: number `wanted`, or the previous one for 0. Raises CommandError."""
    if wanted:
        for revision in revisions:
            if revision.number == wanted:
                return revision
        raise CommandError(f"unable to find specified revision {wanted} in history")
    if len(revisions) > 1:
        return revisions[-2]
    if info.resource.kind == "Deployment":
        raise CommandError(f'no rollout history found for deployment "{info.name}"')
    raise CommandError("no last revision to roll back to")
