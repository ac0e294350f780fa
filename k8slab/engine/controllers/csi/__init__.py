"""Simulated storage drivers, which provision volumes for the StorageClasses that name them."""

from k8slab.engine.controllers.csi.component import StorageDrivers
from k8slab.engine.controllers.csi.drivers import DRIVERS, Driver
from k8slab.engine.controllers.csi.provisioner import VolumeProvisioner

__all__ = ["DRIVERS", "Driver", "StorageDrivers", "VolumeProvisioner"]
