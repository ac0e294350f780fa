"""Restoration of a node from its record: its disk, Pods and containers."""

from __future__ import annotations

import contextlib
from typing import Any

import msgspec

from k8slab.engine.cluster.persistence.history_restore import decoded
from k8slab.engine.cluster.persistence.processes import ended_process, rewind, volumes_at_start
from k8slab.engine.cluster.persistence.statuses import record_of
from k8slab.engine.kubelet import Kubelet
from k8slab.engine.kubelet.config.configuration import ConfigurationError
from k8slab.engine.kubelet.interfaces import Runner
from k8slab.engine.kubelet.pod.container import EXITED, RUNNING, WAITING, Container, StartError
from k8slab.engine.kubelet.pod.environment import ConfigError, Lookup
from k8slab.engine.kubelet.pod.stages import ACTIVE, TERMINATED, TERMINATING
from k8slab.engine.kubelet.pod.starting import runs_as
from k8slab.engine.kubelet.pod.static_pods import is_mirror, key_of
from k8slab.engine.kubelet.pod.worker import PodWorker
from k8slab.engine.kubelet.prober.probes import READINESS, STARTUP, probes_of
from k8slab.engine.kubelet.processes.standin import chosen
from k8slab.engine.kubelet.volumes.setup import Files, MountError, set_up
from k8slab.errors import K8sLabError
from k8slab.kube.api import core_v1 as core
from k8slab.programs.containers.images import Image
from k8slab.programs.containers.placeholder_page import Configuration
from k8slab.programs.containers.process import Process

Record = dict[str, Any]
Rebuilt = list[tuple[PodWorker, Container, Record]]


def rebuild(kubelet: Kubelet, record: Record) -> Rebuilt:
    """Rebuild a node and its Pods, and return their containers with the records.

    The node must reach the API server during this call, so network faults are put in place afterwards. Its kubelet
    starts when time passes (`go_on`).
    """
    kubelet.boots = record["boots"]
    built, contents = record.get("built", {}), kubelet.registry.builds.images
    # A fork at an earlier time does not have the images that were built later.
    kubelet.images.images = {
        name: contents.get(built.get(name)) or _image(kubelet, name, size)
        for name, size in record["images"].items()
        if name not in built or built[name] in contents or name in kubelet.registry.own
    }
    kubelet.manifests.clear()
    kubelet.manifests.update(record["manifests"])
    kubelet.host.kinds = record["paths"]
    kubelet.journal.lines = [(at, line) for at, line in record["log"]]
    kubelet.files.put_back(record.get("files", {}))
    if "kubelet" in record:
        kubelet.set_version(record["kubelet"]["version"])
        with contextlib.suppress(ConfigurationError):  # a later release may be stricter
            kubelet.configure(record["kubelet"]["config"] or None)
    own = kubelet.caches.list("pods", field_selector=f"spec.nodeName={kubelet.node.name}")
    pods = {pod.metadata.uid: pod for pod in own.items}
    told = {each["uid"] for each in record["pods"]}
    others = [record_of(pod, kubelet.clock) for pod in own.items if pod.metadata.uid not in told and not is_mirror(pod)]
    records = [*record["pods"], *filter(None, others)] if record["powered"] else record["pods"]
    rebuilt = [(worker, each) for each in records if (worker := _worker(kubelet, each, pods)) is not None]
    for worker, each in rebuilt:
        _fill(worker, each)
    _services(kubelet, record)
    return [
        (worker, container, saved)
        for worker, each in rebuilt
        for container in worker.containers
        for saved in each["containers"]
        if saved["name"] == container.name
    ]


def _services(kubelet: Kubelet, record: Record) -> None:
    """Restore the power of a node, and the state of its kubelet and its container runtime."""
    kubelet.powered, kubelet.lost_server = record["powered"], record.get("lostServer", "")
    kubelet.booted, kubelet.rebooted = record.get("booted", kubelet.booted), record.get("rebooted", False)
    kubelet.shutdown.again = record.get("rebooting", False)
    for name in record.get("stopped", ()):
        kubelet.services[name].stop()
    if not record["runtime"]:
        kubelet.runtime.crash()
    kubelet.runtime.noticed, kubelet.runtime.removed = record.get("runtimeMissed", False), {*record.get("removed", ())}


