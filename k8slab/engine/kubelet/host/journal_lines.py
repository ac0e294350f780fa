"""Routine journal lines of the kubelet and containerd, generated when the journal is read.

The kubelet's own errors are instead recorded when they occur (`journal`).
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import pairwise
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339_nano
from k8slab.engine.kubelet.config.configuration import STATIC_PODS, read
from k8slab.engine.kubelet.config.field_types import unknown
from k8slab.engine.kubelet.config.startup import dialled
from k8slab.engine.kubelet.heartbeat import NETWORK_NOT_READY
from k8slab.engine.kubelet.host.cri_actions import containers, sandbox_of
from k8slab.engine.kubelet.host.journal import ERROR, INFO, line, process_at
from k8slab.engine.kubelet.pod.container import EXITED
from k8slab.programs.runtime.numbers_text import quoted

SYNC = 12 * SECOND
"""The interval at which the kubelet syncs a Pod that waits for its image or its next restart."""
REGISTERING = 7 * SECOND
"""The longest interval between the kubelet's registration attempts."""
FILE_CHECK = 20 * SECOND
"""The interval at which the kubelet reads the static Pod manifests."""
REPEATS = 20
"""The maximum number of times that a recurring message is shown."""
UNPLUGGED = NETWORK_NOT_READY.partition(": ")[2]


