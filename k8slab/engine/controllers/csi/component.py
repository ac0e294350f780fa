"""The process that runs the simulated storage drivers."""

from __future__ import annotations

from k8slab.engine.controllers.csi.attacher import VolumeAttacher
from k8slab.engine.controllers.csi.installer import DriverInstaller
from k8slab.engine.controllers.csi.provisioner import VolumeProvisioner
from k8slab.engine.controllers.csi.resizer import VolumeResizer
from k8slab.engine.controllers.manager import ControllerManager


class StorageDrivers(ControllerManager):
    """Manager of the CSI driver and provisioner controllers, which a real cluster installs as add-ons."""

    name = "csi-drivers"
    lease = "csi-drivers"
    known = (DriverInstaller, VolumeProvisioner, VolumeAttacher, VolumeResizer)
