"""Volume helpers shared by several components: the claims of a Pod, and the names of attached volumes."""

from __future__ import annotations

from k8slab.kube.api.core_v1 import PersistentVolume, PersistentVolumeClaim, Pod, Volume

PROVISIONED_BY = "pv.kubernetes.io/provisioned-by"
"""The annotation that names the provisioner of a dynamically provisioned volume."""


def claim_names(pod: Pod) -> list[str]:
    """Return the names of the claims that a Pod uses, including those of its ephemeral volumes."""
    return [name for volume in pod.spec.volumes or () if (name := claim_name(pod, volume)) is not None]


def claim_name(pod: Pod, volume: Volume) -> str | None:
    """Return the name of the claim behind a Pod's volume, or None for other volume types."""
    if volume.persistentVolumeClaim is not None:
        return volume.persistentVolumeClaim.claimName
    return f"{pod.metadata.name}-{volume.name}" if volume.ephemeral is not None else None


def uses_claim(pod: Pod, claim: PersistentVolumeClaim) -> bool:
    """Return whether the Pod uses the claim."""
    return claim.metadata.namespace == pod.metadata.namespace and claim.metadata.name in claim_names(pod)


def ownership_error(pod: Pod, volume: Volume, claim: PersistentVolumeClaim) -> str:
    """Return why a Pod's ephemeral volume may not use the claim that has its name, or "" if it may."""
    owners = claim.metadata.ownerReferences or ()
    if volume.ephemeral is None or any(one.controller and one.uid == pod.metadata.uid for one in owners):
        return ""
    place = pod.metadata.namespace
    return f"PVC {place}/{claim.metadata.name} was not created for pod {place}/{pod.metadata.name} (pod is not owner)"


def unique_name(volume: PersistentVolume) -> str:
    """Return the volume's name in a Node's volumesInUse and volumesAttached, or "" if it is not a CSI volume.

    Follows pkg/volume/util.GetUniqueVolumeName and the CSI plugin's GetVolumeName.
    """
    csi = volume.spec.csi
    return f"kubernetes.io/csi/{csi.driver}^{csi.volumeHandle}" if csi is not None else ""
