"""ReplicationController: the predecessor of ReplicaSet, with a plain map as selector (pkg/controller/replication)."""

from __future__ import annotations

from typing import Any, ClassVar

from k8slab.engine.controllers.podmatcher import PodMatcher
from k8slab.engine.controllers.replicaset.replicaset import ReplicaSetController
from k8slab.kube.api.core_v1 import ReplicationControllerCondition, ReplicationControllerStatus
from k8slab.kube.api.meta_v1 import LabelSelector


class ReplicationController(ReplicaSetController):
    """The ReplicaSet controller, adapted to ReplicationControllers."""

    name = "replicationcontroller-controller"
    about = "creates and deletes Pods until each ReplicationController has its desired replicas"
    source = "replication-controller"

    resource: ClassVar[str] = "replicationcontrollers"
    kind: ClassVar[str] = "ReplicationController"
    condition_type: ClassVar[type] = ReplicationControllerCondition
    status_type: ClassVar[type] = ReplicationControllerStatus
    counts_terminating: ClassVar[bool] = False

    def matcher(self, owner: Any) -> PodMatcher:
        """Return a matcher for the owner's selector, which is a plain label map."""
        return PodMatcher(LabelSelector(matchLabels=owner.spec.selector or {}))
