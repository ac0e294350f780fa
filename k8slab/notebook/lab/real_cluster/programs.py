"""Placeholder programs for the containers of a cluster copied from a real one.

Each stays as healthy or as broken as its container status reports.

The real programs would need their Secrets, data and neighbours, which a twin does not have.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from k8slab.engine.cluster.registry import DELETE, IMPORT
from k8slab.engine.kubelet.pod.container import EXITED
from k8slab.engine.kubelet.processes.standin import container_key
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api import quantity
from k8slab.notebook.lab.real_cluster.inventory import Inventory
from k8slab.notebook.lab.real_cluster.placeholders import containers_of, pod_specs, statuses_of, waits_for
from k8slab.programs.containers.images import InvalidReference, parse_reference

#: `Program` arguments for three kinds of container: healthy, never ready, and never exiting.
HEALTHY: dict[str, Any] = {"stand_in": True}
UNREADY: dict[str, Any] = {"stand_in": True, "ready_after": "500000h"}
ENDLESS: dict[str, Any] = {}
_PULL_FAILURES = ("ErrImagePull", "ImagePullBackOff")


def canonical(image: str) -> str:
    """Return an image's full name. Raises InvalidReference."""
    return parse_reference(image).canonical


def image_entries(inventory: Inventory, dump: str) -> Iterator[dict[str, Any]]:
    """Yield the journal entries that describe the cluster's images, the behaviour of its containers, and its dump.

    A container is described by its Pod's UID if it differs from others. New Pods get the behaviour of the healthiest
    container with the same namespace, name, image and command.
    """
    seen: dict[str, list[dict[str, Any]]] = {}
    programs: dict[str, dict[str, Any]] = {}
    images: dict[str, bool | None] = {}  # whether each could be pulled, or None if nothing has tried
    for obj, spec in pod_specs(inventory):
        statuses = statuses_of(obj) if obj.kind == "Pod" else {}
        is_job = any(owner.kind == "Job" for owner in obj.metadata.ownerReferences or ())
        for container in containers_of(spec):
            status = statuses.get(container.name)
            key = container_key(obj.metadata.namespace, container)
            found = seen.setdefault(key, [])
            with suppress(InvalidReference):
                name = canonical(container.image)
                if status is not None and status.containerID:
                    images[name] = True
                elif status is not None and waits_for(status) in _PULL_FAILURES:
                    images[name] = images.get(name) is True
                else:
                    images.setdefault(name, None)
            if status is None or not status.containerID:
                continue
            found.append(_behaviour(status, spec))
            if found[-1] != HEALTHY:
                programs[f"{obj.metadata.uid} {key}"] = found[-1]
            elif status.state and status.state.running and is_job:
                # Nothing says how long a Job's Pod will run, so it does not finish in the twin.
                programs[f"{obj.metadata.uid} {key}"] = ENDLESS
    programs |= {key: HEALTHY if HEALTHY in found or not found else found[0] for key, found in seen.items()}
    yield {
        "verb": IMPORT,
        "name": "",
        "images": [name for name in images if images[name] is not False],
        "programs": programs,
        "dump": dump,
    }
    yield from ({"verb": DELETE, "name": name} for name in images if images[name] is False)


def _behaviour(status: core.ContainerStatus, spec: core.PodSpec) -> dict[str, Any]:
    state = status.state or core.ContainerState()
    is_init = any(each.name == status.name and not each.restartPolicy for each in spec.initContainers or ())
    ended = state.terminated or (status.lastState.terminated if status.lastState else None)
    is_restarted = state.terminated and spec.restartPolicy != "Never" and (ended.exitCode or not is_init)
    is_done = ended and not ended.exitCode and spec.restartPolicy != "Always"
    limit = _memory_limit(spec, status.name)
    if ended and ended.reason == "OOMKilled" and limit and not status.ready:
        # The real need is unknown. The placeholder grows just beyond the limit, so any higher limit is enough.
        return {**HEALTHY, "ready_after": "3s", "memory_growth": limit, "memory_limit": limit + 1}
    if ended and not is_done and (waits_for(status) == "CrashLoopBackOff" or is_restarted):
        return {"ready_after": "1h", "runs_for": "1s", "exit_code": ended.exitCode}
    if state.running and (is_init or not status.ready):
        return ENDLESS if is_init else UNREADY
    return HEALTHY


def _memory_limit(spec: core.PodSpec, name: str) -> int:
    """Return a container's memory limit in bytes, or 0."""
    limits = next((each.resources.limits for each in containers_of(spec) if each.name == name and each.resources), None)
    return quantity.milli((limits or {}).get("memory", "0")) // 1000


def resumed(record: dict[str, Any], status: core.ContainerStatus) -> dict[str, Any]:
    """Return a container's saved state with its last termination added.

    CrashLoopBackOff and `kubectl describe` need it.
    """
    last = status.lastState.terminated if status.lastState else None
    # A node derives process IDs from the hexadecimal container ID, but a dump may have been anonymized.
    record = record | {"id": re.sub("[^0-9a-f]", "0", record["id"].rpartition("/")[2])}
    if last is not None and status.state and status.state.waiting:
        trouble = [waits_for(status), status.state.waiting.message or ""]
        return record | {"state": EXITED, "exitCode": last.exitCode, "reason": last.reason or "", "trouble": trouble}
    return record | {"previous": last}
