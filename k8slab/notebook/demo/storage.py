"""Missing storage prerequisites of a manifest: volume provisioners and hostPath directories."""

from __future__ import annotations

import re

from k8slab.engine.controllers.csi.drivers import DRIVERS
from k8slab.kube.api.documents import dump
from k8slab.notebook.lab import Lab
from k8slab.programs.containers.images.existence import slipped

PROVISIONER = "volume.kubernetes.io/storage-provisioner"
NO_DIRECTORY = re.compile(r"hostPath type check failed: (/\S*) is not a directory")


def provisioners(lab: Lab) -> list[str]:
    """Return the provisioners that pending claims need and the lab lacks, except likely typos."""
    waiting = (each for each in lab.list("persistentvolumeclaims") if not each.spec.volumeName)
    names = dict.fromkeys((each.metadata.annotations or {}).get(PROVISIONER, "") for each in waiting)
    return [name for name in names if name and not any(name == known or slipped(name, known) for known in DRIVERS)]


def provisioner(name: str) -> str:
    """Return the manifest of a placeholder provisioner.

    The lab provisions volumes under any provisioner name that a running Pod is configured with.
    """
    own = "provisioner-" + re.sub(r"[^a-z0-9]+", "-", name.lower())[:40].strip("-")
    container = {"name": "provisioner", "image": "provisioner:1", "env": [{"name": "PROVISIONER_NAME", "value": name}]}
    template = {"metadata": {"labels": {"app": own}}, "spec": {"containers": [container]}}
    spec = {"selector": {"matchLabels": {"app": own}}, "template": template}
    metadata = {"name": own, "namespace": "kube-system"}
    return dump({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": spec})


def directories(lab: Lab) -> list[str]:
    """Return the directories that hostPath volumes need but the nodes lack, and those of local volumes."""
    said = (event.message or "" for event in lab.list("events") if event.reason == "FailedMount")
    return list(
        dict.fromkeys([*(path for text in said for path in NO_DIRECTORY.findall(text)), *local_directories(lab)])
    )


def local_directories(lab: Lab) -> list[str]:
    """Return the directories of local PersistentVolumes, which an administrator creates by hand."""
    paths = [volume.spec.local.path for volume in lab.list("persistentvolumes") if volume.spec.local]
    return [path.rstrip("/") for path in paths if not path.startswith("/dev/")]


def create_directory(lab: Lab, path: str) -> None:
    """Create a directory on every node."""
    for node in lab.cluster.kubelets:
        lab.cluster.faults.write_file(node, f"{path}/", "")


def has_unscheduled_host_path(lab: Lab) -> bool:
    """Return whether a Pod that may be waiting for a claim also needs an existing directory on its node."""
    for pod in lab.list("pods"):
        volumes = pod.spec.volumes or ()
        has_directory = any(one.hostPath and one.hostPath.type == "Directory" for one in volumes)
        if has_directory and not pod.spec.nodeName and any(one.persistentVolumeClaim for one in volumes):
            return True
    return False
