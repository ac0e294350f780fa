"""The lab's built-in storage drivers, by provisioner name.

A claim whose class names another provisioner stays pending until a Pod configured with that name runs.
"""

from __future__ import annotations

from random import Random

from msgspec import Struct

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.kube.api.core_v1 import CSIPersistentVolumeSource, HostPathVolumeSource, PersistentVolumeClaim

DIRECTORY = "directory"
"""Volume type: a host directory, as in minikube, that every node can reach."""
LOCAL = "local"
"""Volume type: a directory on the Pod's node, which ties the Pod to that node from then on."""
DISK = "disk"
"""Volume type: a network disk, attachable to one node at a time, and only within its zone if nodes have zones."""
SHARED = "shared"
"""Volume type: a file server that any number of nodes can mount."""


class Driver(Struct, frozen=True):
    """A storage driver: its name, volume type, and provisioning time in microseconds.

    `attach_time` is how long attaching and detaching take (0: its volumes need none), `limit` how many volumes fit on
    a node (0: any number). `block_error` is a CSI driver's reason for refusing `volumeMode: Block`, and
    `only_file_systems` says that a provisioner without CSI refuses it.
    """

    name: str
    kind: str
    delay: int
    attach_time: int = 0
    limit: int = 0
    block_error: str = ""
    only_file_systems: bool = False

    @property
    def is_csi(self) -> bool:
        """True if the driver's volumes have a `csi` source."""
        return self.kind in (DISK, SHARED)

    @property
    def attacher_finalizer(self) -> str:
        """The finalizer that the driver's external-attacher puts on volumes and attachments."""
        return f"external-attacher/{self.name.replace('.', '-')}"

    def lacks_volume_mode(self, claim: PersistentVolumeClaim) -> bool:
        """Return whether a claim asks for a block device, and the driver creates only file systems."""
        return claim.spec.volumeMode == "Block" and bool(self.only_file_systems or self.block_error)

    def refusal(self, claim: PersistentVolumeClaim, node_name: str) -> str:
        """Return why the driver cannot provision the claim, or an empty string."""
        if claim.spec.selector is not None:
            return "claim Selector is not supported"
        if self.block_error and claim.spec.volumeMode == "Block":
            return f"rpc error: code = InvalidArgument desc = {self.block_error}"
        if self.kind == LOCAL and not node_name:
            return "configuration error, no node was specified"
        shared = sorted(set(claim.spec.accessModes or ()) & {"ReadWriteMany", "ReadOnlyMany"})
        if self.kind == DISK and shared and claim.spec.volumeMode != "Block":
            return (
                "rpc error: code = InvalidArgument desc = Volume capabilities not supported: access mode "
                f"{shared[0]} with a file system"
            )
        if self.kind == LOCAL and shared:
            return "NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes"
        return ""

    def directory(self, claim: PersistentVolumeClaim) -> HostPathVolumeSource:
        """Return the hostPath source of a new directory volume."""
        metadata = claim.metadata
        if self.kind == LOCAL:
            path = f"/opt/local-path-provisioner/pvc-{metadata.uid}_{metadata.namespace}_{metadata.name}"
            return HostPathVolumeSource(path=path, type="DirectoryOrCreate")
        return HostPathVolumeSource(path=f"/tmp/hostpath-provisioner/{metadata.namespace}/{metadata.name}", type="")

    def remote(self, claim: PersistentVolumeClaim, file_system: str, rng: Random) -> CSIPersistentVolumeSource:
        """Return the `csi` source of a new volume."""
        handle = f"pvc-{claim.metadata.uid}" if self.kind == SHARED else f"vol-0{rng.getrandbits(64):016x}"
        block = claim.spec.volumeMode == "Block"
        return CSIPersistentVolumeSource(
            driver=self.name,
            volumeHandle=handle,
            fsType=None if block or self.kind == SHARED else file_system,
            volumeAttributes={"storage.kubernetes.io/csiProvisionerIdentity": self.name},
        )


DRIVERS: dict[str, Driver] = {
    driver.name: driver
    for driver in (
        Driver("k8s.io/minikube-hostpath", DIRECTORY, 100 * MILLISECOND, only_file_systems=True),
        Driver("docker.io/hostpath", DIRECTORY, 100 * MILLISECOND, only_file_systems=True),
        Driver("rancher.io/local-path", LOCAL, 3 * SECOND, only_file_systems=True),
        Driver("hostpath.csi.k8s.io", DISK, 500 * MILLISECOND, 200 * MILLISECOND),
        Driver("ebs.csi.aws.com", DISK, 3 * SECOND, 2 * SECOND, 25),
        Driver("pd.csi.storage.gke.io", DISK, 4 * SECOND, 3 * SECOND, 127),
        Driver("disk.csi.azure.com", DISK, 5 * SECOND, 8 * SECOND, 16),
        Driver("cinder.csi.openstack.org", DISK, 3 * SECOND, 3 * SECOND, 256),
        Driver("nfs.csi.k8s.io", SHARED, 500 * MILLISECOND, block_error="block volume capability not supported"),
        Driver(
            "efs.csi.aws.com",
            SHARED,
            2 * SECOND,
            block_error="Volume capabilities not supported: only filesystem volumes are supported",
        ),
    )
}


def brought(name: str) -> Driver:
    """Return the driver for a user-installed provisioner. Its volumes are directories that all nodes can reach.

    Of such provisioners, only those for NFS are known to have no block devices.
    """
    return Driver(name, DIRECTORY, SECOND, only_file_systems="nfs" in name)
