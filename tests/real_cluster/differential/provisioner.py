"""A stand-in for minikube's external provisioner. It creates and deletes PersistentVolumes, but no directories."""

from tests.real_cluster.control_plane import ControlPlane
from tests.real_cluster.differential.resources import path_of
from tests.sequences.steps import Manifest, manifest
from tests.sequences.volumes import IS_DEFAULT, PROVISIONER, storage_class

CLASSES = "/apis/storage.k8s.io/v1/storageclasses"
PROVISIONED_BY = "pv.kubernetes.io/provisioned-by"


def volume_name(claim: Manifest) -> str:
    return f"pvc-{claim['metadata']['uid']}"


class Provisioner:
    """The provisioner, and its default StorageClass."""

    def __init__(self, plane: ControlPlane) -> None:
        self._plane = plane
        plane.http.post(CLASSES, json=storage_class("standard", PROVISIONER, {})).raise_for_status()
        self.restore_default_class()

    def restore_default_class(self) -> None:
        self._plane.patch(f"{CLASSES}/standard", {"metadata": {"annotations": {IS_DEFAULT: "true"}}}).raise_for_status()

    def sync_claim(self, claim: Manifest) -> None:
        """Create a volume for a claim that the PersistentVolume controller has handed to this provisioner."""
        metadata, spec = claim["metadata"], claim["spec"]
        annotations = metadata.get("annotations", {})
        if annotations.get("volume.kubernetes.io/storage-provisioner") != PROVISIONER:
            return
        if spec.get("volumeName") or "deletionTimestamp" in metadata:
            return
        response = self._plane.http.get(f"{CLASSES}/{spec['storageClassName']}")
        if not response.is_success:
            return
        chosen = response.json()
        has_node = "volume.kubernetes.io/selected-node" in annotations
        if has_node or chosen["volumeBindingMode"] == "Immediate":
            self._plane.http.post("/api/v1/persistentvolumes", json=_volume(claim, chosen))

    def sync_volume(self, volume: Manifest) -> None:
        """Delete a released volume if its reclaim policy says so."""
        is_own = volume["metadata"].get("annotations", {}).get(PROVISIONED_BY) == PROVISIONER
        is_released = volume["status"].get("phase") == "Released"
        if is_own and is_released and volume["spec"]["persistentVolumeReclaimPolicy"] == "Delete":
            self._plane.http.delete(path_of("persistentvolumes", volume))


def _volume(claim: Manifest, chosen: Manifest) -> Manifest:
    metadata = claim["metadata"]
    reference = {key: metadata[key] for key in ("namespace", "name", "uid", "resourceVersion")}
    spec = {
        "accessModes": claim["spec"]["accessModes"],
        "capacity": claim["spec"]["resources"]["requests"],
        "claimRef": {"apiVersion": "v1", "kind": "PersistentVolumeClaim", **reference},
        "hostPath": {"path": f"/tmp/hostpath-provisioner/{metadata['namespace']}/{metadata['name']}"},
        "persistentVolumeReclaimPolicy": chosen["reclaimPolicy"],
        "storageClassName": chosen["metadata"]["name"],
    }
    volume = manifest("v1", "PersistentVolume", volume_name(claim), spec=spec)
    volume["metadata"]["annotations"] = {PROVISIONED_BY: PROVISIONER}
    return volume
