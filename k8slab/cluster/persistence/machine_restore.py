"""A machine as it was: its disk, and the Pods on it with their containers."""

from __future__ import annotations

from typing import Any

import msgspec

from k8slab.api import core_v1 as core
from k8slab.cluster.persistence.machines import own_files
from k8slab.cluster.persistence.statuses import record_of
from k8slab.containers.images import Image, PullError
from k8slab.containers.process import Process
from k8slab.kubelet import Kubelet
from k8slab.kubelet.pod.container import EXITED, RUNNING, Container
from k8slab.kubelet.pod.environment import ConfigError, Lookup
from k8slab.kubelet.pod.stages import ACTIVE, TERMINATED, TERMINATING
from k8slab.kubelet.pod.starting import StartError, runs_as
from k8slab.kubelet.pod.static_pods import is_mirror, key_of
from k8slab.kubelet.pod.worker import PodWorker, Runner
from k8slab.kubelet.prober.probes import probes_of
from k8slab.kubelet.processes.standin import chosen
from k8slab.kubelet.volumes.setup import MountError, set_up
from k8slab.runtime.console import Arrival
from k8slab.runtime.filesystem import MARK, Attributes

Record = dict[str, Any]

#: Lines of a log after which a script is not told again from its start: that would take as long as it did.
LONG = 5_000


class Lines:
    """The log of a container's run that is over."""

    __slots__ = ("lines",)

    def __init__(self, lines: list[tuple[int, str]]) -> None:
        self.lines = lines

    def logs(self, until: int) -> list[tuple[int, str]]:
        """What it wrote: (lab time, line)."""
        return [line for line in self.lines if line[0] <= until]

    def effects(self, kind: str, until: int) -> list[Any]:
        """What else it did is in the volumes."""
        return []


def rebuild(kubelet: Kubelet, record: Record) -> None:
    """Put a machine together again; its kubelet can be asked, and starts when time passes (`go_on`)."""
    kubelet.boots = record["boots"]
    kubelet.images.images = {name: _image(kubelet, name, size) for name, size in record["images"].items()}
    kubelet.manifests.clear()
    kubelet.manifests.update(record["manifests"])
    kubelet.host.kinds = record["paths"]
    kubelet.journal.lines = [(at, line) for at, line in record["log"]]
    kubelet.files.put_back(record.get("files", {}))
    own = kubelet.client.list("pods", field_selector=f"spec.nodeName={kubelet.node.name}")
    pods = {pod.metadata.uid: pod for pod in own.items}
    told = {each["uid"] for each in record["pods"]}
    others = [record_of(pod, kubelet.clock) for pod in own.items if pod.metadata.uid not in told and not is_mirror(pod)]
    records = [*record["pods"], *filter(None, others)] if record["powered"] else record["pods"]
    for worker, each in [(_worker(kubelet, each, pods), each) for each in records]:
        if worker is not None:
            _fill(worker, each)
    kubelet.runtime.up, kubelet.powered = record["runtime"], record["powered"]
    if record.get("network"):
        kubelet.world.resume(record["network"])
    # Until it starts it answers for what was there, so that logs can be read at once.
    kubelet.running = kubelet.powered


def go_on(kubelet: Kubelet) -> None:
    """The kubelet has started: its containers run, and end when they should."""
    for worker in kubelet.workers.values():
        if worker.sandbox.ready:
            kubelet.refresher.mounted(worker)
        for container in worker.containers:
            if container.state == RUNNING:
                worker.watch_end(container)


def _image(kubelet: Runner, name: str, size: int) -> Image:
    """An image that is on the disk; what this release does not know any more does nothing in particular."""
    found = kubelet.registry.find(name)
    return Image(size=size) if isinstance(found, PullError) else found


def _worker(kubelet: Kubelet, record: Record, pods: dict[str, core.Pod]) -> PodWorker | None:
    if not record["static"]:
        pod = pods.get(record["uid"])
        if pod is None:
            return None
        worker = kubelet.workers[pod.metadata.uid] = PodWorker(kubelet, pod)
        worker.remember(pod)
        return worker
    for file, text in kubelet.manifests.items():
        pod = kubelet.static.read(file, text)
        if (pod.metadata.namespace, pod.metadata.name) == (record["namespace"], record["name"]):
            worker = kubelet.workers[pod.metadata.uid] = PodWorker(kubelet, pod, static=True)
            kubelet.static.workers[key_of(pod)] = worker
            mirrors = (each for each in pods.values() if is_mirror(each) and key_of(each) == key_of(pod))
            worker.mirror = next(mirrors, None)
            return worker
    return None


def _fill(worker: PodWorker, record: Record) -> None:
    kubelet, pod = worker.kubelet, worker.pod
    # Whatever was being stopped is told so again.
    worker.stage = ACTIVE if record["stage"] == TERMINATING else record["stage"]
    worker.start_time, worker.started_at = record["accepted"], record["acceptedAt"]
    worker.initialised = record["initialised"]
    worker.fate = tuple(record["fate"]) if record["fate"] else None
    worker.disruption = tuple(record["disruption"]) if record["disruption"] else None
    if worker.stage != TERMINATED:
        kubelet.room.take(pod)
    _sandbox(worker, record)
    known = {container.name: container for container in worker.containers}
    for each in record["containers"]:
        if each["name"] in known:
            _container(worker, known[each["name"]], each)


