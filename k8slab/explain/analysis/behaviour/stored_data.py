"""The data that clients have stored in Pods, and whether another state of the cluster still has it."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.explain.analysis.behaviour.requests import worker_of
from k8slab.programs.runtime.mounts import mount_of

#: Files that hold no data: a file's mode, directories, logs, locks and caches.
_NO_DATA = re.compile(r"^/(?:var/)?(?:run|proc|dev|sys|cache|log)/|^/etc/(?:hosts|resolv\.conf)$|(?:\0|/|\.log|\.pid)$")
#: A server's first files are written within this many microseconds after it starts to listen.
_START = 10
#: What a script writes within this time is taken as its set-up, which a new Pod repeats.
_SET_UP = 10 * SECOND


def processes(cluster: Any, pod: Any) -> Iterator[tuple[Any, Any]]:
    """Yield the spec and the process of each container that a Pod has started."""
    worker = worker_of(cluster, pod)
    yield from ((one.spec, one.process) for one in getattr(worker, "containers", ()) if one.process is not None)


def unsaved(cluster: Any, pod: Any, with_volumes: bool = False) -> dict[str, str]:
    """Return the files that would be lost with a Pod, by path: those that requests or ``kubectl exec`` have written.

    A script's own files count if they are on a temporary volume. Files on persistent volumes count only with
    ``with_volumes``. Those that a program writes when it starts never count.
    """
    found: dict[str, str] = {}
    temporary = {one.name for one in pod.spec.volumes or () if one.emptyDir is not None or one.ephemeral}
    for container, process in processes(cluster, pod):
        volumes = {one.mountPath.rstrip("/"): one.name for one in container.volumeMounts or ()}
        last = {path: (process.started + at, text) for at, path, text in process.outside}
        for path, (time, text) in last.items():
            mount = mount_of(process.mounts, path)
            is_kept = mount is not None and mount.path in volumes and volumes[mount.path] not in temporary
            if text and (with_volumes or not is_kept) and not _NO_DATA.search(path) and not _is_start(process, time):
                found[path] = text
        folders = tuple(f"{path}/" for path, name in volumes.items() if name in temporary)
        writes = process.own_writes(cluster.clock.now) if folders else ()
        later = {
            path: None for time, path, _text in writes if path.startswith(folders) and time > process.started + _SET_UP
        }
        files = process.files_at(cluster.clock.now) if later else {}
        found |= {
            path: files[path] for path in later if path not in last and files.get(path) and not _NO_DATA.search(path)
        }
    return found


def _is_start(process: Any, time: int) -> bool:
    ports = process.bound(time)
    return time - process.started <= _START or any(
        process.listens(port, time) and not process.listens(port, time - _START) for port in ports
    )


def missing(files: dict[str, str], cluster: Any, pods: list[Any]) -> list[str]:
    """Return the paths of the files that none of the Pods has with the same contents."""
    present = [process.files_at(cluster.clock.now) for pod in pods for _spec, process in processes(cluster, pod)]
    return [path for path, text in files.items() if not any(each.get(path) == text for each in present)]
