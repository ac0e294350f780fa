"""A node's cgroup files: a slice for each QoS class and Pod, and a scope for each container.

The layout is that of the kubelet's systemd driver with cgroup v2 (pkg/kubelet/cm).
"""

from __future__ import annotations

from typing import Any, NamedTuple

from k8slab.engine.kubelet.pod.container import RUNNING
from k8slab.engine.kubelet.processes.listeners import process_number
from k8slab.engine.kubelet.processes.oci import slice_of
from k8slab.kube.api.resources import amounts, pod_limits, pod_requests
from k8slab.programs.runtime.system_files import cpu_weight

TOP = "/sys/fs/cgroup"
PODS = "/kubepods.slice"
CLASSES = ("besteffort", "burstable")
"""The QoS classes with their own slice. Guaranteed Pods are directly under PODS."""
CONTROLLERS = "cpuset cpu cpuacct blkio memory devices freezer net_cls perf_event net_prio hugetlb pids rdma misc"
"""The cgroup controllers that `/proc/cgroups` lists."""


class Usage(NamedTuple):
    """The `memory.current` file of a group of containers, computed when it is read."""

    clock: Any
    processes: tuple[Any, ...]

    def __str__(self) -> str:
        return f"{sum(each.memory(self.clock.now) for each in self.processes)}\n"


def cgroup_files(kubelet: Any) -> dict[str, Any]:
    """Return the files of all cgroups, and the files that show a process's cgroup."""
    found: dict[str, Any] = {f"{TOP}{PODS}/kubepods-{name}.slice/": "" for name in CLASSES}
    found |= _group(PODS, kubelet.memory_capacity, 0, 0)
    for worker in kubelet.workers.values():
        if worker.sandbox.ready:
            found |= _of_pod(worker)
    rows = "".join(f"{name}\t0\t{len(found)}\t1\n" for name in CONTROLLERS.split())
    return found | {"/proc/cgroups": f"#subsys_name\thierarchy\tnum_cgroups\tenabled\n{rows}"}


def path_of(worker: Any, container: Any = None) -> str:
    """Return the cgroup path of a Pod or one of its containers, relative to TOP."""
    name = slice_of(worker)
    above = name.rpartition("-")[0]
    own = f"{PODS}/{name}" if above == "kubepods" else f"{PODS}/{above}.slice/{name}"
    return own if container is None else f"{own}/cri-containerd-{container.id.rpartition('/')[2]}.scope"


def _of_pod(worker: Any) -> dict[str, Any]:
    running = [each for each in worker.containers if each.state == RUNNING and each.process is not None]
    limits, request = amounts(pod_limits(worker.pod)), amounts(pod_requests(worker.pod)).get("cpu", 0)
    memory, cpu = (limits.get(name, 0) if _is_limited(worker.pod, name) else 0 for name in ("memory", "cpu"))
    found = _group(path_of(worker), memory, cpu, request)
    found[f"{TOP}{path_of(worker)}/memory.current"] = Usage(worker.clock, tuple(each.process for each in running))
    for container in running:
        path, who, pid = path_of(worker, container), container.process.identity, process_number(container)
        found |= _group(path, who.memory, who.cpu, who.request)
        found[f"{TOP}{path}/memory.current"] = Usage(worker.clock, (container.process,))
        found[f"{TOP}{path}/cgroup.procs"] = f"{pid}\n"
    return found


def _is_limited(pod: Any, resource: str) -> bool:
    """Return whether a Pod has a limit for a resource, at Pod level or in every container."""

    def has(owner: Any) -> bool:
        return resource in ((owner.resources and owner.resources.limits) or {})

    return has(pod.spec) or all(map(has, pod.spec.containers))


def _group(path: str, memory: int, cpu: int, request: int) -> dict[str, Any]:
    """Return a cgroup's files.

    `memory` is the limit in bytes; `cpu` and `request` are the CPU limit and request in millicores. 0 means unlimited.
    """
    files = {
        "memory.max": memory or "max",
        "cpu.max": f"{cpu * 100 or 'max'} 100000",
        "cpu.weight": cpu_weight(request),
    }
    return {f"{TOP}{path}/{name}": f"{value}\n" for name, value in files.items()}