def go_on(kubelet: Kubelet) -> None:
    """Resume the timers of a restored node's Pods and containers after its kubelet has started."""
    for worker in kubelet.workers.values():
        if worker.sandbox.ready:
            kubelet.refresher.mounted(worker)
        if worker.stage != TERMINATED and kubelet.powered:
            worker.watch_deadline()
        for container in worker.containers:
            # The kubelet has just begun to stop the containers of terminating Pods, and their timers must stay.
            if container.state == RUNNING and not container.stopping:
                worker.watch_end(container)


def _image(kubelet: Runner, name: str, size: int) -> Image:
    """Return the model of an image on the node's disk, or an empty model if this release does not know it."""
    return kubelet.registry.original(name) or Image(size=size)


def _worker(kubelet: Kubelet, record: Record, pods: dict[str, core.Pod]) -> PodWorker | None:
    """Create the worker of a Pod as its kubelet last saw it; the kubelet notices later changes when it starts."""
    if not record["static"]:
        pod = decoded(record["pod"]) if "pod" in record else pods.get(record["uid"])
        if pod is None:
            return None
        current = pods.get(record["uid"], pod)
        pod = current if current.metadata.resourceVersion == pod.metadata.resourceVersion else pod
        worker = kubelet.workers[pod.metadata.uid] = PodWorker(kubelet, pod)
        worker.remember(pod)
        return worker
    pod = decoded(record["pod"]) if "pod" in record else _static_pod(kubelet, record)
    if pod is None:
        return None
    worker = kubelet.workers[pod.metadata.uid] = PodWorker(kubelet, pod, static=True)
    kubelet.static.workers[key_of(pod)] = worker
    worker.mirror = next((each for each in pods.values() if is_mirror(each) and key_of(each) == key_of(pod)), None)
    return worker


def _static_pod(kubelet: Kubelet, record: Record) -> core.Pod | None:
    """Find the manifest of a static Pod whose record, written before release 0.3.0, has only its name."""
    for file, text in kubelet.manifests.items():
        with contextlib.suppress(K8sLabError, ValueError):
            pod = kubelet.static.read(file, text)
            if (pod.metadata.namespace, pod.metadata.name) == (record["namespace"], record["name"]):
                return pod
    return None


def _fill(worker: PodWorker, record: Record) -> None:
    kubelet, pod = worker.kubelet, worker.pod
    # A terminating Pod becomes active, so that its termination starts over.
    worker.stage = ACTIVE if record["stage"] == TERMINATING else record["stage"]
    worker.start_time, worker.started_at = record["accepted"], record["acceptedAt"]
    worker.initialised = record["initialised"]
    worker.fate = tuple(record["fate"]) if record["fate"] else None
    worker.disruption = tuple(record["disruption"]) if record["disruption"] else None
    if worker.stage != TERMINATED:
        kubelet.room.take(pod)
    _sandbox(worker, record)


def _sandbox(worker: PodWorker, record: Record) -> None:
    sandbox, kubelet = worker.sandbox, worker.kubelet
    sandbox.ip = record["address"]
    lookup = Lookup(kubelet.client, worker.pod.metadata.namespace)
    for volume in worker.pod.spec.volumes or ():
        sandbox.volumes[volume.name] = _volume(worker, volume, lookup, record.get("projected", {}).get(volume.name))
    sandbox.volumes |= record["volumes"]
    sandbox.weights = record.get("weights", {})
    if not record["sandbox"]:
        return
    sandbox.ready = True
    sandbox.settings = dict(record.get("settings", {}))
    # A mount stays valid even if its directory or claim has since been deleted.
    with contextlib.suppress(MountError, ConfigError):
        sandbox.mounts.set_up(sandbox.volumes)
        kubelet.attachments.missing(worker, lookup)
    if not worker.pod.spec.hostNetwork:
        kubelet.cni.keep(kubelet.node.name, kubelet.pod_cidr(), worker.uid, sandbox.ip)
    kubelet.cni.plug(sandbox.ip, worker)


