"""A node's dynamic files: sockets, kernel tables and Pod volumes."""

from __future__ import annotations

from typing import Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.engine.kubelet.eviction.disk_usage import UNPACKED
from k8slab.engine.kubelet.host.cgroups import cgroup_files
from k8slab.engine.kubelet.host.cri_actions import sandbox_of
from k8slab.engine.kubelet.host.node_answers import Host
from k8slab.engine.kubelet.pod.container import RUNNING
from k8slab.engine.kubelet.processes.oci import PODS, source_of
from k8slab.engine.kubelet.volumes.hostpath import RUNTIME, SOCKETS
from k8slab.engine.kubelet.volumes.setup import written_back
from k8slab.programs.machine.memory import memory
from k8slab.programs.runtime import node_queries
from k8slab.programs.runtime.filesystem import MARK, Attributes
from k8slab.programs.runtime.system_files import DISK, machine_mounts, memory_table, mount_info, processor_list

SOCKET = str(Attributes(0o140660))
BLOBS = "/var/lib/containerd/io.containerd.content.v1.content/blobs/sha256"
SNAPSHOTS = "/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots"

KINDNET, ADDRESSES = "/run/cni-ipam-state/kindnet", {"vxlan": "/var/lib/cni/networks/cbr0"}
"""The directories in which the `host-local` plugin records IP allocations, for kindnet and for other plugins."""


class Table(NamedTuple):
    """`/proc/meminfo`, `/proc/cpuinfo` or `/proc/uptime`, generated when it is read."""

    kubelet: Any
    name: str

    def __str__(self) -> str:
        if self.name == "uptime":
            seconds = (self.kubelet.clock.now - self.kubelet.booted) / SECOND
            return f"{seconds:.2f} {seconds:.2f}\n"
        used = Host(self.kubelet).answer(node_queries.Resources())
        if self.name == "cpuinfo":
            return processor_list(used["cores"])
        return memory_table(memory(used, self.kubelet.files))


def live_files(kubelet: Any) -> dict[str, Any]:
    """Return the node's dynamic files. Writes to them do not reach any Pod."""
    found: dict[str, Any] = {f"/proc/{name}": Table(kubelet, name) for name in ("cpuinfo", "meminfo", "uptime")}
    found |= _mounts(kubelet)
    found |= cgroup_files(kubelet)
    for name, _, hardware, size, *_ in kubelet.world.shown("interfaces"):
        facts = {"address": hardware, "mtu": size, "operstate": "up"}
        found |= {f"/sys/class/net/{name.partition('@')[0]}/{key}": f"{value}\n" for key, value in facts.items()}
    for path in SOCKETS:
        if kubelet.runtime.up or path not in RUNTIME:
            found |= {path: "", path + MARK: SOCKET}
    for number, image in enumerate(Host(kubelet).answer(node_queries.Images()), 1):
        sizes = {f"{BLOBS}/{image['id']}": 1, f"{SNAPSHOTS}/{number}/fs.img": UNPACKED - 1}
        for path, times in sizes.items():
            found |= {path: "", path + MARK: str(Attributes(0o444, size=image["size"] * times))}
    for worker in kubelet.workers.values():
        # A Pod that has ended keeps its directory, without the volumes, until it is deleted.
        found[f"{PODS}/{worker.uid}/volumes/"] = found[f"{PODS}/{worker.uid}/plugins/"] = ""
        found |= {f"{PODS}/{worker.uid}/containers/{each.name}/": "" for each in worker.containers}
        found |= _of_pod(worker) if worker.sandbox.ready else {}
        if worker.sandbox.ready and worker.ip and not worker.pod.spec.hostNetwork:
            found[f"{ADDRESSES.get(kubelet.world.plugin, KINDNET)}/{worker.ip}"] = f"{sandbox_of(worker)}\r\neth0"
    return found


def _mounts(kubelet: Any) -> dict[str, str]:
    """Return the mount tables: the node's file systems, Pods' local volumes and tmpfs volumes."""
    secret = [
        (source_of(worker, volume), "tmpfs", "tmpfs", "rw,relatime")
        for worker in kubelet.workers.values()
        for volume in (worker.pod.spec.volumes or () if worker.sandbox.ready else ())
        if volume.secret or volume.projected or volume.downwardAPI or (volume.emptyDir and volume.emptyDir.medium)
    ]
    bound = {
        f"{PODS}/{worker.uid}/volumes/kubernetes.io~local-volume/{name}": path
        for worker in kubelet.workers.values()
        for name, path in worker.sandbox.mounts.bound.items()
    }
    table = machine_mounts(*secret, *((place, DISK, "ext4", "rw,relatime") for place in bound))
    return {"/proc/mounts": table, "/proc/self/mountinfo": mount_info(table, bound)}


def _of_pod(worker: Any) -> dict[str, Any]:
    volumes = dict(worker.sandbox.volumes)
    own = [each for each in worker.pod.spec.volumes or () if source_of(worker, each).startswith(f"{PODS}/")]
    for container in worker.containers if any(each.emptyDir is not None for each in own) else ():
        if container.state == RUNNING and container.process is not None:
            written_back(
                container.spec, volumes, container.process.files_at(worker.clock.now), container.process.mounts
            )
    found: dict[str, Any] = {}
    for volume in own:
        root = source_of(worker, volume)
        found |= {root + MARK: str(Attributes(0o777))} if volume.emptyDir is not None else {}
        found |= {f"{root}/{name}": text for name, text in {"": "", **(volumes.get(volume.name) or {})}.items()}
    return found
