"""The volume expansion controller. No in-tree plugin can expand volumes, so it only records Events.

Follows pkg/controller/volume/expand/expand_controller.go.
"""

from __future__ import annotations

from k8slab.base.sim.decisions import N_, Field, Rule
from k8slab.engine.controllers.controller import Controller
from k8slab.kube.api import quantity
from k8slab.kube.api.core_v1 import PersistentVolume, PersistentVolumeClaim
from k8slab.kube.client import Request, Result

WAITING = "waiting for an external controller to expand this PVC"
PRE_RESIZE = "volume.alpha.kubernetes.io/pre-resize-capacity"
"""Volume annotation with the claim's size before expansion, kept until the node has resized the file system."""

NO_RESIZER = Rule(
    "volume-expander/no-resizer",
    N_("the claim requests {size}, but {volume} has no CSI driver that could expand it"),
    {"size": Field("spec.resources.requests.storage"), "driver": Field("spec.csi.driver", of="volume")},
    sentence=N_("{actor} leaves {objects} at its old capacity."),
    until=N_("you replace the claim, or expand the volume by hand"),
    is_stuck=True,
)


class ExpandController(Controller):
    """Controller that records on each growing claim that it waits for an external resizer."""

    name = "persistentvolume-expander-controller"
    about = "records that a claim is waiting for an external resizer"
    source = "volume_expand"

    def setup(self) -> None:
        """Watch claims."""
        self.claims = self.informer("persistentvolumeclaims")
        self.claims.add_handler(on_update=self._claim_updated, on_delete=self.release)
        self.volumes = self.informer("persistentvolumes")

    def _claim_updated(self, old: PersistentVolumeClaim, new: PersistentVolumeClaim) -> None:
        if old.spec is not new.spec and quantity.compare(wanted_size(new), wanted_size(old)) > 0:
            self.enqueue(new)
        elif self.is_holding(new) and quantity.compare(wanted_size(new), given_size(new)) <= 0:
            self.release(new)

    def reconcile(self, request: Request) -> Result | None:
        """Record the ExternalExpanding Event on a claim that requests more than it has."""
        claim = self.claims.get(request.namespace, request.name)
        volume = self.volumes.get("", claim.spec.volumeName or "") if claim is not None else None
        if volume is None or not belong_together(claim, volume):
            return None
        if quantity.compare(wanted_size(claim), given_size(claim)) > 0:
            if volume.spec.csi is None:
                self.hold(claim, NO_RESIZER.on(claim, volume=volume, message=WAITING), wanted_size(claim))
            self.recorder.event(claim, "Normal", "ExternalExpanding", WAITING)
        return None


def wanted_size(claim: PersistentVolumeClaim) -> str:
    """Return a claim's requested storage size."""
    resources = claim.spec.resources
    return str(((resources.requests if resources is not None else None) or {}).get("storage", "0"))


def given_size(claim: PersistentVolumeClaim) -> str:
    """Return a claim's current capacity."""
    return str(((claim.status.capacity if claim.status is not None else None) or {}).get("storage", "0"))


def belong_together(claim: PersistentVolumeClaim, volume: PersistentVolume) -> bool:
    """Return whether the volume is bound to this claim, comparing UIDs."""
    reference = volume.spec.claimRef
    return reference is not None and reference.uid == claim.metadata.uid