def _volume(worker: PodWorker, volume: core.Volume, lookup: Lookup, saved: Files | None) -> Files:
    """Return the files of a volume that come from API objects: the `saved` ones if there are any, and new tokens."""
    pod = worker.pod.replace(spec=worker.pod.spec.replace(volumes=(volume,)))
    try:
        files = set_up(pod, lookup, worker.sandbox.facts())[volume.name]
    except (MountError, ConfigError):
        files = {}
    return files if saved is None else {path: one for path, one in files.items() if not isinstance(one, str)} | saved


def rebuild_containers(rebuilt: Rebuilt) -> None:
    """Rebuild the containers of all nodes.

    Mounting a volume and creating a process both look at the scripts of other containers. So this comes after all
    mounts, and no container is marked as running before all processes exist.
    """
    processes = [_container(*each) for each in rebuilt]
    for (worker, container, record), process in zip(rebuilt, processes, strict=True):
        if process is not None:
            container.state, container.process = RUNNING, process
            worker.kubelet.world.began(container, worker.pod)
            rewind(container, record)
            if record.get("reloaded"):
                worker.later(0, _reload, worker, container)  # deferred until the Pods whose names it resolves exist
    for worker, container, _record in rebuilt:
        if container.state == RUNNING:
            worker.kubelet.launcher.lock(container)


def _container(worker: PodWorker, container: Container, record: Record) -> Process | None:
    """Restore the fields of a container, and return a new process for it if it was running."""
    now = worker.clock.now
    container.state, container.starts, container.id = record["state"], record["starts"], record["id"]
    container.image_name, container.image_id = record["image"], record["imageID"]
    container.started_at, container.finished_at = record["startedAt"], record["finishedAt"]
    container.exit_code, container.exit_reason = record["exitCode"], record["reason"]
    container.exit_message = record["message"]
    container.trouble = tuple(record["trouble"]) if record["trouble"] else None
    container.started, container.ready = record["started"], record["ready"]
    if record["previous"]:
        container.previous = msgspec.convert(record["previous"], core.ContainerStateTerminated)
    if record.get("previousLog") is not None:
        container.history = (ended_process(_lines(record["previousLog"])), container.finished_at or now)
    spec = container.spec
    if spec.readinessProbe or spec.livenessProbe or spec.startupProbe:
        container.probes = probes_of(worker, container, worker.started_at)
        for probe in container.probes:
            probe.broken = probe.kind in record.get("brokenProbes", ())
            if probe.kind == READINESS:
                probe.result = container.ready
            elif probe.kind == STARTUP and container.started:
                probe.result = True
    if container.state == EXITED:
        container.process = ended_process(_lines(record["log"]))
        container.history = (container.process, container.finished_at)
    if container.state != RUNNING:
        return None
    container.state = WAITING
    return _process(worker, container, record)


def _process(worker: PodWorker, container: Container, record: Record) -> Process | None:
    """Create the process of a running container, as of the container's start."""
    kubelet, now = worker.kubelet, worker.clock.now
    name = container.spec.image
    image = kubelet.images.started_from(name, container.image_id)
    if image is None:  # pulled after the node's images were recorded
        image = _image(kubelet, name, 0)
        kubelet.images.arrived(name, image)
    image = chosen(image, worker.pod, container.spec, kubelet.images.registry)
    container.identity = runs_as(worker, container.spec, image)
    try:
        env = record["env"] if "env" in record else kubelet.launcher.environment(worker, container.spec)
        with volumes_at_start(worker, container, record):
            process = kubelet.launcher.process(worker, container, image, env)
    except (StartError, ConfigError) as error:
        container.finish(now, 128, "StartError", str(error))
        return None
    if process.page is not None and "placeholderPage" in record:
        process.page.show(msgspec.convert(record["placeholderPage"], Configuration))
    return process


def _reload(worker: PodWorker, container: Container) -> None:
    """Repeat an nginx reload that happened before saving, without logging it again."""
    if container.state == RUNNING:
        process = container.process
        said = len(process.said)
        process.execute(["nginx", "-s", "reload"], worker.clock.now, hook=True)
        del process.said[said:]


def _lines(found: list[Any]) -> list[tuple[int, str]]:
    return [(at, line) for at, line in found]
