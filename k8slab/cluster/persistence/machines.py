"""Records of nodes: their images, files, Pods, containers and volumes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from operator import itemgetter
from typing import Any

Record = dict[str, Any]
Files = dict[str, str]
RUNNING = "running"

#: Characters of a container's log that are kept, the last ones: as much as a kubelet leaves in one file.
LOG_KEPT = 10 << 20


def dump_machine(kubelet: Any) -> Record:
    """One machine, without what is mounted from elsewhere."""
    return {
        "powered": kubelet.powered,
        "boots": kubelet.boots,
        "runtime": kubelet.runtime.up,
        "images": {name: image.size for name, image in kubelet.images.images.items()},
        "manifests": dict(kubelet.manifests),
        "paths": kubelet.host.kinds,
        "files": kubelet.files.changed() if hasattr(kubelet, "files") else {},
        "log": kubelet.journal.lines,
        "growing": {path: file.dump() for path, file in getattr(kubelet, "growing", {}).items()},
        "network": kubelet.world.dump() if hasattr(getattr(kubelet, "world", None), "dump") else {},
        "pods": [_pod(worker) for worker in kubelet.workers.values()],
    }


def logs_of(records: Iterable[Record]) -> dict[str, Any]:
    """The audit logs of machines in the records of a cluster, by machine and path."""
    return {each["name"]: each.get("growing", {}) for each in records if each["kind"] == "machine"}


def dump_disks(cluster: Any) -> Iterator[Record]:
    """What volumes hold that outlive their Pods: disks and shares, and directories of machines."""
    places = {id(cluster.storage): ("", cluster.storage)}
    places |= {id(kubelet.directories): (name, kubelet.directories) for name, kubelet in cluster.kubelets.items()}
    found = {place: dict(storage.kept) for place, (_, storage) in places.items()}
    for kubelet in cluster.kubelets.values():
        for worker in kubelet.workers.values():
            volumes = _volumes(worker)
            for name, (storage, key) in worker.sandbox.mounts.places.items():
                before, now = worker.sandbox.mounts.saved.get(name) or {}, volumes.get(name) or {}
                kept = dict(found[id(storage)].get(key) or {})
                for path in {**before, **now}:
                    if before.get(path) != now.get(path):
                        kept[path] = now.get(path)
                found[id(storage)][key] = {path: text for path, text in kept.items() if text is not None}
    for place, (machine, _) in places.items():
        for key, files in found[place].items():
            yield {"kind": "disk", "machine": machine, "name": key, "files": _texts(files)}


def _pod(worker: Any) -> Record:
    from k8slab.kubelet.volumes.setup import is_followed

    sandbox = worker.sandbox
    # What is kept as disks, or follows from objects.
    others = {*sandbox.mounts.places, *(one.name for one in worker.pod.spec.volumes or () if is_followed(one))}
    return {
        "uid": worker.uid,
        "name": worker.pod.metadata.name,
        "namespace": worker.pod.metadata.namespace,
        "static": worker.static,
        "stage": worker.stage,
        "accepted": worker.start_time,
        "acceptedAt": worker.started_at,
        "initialised": worker.initialised,
        "fate": worker.fate,
        "disruption": worker.disruption,
        "address": sandbox.ip,
        "sandbox": sandbox.ready,
        "settings": dict(getattr(sandbox, "settings", {})),
        "volumes": {name: _texts(files) for name, files in _volumes(worker).items() if name not in others},
        "containers": [_container(worker, each) for each in worker.containers],
    }


def _volumes(worker: Any) -> dict[str, Files]:
    """The files in a Pod's volumes, with what running containers have written so far."""
    from k8slab.kubelet.volumes.setup import written_back  # of the program that runs: an older one, perhaps

    found = dict(worker.sandbox.volumes)
    for container in worker.containers:
        process = container.process
        if container.state == RUNNING and process is not None and process.script is not None:
            written_back(container.spec, found, process.files_at(worker.clock.now))
    return found


def _container(worker: Any, container: Any) -> Record:
    now, process = worker.clock.now, container.process
    until = now if container.state == RUNNING else container.finished_at
    record = {
        "name": container.name,
        "state": container.state,
        "starts": container.starts,
        "id": container.id,
        "image": container.image_name,
        "imageID": container.image_id,
        "startedAt": container.started_at,
        "finishedAt": container.finished_at,
        "exitCode": container.exit_code,
        "reason": container.exit_reason,
        "message": container.exit_message,
        "trouble": container.trouble,
        "started": container.started,
        "ready": container.ready,
        "previous": container.previous,
        "log": _last(process.logs(until)) if process is not None else [],
    }
    if container.history is not None and container.history[0] is not process:
        record["previousLog"] = _last(container.history[0].logs(container.history[1]))
    broken = [probe.kind for probe in getattr(container, "probes", ()) if getattr(probe, "broken", False)]
    if broken:
        record["brokenProbes"] = broken
    if container.state == RUNNING and process is not None:
        record["env"] = process.env
        if process.script is not None:
            record["files"] = own_files(process, now)
            record["story"] = _story(worker, container)
        elif written := _written(container):
            record["written"] = written
        if getattr(process, "reread", None) is not None:
            record["reloaded"] = True
    return record


def _story(worker: Any, container: Any) -> Record:
    """What came into a script since its start: enough to tell again what it did, and does next."""
    from k8slab.kubelet.volumes.setup import is_followed

    process, followed = container.process, {one.name for one in worker.pod.spec.volumes or () if is_followed(one)}
    roots = [one.mountPath.rstrip("/") + "/" for one in container.spec.volumeMounts or () if one.name not in followed]
    return {
        "volumes": roots,
        "files": {path: str(text) for path, text in process.files.items() if path.startswith(tuple(roots))},
        "answers": process.answers,
        "outside": process.outside,
        "arrivals": process.arrivals,
        "terminated": process.term_at,
    }


def _written(container: Any) -> list[tuple[int, str, str | None]]:
    """What a server, or a command beside it, wrote outside of volumes: each file's last text, with its time."""
    writes = getattr(container.process, "outside", ())
    roots = tuple(one.mountPath.rstrip("/") + "/" for one in container.spec.volumeMounts or ())
    last = {path: (at, path, text) for at, path, text in writes if not f"{path}/".startswith(roots)}
    return sorted(last.values(), key=itemgetter(0))


def own_files(process: Any, now: int) -> dict[str, str | None]:
    """What a container's processes changed on its own disk; None: removed."""
    before, after = process.image_files(), process.files_at(now)
    return {path: after.get(path) for path in {**before, **after} if before.get(path) != after.get(path)}


def _last(lines: list[tuple[int, str]]) -> list[tuple[int, str]]:
    room = LOG_KEPT
    for number in range(len(lines) - 1, -1, -1):
        room -= len(lines[number][1]) + 1
        if room < 0:
            return lines[number + 1 :]
    return lines


def _texts(files: Files) -> Files:
    """Files as text: a token is signed when somebody reads it."""
    return {path: str(text) for path, text in files.items()}
