"""The OCI runtime spec of a container, for `crictl inspect`.

Follows pkg/kubelet/kuberuntime/kuberuntime_container_linux.go and pkg/kubelet/cm/helpers_linux.go.
"""

from __future__ import annotations

from typing import Any

from k8slab.engine.kubelet.pod.etc_files import host_name
from k8slab.kube.api import quantity
from k8slab.programs.runtime.identity import CAPABILITIES

PODS = "/var/lib/kubelet/pods"
PLUGINS = {
    "emptyDir": "empty-dir", "configMap": "configmap", "secret": "secret", "projected": "projected",
    "downwardAPI": "downward-api", "nfs": "nfs",
}  # fmt: skip
"""The kubelet's plugin name for each volume type; claims use the CSI plugin."""
OWN = (
    ("/proc", "proc"), ("/dev", "tmpfs"), ("/dev/pts", "devpts"), ("/dev/mqueue", "mqueue"), ("/sys", "sysfs"),
    ("/sys/fs/cgroup", "cgroup"),
)  # fmt: skip
"""The kernel's file systems that the runtime mounts in every container."""
PERIOD, LEAST_SHARES = 100_000, 2


def source_of(worker: Any, volume: Any) -> str:
    """Return the path of a Pod's volume on the node."""
    if volume.hostPath is not None:
        return str(volume.hostPath.path)
    plugin = next((name for field, name in PLUGINS.items() if getattr(volume, field) is not None), "csi")
    return f"{PODS}/{worker.uid}/volumes/kubernetes.io~{plugin}/{volume.name}"


def mounts(worker: Any, container: Any) -> list[tuple[str, str, bool]]:
    """Return a container's mounts as (container path, host path, read-only)."""
    sources = {volume.name: source_of(worker, volume) for volume in worker.pod.spec.volumes or ()}
    found = [
        (each.mountPath, sources.get(each.name, "") + (f"/{each.subPath}" if each.subPath else ""), bool(each.readOnly))
        for each in container.spec.volumeMounts or ()
    ]
    return [*found, ("/etc/hosts", f"{PODS}/{worker.uid}/etc-hosts", False)]


def namespaces(pod: Any, pid: int) -> list[dict[str, str]]:
    """Return a container's Linux namespaces that are not shared with the node. It joins those of process `pid`."""
    spec = pod.spec
    own = {"pid": not spec.hostPID, "ipc": not spec.hostIPC, "uts": not spec.hostNetwork, "mount": True,
           "network": not spec.hostNetwork, "cgroup": True}  # fmt: skip
    joined = {"ipc": "ipc", "uts": "uts", "network": "net"}
    return [
        {"type": name} | ({"path": f"/proc/{pid}/ns/{joined[name]}"} if name in joined else {})
        for name, has in own.items()
        if has
    ]


def own_namespaces(worker: Any) -> list[dict[str, str]]:
    """Return the Linux namespaces that a sandbox creates; only its network namespace already exists."""
    names = [each["type"] for each in namespaces(worker.pod, 0)]
    return [
        {"type": name} | ({"path": f"/var/run/netns/cni-{worker.uid}"} if name == "network" else {}) for name in names
    ]


def slice_of(worker: Any) -> str:
    """Return the systemd slice name of a Pod's cgroup."""
    kind = str(worker.pod.status.qosClass or "" if worker.pod.status else "").lower()
    return f"kubepods{f'-{kind}' if kind not in ('', 'guaranteed') else ''}-pod{worker.uid.replace('-', '_')}.slice"


def specification(worker: Any, container: Any, pid: int) -> dict[str, Any]:
    """Return the OCI runtime spec that runc gets for a container."""
    pod, who, process = worker.pod, container.identity, container.process
    listed = [
        {
            "destination": inside,
            "type": "bind",
            "source": source,
            "options": ["rbind", "rprivate", "ro" if ro else "rw"],
        }
        for inside, source, ro in mounts(worker, container)
    ]
    listed[:0] = [{"destination": inside, "type": kind, "source": kind, "options": ["nosuid"]} for inside, kind in OWN]
    group = f"{slice_of(worker)}:cri-containerd:{container.id.rpartition('/')[2]}"
    linux = {"resources": _resources(container), "namespaces": namespaces(pod, pid), "cgroupsPath": group}
    return {
        "ociVersion": "1.2.1", "hostname": host_name(pod), "mounts": listed,
        "process": _process(worker, who, process) if process is not None else {},
        "root": {"path": "rootfs"} | ({"readonly": True} if who.read_only else {}),
        "linux": linux | ({"seccomp": {"defaultAction": "SCMP_ACT_ERRNO"}} if who.confinement.filtered else {}),
    }  # fmt: skip


def _process(worker: Any, who: Any, process: Any) -> dict[str, Any]:
    services = worker.kubelet.launcher.service_variables(worker.pod, process.born)
    names = [f"CAP_{name}" for number, name in enumerate(CAPABILITIES) if who.capabilities >> number & 1]
    profile = who.confinement.profile.partition(" ")[0]
    return {
        "args": list(process.argv), "cwd": process.cwd, "oomScoreAdj": who.oom_score,
        "env": [f"{name}={value}" for name, value in (services | process.env).items()],
        "user": {"uid": who.uid, "gid": who.gid, "additionalGids": list(who.groups)},
        "capabilities": dict.fromkeys(("bounding", "effective", "permitted"), names),
        **({"noNewPrivileges": True} if who.confinement.tight else {}),
        **({"apparmorProfile": profile} if profile != "unconfined" else {}),
    }  # fmt: skip


def _resources(container: Any) -> dict[str, Any]:
    who, requests = container.identity, (container.actual and container.actual.requests) or {}
    shares = max(LEAST_SHARES, quantity.milli(requests.get("cpu", "0")) * 1024 // 1000)
    cpu = {"period": PERIOD, "shares": shares} | ({"quota": who.cpu * PERIOD // 1000} if who.cpu else {})
    return {"cpu": cpu, "memory": {"limit": who.memory, "swap": who.memory} if who.memory else {}}