def routine(kubelet: Any) -> list[tuple[int, str]]:
    """Return timed log lines about the kubelet's startup, its Pods and the containers that it cannot start."""
    found: list[tuple[int, str]] = []
    pid, folder = process_at(kubelet.begun), kubelet.static.folder

    def say(at: int, severity: str, source: str, message: str, details: str = "") -> None:
        if at >= kubelet.begun:  # Earlier lines belong to the previous kubelet process.
            found.append((at, line(kubelet.clock.unix_at(at), severity, message, details, source, pid)))

    since, name = kubelet.begun + SECOND // 10, f'node="{kubelet.node.name}"'
    say(since, INFO, "server.go:529", "Kubelet version", f'kubeletVersion="{kubelet.node.version}"')
    say(since, INFO, "kubelet.go:480", "Attempting to sync node with API server")
    if passed := unknown(read(kubelet.configuration)) if kubelet.configuration else ():
        why = "strict decoding error: " + ", ".join(f'unknown field "{each}"' for each in passed)
        say(since, INFO, "codec.go:102", "Using lenient decoding as strict decoding failed", f"err={quoted(why)}")
    if folder:
        say(since, INFO, "kubelet.go:375", "Adding static pod path", f'path="{folder}"')
    if folder not in ("", STATIC_PODS) and not any(
        each.startswith(f"{folder}/") for each in kubelet.files.everything()
    ):
        details = f'err="path does not exist, ignoring" path="{folder}"'
        say(since + SECOND, ERROR, "file_linux.go:61", "Unable to read config path", details)
    say(since, INFO, "kubelet.go:386", "Adding apiserver pod source")
    say(since, INFO, "server.go:1257", "Started kubelet")
    say(since + SECOND // 5, INFO, "kubelet_node_status.go:75", "Attempting to register node", name)
    if kubelet.lost_server:
        why = f'Post "https://{kubelet.lost_server}/api/v1/nodes": {dialled(kubelet.lost_server)}'
        details = f"err={quoted(why)} {name}"
        for at in range(since + SECOND // 3, kubelet.clock.now + 1, REGISTERING)[-3:]:
            say(at, ERROR, "kubelet_node_status.go:107", "Unable to register node with API server", details)
    else:
        say(since + SECOND // 3, INFO, "kubelet_node_status.go:78", "Successfully registered node", name)
    if kubelet.running and not kubelet.world.is_configured:
        for at in range(since + 5 * SECOND, kubelet.clock.now + 1, 5 * SECOND)[-3:]:
            say(at, ERROR, "kubelet.go:3011", "Container runtime network not ready", f'networkReady="{UNPLUGGED}"')
    for file in kubelet.static.problems:
        said = [each for each in kubelet.journal.lines if each[1].endswith(f' path="{folder}/{file}"')]
        for first, text in said[-1:]:
            for at in range(first + FILE_CHECK, kubelet.clock.now + 1, FILE_CHECK)[-REPEATS:]:
                say(at, ERROR, "file.go:187", "Could not process manifest file", text[text.index("err=") :])
    for worker, container in containers(kubelet):
        metadata = worker.pod.metadata
        pod = f'pod="{metadata.namespace}/{metadata.name}"'
        if container.starts == 1 and container.started_at >= kubelet.begun:
            at, source = container.started_at, "pod_startup_latency_tracker.go:108"
            details = f"{pod} podStartSLOduration={(at - worker.started_at) / SECOND:.9f}"
            say(at, INFO, source, "Observed pod startup duration", details)
            # Volume lines for system Pods would crowd out the relevant ones.
            is_own = metadata.namespace != "kube-system"
            for volume in worker.pod.spec.volumes or () if container is worker.containers[0] and is_own else ():
                text = f'operationExecutor.VerifyControllerAttachedVolume started for volume \\"{volume.name}\\"'
                say(worker.started_at, INFO, "reconciler_common.go:251", text, pod)
        for at, reason, message in troubles(worker, container):
            failed = f'failed to "StartContainer" for "{container.name}" with {reason}: {quoted(message)}'
            details = f'err={quoted(failed)} {pod} podUID="{worker.uid}"'
            if reason == "ErrImagePull":
                image = f'image="{container.spec.image}"'
                say(at, ERROR, "log.go:32", "PullImage from image service failed", f"err={quoted(message)} {image}")
                say(at, ERROR, "kuberuntime_image.go:43", "Failed to pull image", f"err={quoted(message)} {image}")
            say(at, ERROR, "pod_workers.go:1324", "Error syncing pod, skipping", details)
    return found


def runtime_log(kubelet: Any) -> list[tuple[int, str]]:
    """Return containerd's timed log lines about its startup and its containers."""
    runtime = kubelet.runtime
    said = [(runtime.since, "containerd successfully booted in 0.041286s")] if runtime.up else []
    for worker, container in containers(kubelet):
        if not container.id:
            continue
        identity, about = container.id.rpartition("/")[2], f"Name:{container.name},Attempt:{container.starts - 1},"
        made = f'CreateContainer within sandbox "{sandbox_of(worker)}" for &ContainerMetadata{{{about}}}'
        said.append((container.started_at, f'{made} returns container id "{identity}"'))
        said.append((container.started_at, f'StartContainer for "{identity}" returns successfully'))
        if container.state == EXITED:
            ended = f'received exit event container_id:"{identity}" exit_status:{container.exit_code}'
            said.append((container.finished_at, ended))
    return [
        (at, f'time="{rfc3339_nano(kubelet.clock.unix_at(at))}" level=info msg={quoted(text)}') for at, text in said
    ]


def troubles(worker: Any, container: Any) -> Iterator[tuple[int, str, str]]:
    """Yield the time, reason and message of a container's start failures, including each failed pull and backoff."""
    if container.state == EXITED and container.exit_reason == "StartError":
        yield container.finished_at, "RunContainerError", container.exit_message
    if container.trouble is None or container.trouble[0] == "RunContainerError":
        return
    reason, message = container.trouble
    failed = worker.starter.pulls_failed.get(container.spec.image, ())
    if not failed or reason not in ("ErrImagePull", "ImagePullBackOff"):
        since = max(container.finished_at or 0, worker.started_at)
        yield from ((at, reason, message) for at in range(since, int(worker.clock.now) + 1, SYNC)[-REPEATS:])
        return
    for (at, error), (following, _) in pairwise([*failed, (int(worker.clock.now) + 1, "")]):
        yield at, "ErrImagePull", error
        waits = f'Back-off pulling image "{container.spec.image}": ErrImagePull: {error}'
        yield from ((when, "ImagePullBackOff", waits) for when in range(at + SECOND, following, SYNC))
