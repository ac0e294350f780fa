"""The control groups of a machine's Pods as files: a slice for each class of service and Pod, a scope a container.

As the kubelet's systemd driver lays them out (pkg/kubelet/cm), in the second version of cgroups.
"""

from __future__ import annotations

from typing import Any, NamedTuple

from k8slab.api.resources import amounts, pod_limits, pod_requests
from k8slab.kubelet.pod.container import RUNNING
from k8slab.kubelet.processes.listeners import process_number
from k8slab.kubelet.processes.oci import slice_of
from k8slab.runtime.system_files import cpu_weight

TOP = "/sys/fs/cgroup"
PODS = "/kubepods.slice"
CLASSES = ("besteffort", "burstable")
"""Guaranteed Pods stand beside these, directly below PODS."""
CONTROLLERS = "cpuset cpu cpuacct blkio memory devices freezer net_cls perf_event net_prio hugetlb pids rdma misc"
"""Those that `/proc/cgroups` lists."""


class Usage(NamedTuple):
    """`memory.current` of some containers' processes, worked out when somebody reads it."""

    clock: Any
    processes: tuple[Any, ...]

    def __str__(self) -> str:
        return f"{sum(each.memory(self.clock.now) for each in self.processes)}\n"


def cgroup_files(kubelet: Any) -> dict[str, Any]:
    """The files of all groups, and those that tell in which group a process is."""
    found: dict[str, Any] = {f"{TOP}{PODS}/kubepods-{name}.slice/": "" for name in CLASSES}
    found |= _group(PODS, kubelet.memory_capacity, 0, 0)
    for worker in kubelet.workers.values():
        if worker.sandbox.ready:
            found |= _of_pod(worker)
    rows = "".join(f"{name}\t0\t{len(found)}\t1\n" for name in CONTROLLERS.split())
    return found | {"/proc/cgroups": f"#subsys_name\thierarchy\tnum_cgroups\tenabled\n{rows}"}


def path_of(worker: Any, container: Any = None) -> str:
    """The group of a Pod, or of one of its containers, below TOP."""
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
    """A Pod has a limit where it says so itself, or where each of its containers has one."""

    def has(owner: Any) -> bool:
        return resource in ((owner.resources and owner.resources.limits) or {})

    return has(pod.spec) or all(map(has, pod.spec.containers))


def _group(path: str, memory: int, cpu: int, request: int) -> dict[str, Any]:
    """The settings of a group: bytes, and millicores at most and at least; 0 is no limit."""
    files = {
        "memory.max": memory or "max",
        "cpu.max": f"{cpu * 100 or 'max'} 100000",
        "cpu.weight": cpu_weight(request),
    }
    return {f"{TOP}{path}/{name}": f"{value}\n" for name, value in files.items()}
