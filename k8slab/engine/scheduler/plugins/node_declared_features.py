"""NodeDeclaredFeatures: keeps a Pod on nodes whose kubelet supports its features (plugins/nodedeclaredfeatures)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from k8slab.engine.scheduler.events import NODE, Action, EventHint
from k8slab.engine.scheduler.framework import SKIP, CycleState, Plugin, Status, unresolvable
from k8slab.engine.scheduler.nodeinfo import NodeInfo
from k8slab.kube.api.core_v1 import Node, Pod

NAME = "NodeDeclaredFeatures"
REJECTED = unresolvable("node(s) didn't match Pod's required features", plugin=NAME)
RESTART_ALL = "RestartAllContainersOnContainerExits"


def required_features(pod: Pod) -> tuple[str, ...]:
    """Return the features that a node must declare for this Pod (component-helpers/nodedeclaredfeatures)."""
    for container in (*(pod.spec.containers or ()), *(pod.spec.initContainers or ())):
        if any(rule.action == "RestartAllContainers" for rule in container.restartPolicyRules or ()):
            return (RESTART_ALL,)
    return ()


class NodeDeclaredFeatures(Plugin):
    """Filters nodes by `status.declaredFeatures`, which matters when kubelet versions differ."""

    def pre_filter(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo]) -> Status | None:
        """Skip Pods that every kubelet can run."""
        features = required_features(pod)
        if not features:
            return SKIP
        state.write(NAME, features)
        return None

    def filter(self, state: CycleState, pod: Pod, node: NodeInfo) -> Status | None:
        """Reject a node that does not declare every feature that the Pod needs."""
        declared = _declared(node.node)
        return None if all(feature in declared for feature in state.read(NAME)) else REJECTED

    def events_to_register(self) -> tuple[EventHint, ...]:
        """Subscribe to new nodes and to changes of declared features."""
        return (EventHint(NODE, Action.ADD | Action.UPDATE_NODE_DECLARED_FEATURE, self.after_node),)

    def after_node(self, pod: Pod, old: Any, new: Node) -> bool:
        """Return whether the node is new or its declared features changed."""
        return old is None or _declared(old) != _declared(new)


def _declared(node: Node) -> tuple[str, ...]:
    return (node.status.declaredFeatures if node.status is not None else None) or ()
