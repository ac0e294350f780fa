"""A Deployment's ReplicaSets: which one is new, their revisions, annotations and names.

Follows pkg/controller/deployment/util/deployment_util.go and getNewReplicaSet of sync.go.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from k8slab.engine.controllers.deployment import arithmetic
from k8slab.engine.controllers.templatehash import template_hash
from k8slab.kube.api.apps_v1 import Deployment, ReplicaSet, ReplicaSetSpec, ReplicaSetStatus
from k8slab.kube.api.core_v1 import PodTemplateSpec
from k8slab.kube.api.meta_v1 import LabelSelector, ObjectMeta
from k8slab.kube.api.ownership import controller_reference

REVISION = "deployment.kubernetes.io/revision"
HISTORY = "deployment.kubernetes.io/revision-history"
HASH_LABEL = "pod-template-hash"
HISTORY_LIMIT = 2000
NOT_COPIED = frozenset(
    {
        "kubectl.kubernetes.io/last-applied-configuration",
        REVISION,
        HISTORY,
        arithmetic.DESIRED,
        arithmetic.MAXIMUM,
        "deprecated.deployment.rollback.to",
    }
)


def same_template(one: PodTemplateSpec, other: PodTemplateSpec) -> bool:
    """Return whether two Pod templates are equal apart from the pod-template-hash label."""
    return one.spec == other.spec and _without_hash(one.metadata) == _without_hash(other.metadata)


def changed_path(old: PodTemplateSpec, new: PodTemplateSpec) -> str:
    """Return the path of a field in which two Pod templates differ. A changed image comes before other fields."""
    before, after = old.spec.containers, new.spec.containers
    if len(before) == len(after):
        for index, container in enumerate(after):
            if container.image != before[index].image:
                return f"spec.containers[{index}].image"
        for index, container in enumerate(after):
            if container != before[index]:
                return f"spec.containers[{index}].{_changed_field(before[index], container)}"
    if old.spec != new.spec:
        return f"spec.{_changed_field(old.spec, new.spec)}"
    return f"metadata.{_changed_field(_without_hash(old.metadata), _without_hash(new.metadata))}"


def _changed_field(old: Any, new: Any) -> str:
    return next((name for name in new.__struct_fields__ if getattr(old, name) != getattr(new, name)), "")


def _without_hash(metadata: ObjectMeta | None) -> ObjectMeta:
    metadata = metadata or ObjectMeta()
    labels = {key: value for key, value in (metadata.labels or {}).items() if key != HASH_LABEL}
    return metadata.replace(labels=labels or None)


def find_new(deployment: Deployment, replica_sets: Iterable[ReplicaSet]) -> ReplicaSet | None:
    """Return the oldest ReplicaSet with the Deployment's template, or None."""
    for replica_set in arithmetic.by_creation(replica_sets):
        if same_template(replica_set.spec.template, deployment.spec.template):
            return replica_set
    return None


def without(replica_sets: Iterable[ReplicaSet], new: ReplicaSet | None) -> list[ReplicaSet]:
    """Return the old ReplicaSets: all except `new`."""
    return [rs for rs in replica_sets if new is None or rs.metadata.uid != new.metadata.uid]


def revision_of(obj: Any) -> int:
    """Return the number in the revision annotation, or 0 if there is none."""
    text = (obj.metadata.annotations or {}).get(REVISION, "0")
    return int(text) if text.isdigit() else 0


def next_revision(old: Iterable[ReplicaSet]) -> int:
    """Return the highest revision of the old ReplicaSets plus one."""
    return max((revision_of(rs) for rs in old), default=0) + 1


def wanted_annotations(
    deployment: Deployment, current: dict[str, str] | None, revision: int, exists: bool
) -> dict[str, str]:
    """Return the new ReplicaSet's annotations: those of the Deployment, its revision and its revision history."""
    result = dict(current or {})
    for key, value in (deployment.metadata.annotations or {}).items():
        if key not in NOT_COPIED:
            result[key] = value
    before = result.get(REVISION)
    if (int(before) if before and before.isdigit() else 0) < revision:
        result[REVISION] = str(revision)
        if before is not None:
            result[HISTORY] = _history(result.get(HISTORY, ""), before)
    if not exists:
        result.update(size_annotations(deployment))
    return result


def _history(known: str, before: str) -> str:
    if not known:
        return before
    entries = [*known.split(","), before]
    while len(",".join(entries)) > HISTORY_LIMIT and len(entries) > 1:
        del entries[0]
    return ",".join(entries)


def size_annotations(deployment: Deployment) -> dict[str, str]:
    """Return the annotations that record the Deployment's size, for later proportional scaling."""
    replicas = deployment.spec.replicas
    return {
        arithmetic.DESIRED: str(replicas),
        arithmetic.MAXIMUM: str(replicas + arithmetic.max_surge(deployment)),
    }


def make(deployment: Deployment, old: list[ReplicaSet], revision: int) -> ReplicaSet:
    """Build the new ReplicaSet, named after the template hash, with its initial replica count."""
    template = deployment.spec.template
    digest = template_hash(template, deployment.status.collisionCount)
    metadata = template.metadata or ObjectMeta()
    labels = {**(metadata.labels or {}), HASH_LABEL: digest}
    selector = deployment.spec.selector or LabelSelector()
    return ReplicaSet(
        metadata=ObjectMeta(
            name=f"{deployment.metadata.name}-{digest}",
            namespace=deployment.metadata.namespace,
            ownerReferences=(controller_reference(deployment),),
            labels=labels,
            annotations=wanted_annotations(deployment, None, revision, exists=False),
        ),
        spec=ReplicaSetSpec(
            replicas=arithmetic.new_replicas(deployment, old, None),
            minReadySeconds=deployment.spec.minReadySeconds,
            selector=selector.replace(matchLabels={**(selector.matchLabels or {}), HASH_LABEL: digest}),
            template=template.replace(metadata=metadata.replace(labels=labels)),
        ),
        status=ReplicaSetStatus(replicas=0),
    )


def by_revision(replica_sets: Iterable[ReplicaSet]) -> list[ReplicaSet]:
    """Sort ReplicaSets by ascending revision, and then by creation time."""
    return sorted(replica_sets, key=lambda rs: (revision_of(rs), rs.metadata.creationTimestamp or ""))
