"""The ReplicaSets of an Argo Rollout: one for each version, and their replica counts."""

from __future__ import annotations

import hashlib
import math
from typing import Any

from k8slab.base.sim.seed import ALPHANUMS
from k8slab.kube.api.codec import encode_json, to_dict
from k8slab.kube.api.ownership import is_controlled_by
from k8slab.programs.plugins.addons.operator_base import Operator

SETS = "replicasets.apps"
HASH = "rollouts-pod-template-hash"
"""The label that identifies a version."""
REVISION = "rollout.argoproj.io/revision"
COUNTED = ("replicas", "readyReplicas", "availableReplicas")
Data = dict[str, Any]


def shares(wanted: int, weight: int, routed: bool = False) -> tuple[int, int]:
    """Return the new and old replica counts closest to a canary weight in percent, with a surge of at most one Pod.

    Follows `utils/replicaset/canary.go` (approximateWeightedCanaryStableReplicaCounts) with the default `maxSurge`.
    With traffic routing (`routed`), all old Pods stay.
    """
    if weight <= 0 or weight >= 100 or not wanted:
        return (wanted, wanted if routed else 0) if weight >= 100 else (0, wanted)
    above = math.ceil(wanted * weight / 100)
    if routed:
        return above, wanted
    options = [(above, wanted), (above - 1, wanted), (above, wanted + 1), (above - 1, wanted + 1)]
    fitting = [(new, total) for new, total in options if 0 < new < total]
    new, total = min(fitting, key=lambda option: abs(option[0] / option[1] - weight / 100))
    return new, total - new


class Versions:
    """The versions of a Rollout. Creating this object creates the current version's ReplicaSet if it is missing.

    Args:
        operator: the operator that writes the ReplicaSets.
        obj: the Rollout.
    """

    def __init__(self, operator: Operator, obj: Any) -> None:
        self._operator, self._obj = operator, obj
        self.wanted = 1 if obj.spec.get("replicas") is None else int(obj.spec["replicas"])
        template = self._template()
        digest = hashlib.sha256(encode_json(template)).digest()
        self.current = "".join(ALPHANUMS[byte % len(ALPHANUMS)] for byte in digest[:10])
        known = operator.client.list(SETS, obj.metadata.namespace).items
        self.sets = {each.metadata.labels[HASH]: each for each in known if is_controlled_by(each, obj)}
        if self.current not in self.sets:
            self._create(template)

    def _template(self) -> Data:
        """Return the Rollout's Pod template, or that of the Deployment in its `workloadRef`."""
        reference = self._obj.spec.get("workloadRef")
        if not reference:
            return dict(self._obj.spec["template"])
        found = self._operator.client.get("deployments.apps", reference["name"], self._obj.metadata.namespace)
        return dict(to_dict(found.spec.template))

    def _create(self, template: Data) -> None:
        revisions = [int((each.metadata.annotations or {}).get(REVISION, 0)) for each in self.sets.values()]
        selector, metadata = dict(self._obj.spec.get("selector") or {}), dict(template.get("metadata") or {})
        labels = {**(metadata.get("labels") or {}), HASH: self.current}
        selector["matchLabels"] = {**(selector.get("matchLabels") or labels), HASH: self.current}
        own = {
            "name": f"{self._obj.metadata.name}-{self.current}",
            "namespace": self._obj.metadata.namespace,
            "labels": labels,
            "annotations": {REVISION: str(max(revisions, default=0) + 1)},
        }
        spec = {
            "replicas": 0,
            "selector": selector,
            "template": {**template, "metadata": {**metadata, "labels": labels}},
        }
        made = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": own, "spec": spec}
        self.sets[self.current] = self._operator.keep(SETS, made, self._obj)
        self._say("NewReplicaSetCreated", f"Created ReplicaSet {own['name']} (revision {own['annotations'][REVISION]})")

    def _say(self, reason: str, text: str) -> None:
        self._operator.recorder.event(self._obj, "Normal", reason, text)

    def revision(self, version: str) -> str:
        """Return a version's revision number."""
        return str((self.sets[version].metadata.annotations or {}).get(REVISION, ""))

    def scale(self, version: str, count: int) -> None:
        """Scale a version's ReplicaSet to `count` replicas."""
        found = self.sets.get(version)
        if found is None or found.spec.replicas == count:
            return
        before, name = found.spec.replicas, found.metadata.name
        self.sets[version] = self._operator.client.update(found.replace(spec=found.spec.replace(replicas=count)))
        way = "up" if count > before else "down"
        text = f"Scaled {way} ReplicaSet {name} (revision {self.revision(version)}) from {before} to {count}"
        self._say("ScalingReplicaSet", text)

    def is_ready(self, version: str, count: int) -> bool:
        """Return whether at least `count` Pods of a version are available."""
        return self.available(version) >= count

    def available(self, version: str) -> int:
        """Return the number of available Pods of a version."""
        found = self.sets.get(version)
        return (found.status.availableReplicas or 0) if found is not None and found.status is not None else 0

    def share(self, weight: int, stable: str, routed: bool) -> bool:
        """Scale the current version to a weight, and scale old versions down once it is ready.

        Return whether it is ready.
        """
        new, old = shares(self.wanted, weight, routed and weight < 100)
        self.scale(self.current, new)
        if not self.is_ready(self.current, new):
            return False
        for version in self.sets:
            if version != self.current:
                self.scale(version, old if version == stable else 0)
        return True

    def counted(self) -> Data:
        """Return the replica counts of all versions together, as status fields."""
        known = [each.status for each in self.sets.values() if each.status is not None]
        return {name: sum(getattr(each, name) or 0 for each in known) for name in COUNTED}
