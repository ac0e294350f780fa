"""VolumeBinding: finds or provisions volumes for a Pod's claims on the chosen node (plugins/volumebinding)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import SECOND
from k8slab.engine.scheduler.events import (
    CLAIM,
    CSI_CAPACITY,
    CSI_DRIVER,
    CSI_NODE,
    NODE,
    STORAGE_CLASS,
    VOLUME,
    Action,
    EventHint,
)
from k8slab.engine.scheduler.framework import (
    REQUEST_ERROR,
    SKIP,
    Code,
    CycleState,
    Plugin,
    Status,
    failed,
    unresolvable,
)
from k8slab.engine.scheduler.nodeinfo import NodeInfo
from k8slab.errors import ApiError
from k8slab.kube.api.core_v1 import Pod
from k8slab.kube.api.volumes import claim_names, uses_claim

with lazy_imports(globals()):
    from k8slab.engine.scheduler.plugins import volume_matching

NAME = "VolumeBinding"


class VolumeBinding(Plugin):
    """Checks bound claims against nodes, and binds the others once a node is chosen. Arg `bindTimeoutSeconds`."""

    def __init__(self) -> None:
        self.client: Any = None
        self.clock: Any = None
        self.timeout = 600 * SECOND
        self.assumed: dict[str, volume_matching.Choice] = {}

    def setup(self, args: dict[str, Any], handle: Any) -> None:
        """Store the client, the clock and the bind timeout."""
        self.client = handle.client
        self.clock = handle.clock
        self.timeout = int(args.get("bindTimeoutSeconds", 600)) * SECOND

    def pre_filter(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo]) -> Status | None:
        """Classify the Pod's claims. An unbound claim with Immediate binding makes the Pod unschedulable."""
        if not pod.spec.volumes or not claim_names(pod):
            return SKIP
        problem = volume_matching.status_of_claim(state.cache, pod)
        if problem:
            return unresolvable(problem)
        claims = volume_matching.sort_claims(state.cache, pod)
        if claims.unbound_immediate:
            return unresolvable(volume_matching.UNBOUND)
        state.write(NAME, (claims, {}))
        state.write(f"{NAME}/unbindable", {})
        return None

    def filter(self, state: CycleState, pod: Pod, node: NodeInfo) -> Status | None:
        """Reject a node that cannot access the bound volumes, or for which no volume can be found or provisioned."""
        claims, choices = state.read(NAME)
        choice = volume_matching.choose(state.cache, claims, node, self._taken(pod))
        if choice.reasons:
            state.read(f"{NAME}/unbindable")[node.name] = choice.claim
            return unresolvable(*choice.reasons, plugin=NAME)
        choices[node.name] = choice
        return None

    def _taken(self, pod: Pod) -> frozenset[str]:
        """Return the volumes reserved for other Pods that are being bound."""
        own = pod.metadata.uid
        return frozenset(
            volume for uid, choice in self.assumed.items() if uid != own for volume in choice.bindings.values()
        )

    # --- binding

    def reserve(self, state: CycleState, pod: Pod, node_name: str) -> Status | None:
        """Reserve the volumes chosen on the node for this Pod."""
        found = state.read(NAME)
        if found is not None and node_name in found[1] and not found[1][node_name].empty:
            self.assumed[pod.metadata.uid] = found[1][node_name]
        return None

    def unreserve(self, state: CycleState, pod: Pod, node_name: str) -> None:
        """Release the Pod's reserved volumes."""
        self.assumed.pop(pod.metadata.uid, None)

    def pre_bind(self, state: CycleState, pod: Pod, node_name: str) -> Status | None:
        """Write the choices to the API server once, then wait until a controller has bound the claims."""
        choice = self.assumed.get(pod.metadata.uid)
        if choice is None:
            return None
        started = state.read(f"{NAME}/started")
        if started is None:
            state.write(f"{NAME}/started", self.clock.now)
            return self._write(state, choice, pod.metadata.namespace, node_name)
        if all(
            volume_matching.fully_bound(self._claim(state, pod, name))
            for name in (*choice.bindings, *choice.provisions)
        ):
            del self.assumed[pod.metadata.uid]
            return None
        if self.clock.now - started >= self.timeout:
            state.write(f"{NAME}/timeout", self.timeout // SECOND)
            return failed("binding volumes: context deadline exceeded")
        return Status(Code.WAIT)

    def _claim(self, state: CycleState, pod: Pod, name: str) -> Any:
        return state.cache.get("persistentvolumeclaims", pod.metadata.namespace, name)

    def _write(
        self, state: CycleState, choice: volume_matching.Choice, namespace: str, node_name: str
    ) -> Status | None:
        try:
            for claim_name, volume_name in choice.bindings.items():
                claim = state.cache.get("persistentvolumeclaims", namespace, claim_name)
                reference = {
                    "apiVersion": "v1",
                    "kind": "PersistentVolumeClaim",
                    "namespace": namespace,
                    "name": claim_name,
                    "uid": claim.metadata.uid,
                    "resourceVersion": claim.metadata.resourceVersion,
                }
                patch: dict[str, Any] = {
                    "metadata": {"annotations": {"pv.kubernetes.io/bound-by-controller": "yes"}},
                    "spec": {"claimRef": reference},
                }
                self.client.patch("persistentvolumes", volume_name, patch)
            for claim_name in choice.provisions:
                patch = {"metadata": {"annotations": {volume_matching.SELECTED_NODE: node_name}}}
                self.client.patch("persistentvolumeclaims", claim_name, patch, namespace)
        except ApiError as error:
            state.write(REQUEST_ERROR, error.code)
            return failed(f"binding volumes: {error}")
        return Status(Code.WAIT)

    # --- events

    def events_to_register(self) -> tuple[EventHint, ...]:
        """Return the events that may help: changes to storage objects and nodes."""
        node = Action.ADD | Action.UPDATE_NODE_LABEL | Action.UPDATE_NODE_TAINT
        both = Action.ADD | Action.UPDATE
        return (
            EventHint(STORAGE_CLASS, both, self.after_class),
            EventHint(CLAIM, both, self.after_claim),
            EventHint(VOLUME, both),
            EventHint(NODE, node),
            EventHint(CSI_NODE, both),
            EventHint(CSI_DRIVER, both),
            EventHint(CSI_CAPACITY, both),
        )

    def after_claim(self, pod: Pod, old: Any, new: Any) -> bool:
        """Return whether this Pod uses the changed claim."""
        return uses_claim(pod, new)

    def after_class(self, pod: Pod, old: Any, new: Any) -> bool:
        """Return whether the StorageClass is new or its allowed topologies changed."""
        return old is None or old.allowedTopologies != new.allowedTopologies