def _sandbox(worker: PodWorker, record: Record) -> None:
    sandbox, kubelet = worker.sandbox, worker.kubelet
    sandbox.ip = record["address"]
    lookup = Lookup(kubelet.client, worker.pod.metadata.namespace)
    try:
        sandbox.volumes = set_up(worker.pod, lookup, sandbox.facts())
    except (MountError, ConfigError):
        sandbox.volumes = {}
    sandbox.volumes |= record["volumes"]
    if not record["sandbox"]:
        return
    sandbox.ready = True
    sandbox.settings = dict(record.get("settings", {}))
    sandbox.mounts.set_up(sandbox.volumes)
    kubelet.attachments.missing(worker, lookup)
    if not worker.pod.spec.hostNetwork:
        kubelet.cni.keep(kubelet.node.name, kubelet.pod_cidr(), worker.uid, sandbox.ip)
    kubelet.cni.plug(sandbox.ip, worker)


def _container(worker: PodWorker, container: Container, record: Record) -> None:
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
        container.history = (Lines(_lines(record["previousLog"])), container.finished_at or now)  # type: ignore[assignment]
    spec = container.spec
    if spec.readinessProbe or spec.livenessProbe or spec.startupProbe:
        container.probes = probes_of(worker, container, now)
        for probe in container.probes:
            probe.broken = probe.kind in record.get("brokenProbes", ())
    log = _lines(record["log"])
    if container.state == EXITED:
        container.process = Lines(log)  # type: ignore[assignment]
        container.history = (container.process, container.finished_at)
    elif container.state == RUNNING:
        _run_on(worker, container, record, log)


def _run_on(worker: PodWorker, container: Container, record: Record, log: list[tuple[int, str]]) -> None:
    """The process goes on where it was; a script that this release reads otherwise begins anew, with what it left."""
    kubelet, now = worker.kubelet, worker.clock.now
    name = container.spec.image
    image = kubelet.images.present(name)
    if image is None:  # pulled after the machine's images were noted
        image = _image(kubelet, name, 0)
        kubelet.images.arrived(name, image)
    image = chosen(image, worker.pod, container.spec, kubelet.images.registry)
    container.identity = runs_as(worker, container.spec, image)
    try:
        env = record["env"] if "env" in record else kubelet.launcher.environment(worker, container.spec)
        process = kubelet.launcher.process(worker, container, image, env)
    except (StartError, ConfigError) as error:
        container.finish(now, 128, "StartError", str(error))
        return
    container.process, container.earlier = process, (now, log)
    kubelet.world.began(container)
    began, wall, files = process.started, process.wall, process.files
    process.wall, process.started = wall - (now - container.started_at), container.started_at
    process.outside = [(at, path, text) for at, path, text in record.get("written", ())]
    if record.get("reloaded"):
        worker.later(0, _reload, worker, container)  # once the Pods are there whose names it looks up
    if process.script is None or _goes_on(process, record, log, now):
        return
    process = container.process = kubelet.launcher.process(worker, container, image, env)
    process.started, process.wall = began, wall
    changed = {**files, **record.get("files", {})}
    process.files = {path: text for path, text in changed.items() if text is not None}


def _reload(worker: PodWorker, container: Container) -> None:
    """An nginx that had read its files anew does so again; its log has told of that already."""
    if container.state == RUNNING:
        process = container.process
        said = len(process.said)
        process.execute(["nginx", "-s", "reload"], worker.clock.now, hook=True)
        del process.said[said:]


def _goes_on(process: Process, record: Record, log: list[tuple[int, str]], now: int) -> bool:
    """Whether this release tells a script's story as it was: then it is in the middle of it."""
    story = record.get("story")
    if story is None or len(log) > LONG:
        return False
    others = {path: text for path, text in process.files.items() if not path.startswith(tuple(story["volumes"]))}
    process.files = {**others, **story["files"]}
    process.answers, process.term_at = story["answers"], story["terminated"]
    process.outside = [(at, path, text) for at, path, text in story["outside"]]
    if story["arrivals"] is not None:
        process.arrivals = [Arrival(*each) for each in story["arrivals"]]
    return process.logs(now) == log and _are_alike(own_files(process, now), record["files"])


def _are_alike(ours: dict[str, str | None], theirs: dict[str, str | None]) -> bool:
    """Whether files are as noted. Earlier releases did not note when they were written, nor what follows from that."""
    texts, noted = ({path: text for path, text in each.items() if not path.endswith(MARK)} for each in (ours, theirs))
    return texts == noted and all(
        _rights(text) == _rights(ours.get(path)) for path, text in theirs.items() if path.endswith(MARK)
    )


def _rights(text: str | None) -> tuple[int, ...] | None:
    return None if text is None else Attributes.parse(text)[:4]


def _lines(found: list[Any]) -> list[tuple[int, str]]:
    return [(at, line) for at, line in found]
