"""Save and resume the process of a running container.

A script cannot be stored in the middle of a line. It is resumed by running it again from its original start time, with
the files, input and answers that it had; that takes no lab time and sends no request. The saved log and files remain
authoritative: where this release runs the script differently, they replace what the second run produced.
"""

from __future__ import annotations

import contextlib
import json
import logging
from collections import Counter
from collections.abc import Iterator, Mapping
from operator import itemgetter
from typing import Any

import msgspec

from k8slab.engine.kubelet.pod.container import RUNNING, Container
from k8slab.engine.kubelet.pod.worker import PodWorker
from k8slab.engine.kubelet.processes.listeners import Listener
from k8slab.engine.kubelet.server.logs import tailed
from k8slab.engine.kubelet.volumes.setup import Files, is_followed, mounted
from k8slab.programs.containers.execution import MAX_WRITES
from k8slab.programs.containers.process import Process
from k8slab.programs.runtime.appended_files import thinned, whole
from k8slab.programs.runtime.console import Arrival
from k8slab.programs.runtime.crash import Unanswered
from k8slab.programs.runtime.exchange import Answer
from k8slab.programs.runtime.filesystem import MARK, Attributes
from k8slab.programs.runtime.identity import Identity
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.resolver import Lookup
from k8slab.programs.runtime.titles import ProcessDetails
from k8slab.programs.shell.endless import only_asks

Record = dict[str, Any]
Changes = dict[str, str | None]
Lines = list[tuple[int, str]]

LOG = logging.getLogger("k8slab.cluster")
#: A longer log is not compared with a second run when the lab is opened.
LONG = 5_000
RESTARTED = "k8slab: this script could not continue from the saved state, so it starts again."
#: The key of a stored answer that stands for an exception.
_UNANSWERED = "k8slab/unanswered"
#: The most items in an answer that is a plain tuple. An `Answer` and a `Lookup` are stored with more.
LONGEST_TUPLE = 4


# -- saving -----------------------------------------------------------------------------------------------------------


def dump_process(worker: PodWorker, container: Container) -> Record:
    """Return the fields of a running container's record that describe its process."""
    process, now = container.process, worker.clock.now
    from_api = _roots(worker, container, from_api=True)
    record = {
        "wall": process.wall,
        "served": process.served,
        "memory": {key: value for key, value in process.kept.items() if _is_json({key: value})},
        "mounted": _texts_below(process.files, from_api),
        "refreshed": {mount.path: mount.written for mount in process.mounts if mount.written},
        "tailed": tailed(worker, container, now),
    }
    if process.script is None:
        # The files of other volumes are saved with the volumes.
        others = _roots(worker, container, from_api=False)
        last = {write[1]: write for write in process.outside if not _is_below(write[1], others)}
        return record | {"written": sorted(last.values(), key=itemgetter(0))}
    roots = _roots(worker, container, from_api=False)
    story = {
        "volumes": [f"{root}/" for root in roots],
        "files": _texts_below(process.files, roots),
        "answers": [] if _is_load(process) else _stored(process.answers),
        "load": _is_load(process),
        "outside": sorted([*_writes_of_ended(worker, container), *process.outside], key=itemgetter(0)),
        "arrivals": process.arrivals,
        "terminated": process.term_at,
    }
    return record | {"story": story}


def own_files(process: Any, now: int) -> Changes:
    """Return the files that changed in a container since its start; None stands for a removed file."""
    before, after = process.image_files(), process.files_at(now)
    return {path: after.get(path) for path in {**before, **after} if before.get(path) != after.get(path)}


def _roots(worker: PodWorker, container: Container, from_api: bool) -> list[str]:
    """Return the mount paths of volumes that come from API objects (ConfigMaps, Secrets), or of all the others."""
    names = {volume.name for volume in worker.pod.spec.volumes or () if is_followed(volume)}
    mounts = container.spec.volumeMounts or ()
    return [mount.mountPath.rstrip("/") for mount in mounts if (mount.name in names) == from_api]


def _is_below(path: str, roots: list[str]) -> bool:
    return any(f"{path.removesuffix(MARK)}/".startswith(f"{root}/") for root in roots)


def _texts_below(files: Mapping[str, Any], roots: list[str]) -> Files:
    """Return the files below some paths, without tokens and certificates, which are signed when they are read."""
    return {path: text for path, text in files.items() if isinstance(text, str) and _is_below(path, roots)}


def _is_json(value: Any) -> bool:
    """Return whether a value survives a JSON round trip unchanged."""
    try:
        return bool(json.loads(json.dumps(value)) == value)
    except (TypeError, ValueError):
        return False


def _is_load(process: Process) -> bool:
    """Return whether a script is a load generator: a stateless loop whose requests are sent only on demand."""
    return process.samples is not None and only_asks(process.script)


def _stored(answer: Any) -> Any:
    if isinstance(answer, Unanswered):
        return {_UNANSWERED: str(answer)}
    return [_stored(each) for each in answer] if isinstance(answer, list) else answer


def _writes_of_ended(worker: PodWorker, container: Container) -> list[tuple[int, str, str | None]]:
    """Return what containers that have exited wrote into the volumes of a script; they will not run again."""
    process = container.process
    if process.shared is None:
        return []
    writes = worker.sharing.writes_of_ended(container, worker.clock.now)
    while len(writes) > MAX_WRITES and len(fewer := thinned(writes)) < len(writes):
        writes = fewer
    return [(max(0, at - process.started), path, whole(text)) for at, path, text in writes]


# -- resuming ---------------------------------------------------------------------------------------------------------


def ended_process(log: Lines) -> Process:
    """Return a process that has exited. Only its log is left; what it wrote is in the volumes."""
    process = Process(Program(ready_after=0, ports=()), 0, 0)
    process.said = log
    return process


@contextlib.contextmanager
def volumes_at_start(worker: PodWorker, container: Container, record: Record) -> Iterator[None]:
    """Give the Pod, within the block, the ConfigMap and Secret files that a container found when it started."""
    sandbox, from_api = worker.sandbox, _roots(worker, container, from_api=True)
    present = sandbox.volumes
    sandbox.volumes = dict(present)
    for mount in container.spec.volumeMounts or () if "mounted" in record else ():
        root = mount.mountPath.rstrip("/")
        if root in from_api:
            files = sandbox.volumes.get(mount.name) or {}
            kept = {path: text for path, text in files.items() if mount.subPath or not isinstance(text, str)}
            inner = [other for other in from_api if other.startswith(f"{root}/")]
            for path, text in _texts_below(record["mounted"], [root]).items():
                if not _is_below(path, inner):
                    kept[((mount.subPath or "") + path[len(root) :]).lstrip("/")] = text
            sandbox.volumes[mount.name] = kept
    try:
        yield
    finally:
        sandbox.volumes = present


def rewind(container: Container, record: Record) -> None:
    """Move a new process back to its container's start time, and give it everything that has reached it since."""
    process = container.process
    process.wall = record.get("wall", process.wall - (process.started - container.started_at))
    process.started = container.started_at
    process.served = record.get("served", 0)
    process.kept.update(record.get("memory", {}))
    refreshed = record.get("refreshed", {})
    process.mounts = tuple(
        each._replace(written=tuple(refreshed.get(each.path, each.written))) for each in process.mounts
    )
    story = record.get("story") or {"outside": record.get("written", ())}
    process.outside = [(at, path, text) for at, path, text in story["outside"]]
    if process.script is None or "story" not in record:
        return
    roots = [root.rstrip("/") for root in story["volumes"]]
    # Release 0.2.0 did not save a mount point that is a file, so only paths inside a directory are taken out.
    inside = _texts_below(process.files, roots).keys() - {*roots}
    process.files = {path: text for path, text in process.files.items() if path not in inside} | story["files"]
    process.answers, process.term_at = [_typed(each) for each in story["answers"]], story["terminated"]
    if story["arrivals"] is not None:
        process.arrivals = [Arrival(*each) for each in story["arrivals"]]


def _typed(answer: Any) -> Any:
    """Convert a stored answer back to its type, which is recognized by its shape in JSON."""
    if not answer or not isinstance(answer, (list, dict)):
        return answer
    if isinstance(answer, dict) and _UNANSWERED in answer:
        return Unanswered(answer[_UNANSWERED])
    if isinstance(answer, dict):
        with contextlib.suppress(msgspec.ValidationError):
            tasks = msgspec.convert(answer, dict[int, ProcessDetails], str_keys=True).items()
            return {pid: one._replace(identity=msgspec.convert(one.identity, Identity | None)) for pid, one in tasks}
        return answer
    for kind in (Answer, Lookup, list[Listener]) if len(answer) > LONGEST_TUPLE else (list[Listener],):
        with contextlib.suppress(msgspec.ValidationError):
            return msgspec.convert(answer, kind)
    return [_typed(each) for each in answer]


def catch_up(worker: PodWorker, container: Container, record: Record) -> None:
    """Make the files and the log of a rewound process match its record. All Pods must have been rebuilt before."""
    process, now = container.process, worker.clock.now
    if container.state != RUNNING:
        return
    log = [(at, line) for at, line in record["log"]]
    if process.script is not None:
        story = record.get("story")
        # Starting again is much faster for a load generator, and makes no difference.
        if story is None or story.get("load", len(log) > LONG and only_asks(process.script)):
            _start_again(worker, container, record, log)
            return
        _replay(process, now)
    wrong = _wrong_files(process, record["files"], now) if process.script is not None else {}
    is_same = _restore_log(worker, container, log, record.get("tailed"))
    if process.script is not None and (wrong or not is_same) and _is_over(process, now):
        pod = worker.pod.metadata
        LOG.warning("container %s of Pod %s/%s: %s", container.name, pod.namespace, pod.name, RESTARTED[8:])
        _start_again(worker, container, record, [*log, (now, RESTARTED)])
    elif process.script is not None and (wrong := wrong | _written_by_other_pods(worker, container, record["files"])):
        process.outside.extend((now - process.started + 1, path, text) for path, text in wrong.items())
        process.forget(now)


def _replay(process: Process, now: int) -> None:
    """Run a script up to now. A loop that has run for long needs several runs, each from the last one's checkpoint."""
    reached = -1
    while (story := process.story(now)).spent and not process.is_lost(story, now):
        if story.again_at is None or not reached < story.again_at <= now - process.started:
            break
        reached = story.again_at
        process.forget(now)


def _wrong_files(process: Process, saved: Changes, now: int) -> Changes:
    """Return the saved content of every file that the second run has got wrong.

    A file may be ahead of its record: a killed server leaves records that are a few seconds older than its clock.
    """
    start, ours = process.image_files(), own_files(process, now)
    wanted = {path: saved.get(path, start.get(path)) for path in {**ours, **saved}}
    wrong = {path: text for path, text in wanted.items() if not _is_alike(path, ours.get(path, start.get(path)), text)}
    # Earlier releases saved no attributes for some files.
    wrong = {path: text for path, text in wrong.items() if path in saved or not path.endswith(MARK)}
    if wrong:
        wrong = {path: text for path, text in wrong.items() if text != start.get(path)}
        for _, path, text in process.effects("file", now):
            if path in wrong and text == wrong[path]:
                del wrong[path]
    return wrong


def _written_by_other_pods(worker: PodWorker, container: Container, saved: Changes) -> Changes:
    """Return the files of shared volumes that other Pods had written and that had not reached this container yet.

    Without them the container would take its older view of the volume for a change of its own, and write it back.
    """
    mounts = [each for each in container.spec.volumeMounts or () if each.name in worker.sandbox.mounts.places]
    roots = [each.mountPath.rstrip("/") for each in mounts]
    others = [root for root in _roots(worker, container, True) + _roots(worker, container, False) if root not in roots]
    inner = [other for other in others if _is_below(other, roots)]
    disk = mounted(container.spec, worker.sandbox.volumes)
    seen = {**container.process.image_files(), **saved}
    paths = [
        *_texts_below(disk, roots),
        *(path for path in _texts_below(seen, roots) if path.rstrip(f"/{MARK}") not in roots),
    ]
    return {path: disk.get(path) for path in paths if disk.get(path) != seen.get(path) and not _is_below(path, inner)}


def _is_alike(path: str, one: str | None, other: str | None) -> bool:
    """Compare two versions of a file; of attributes only the mode, the owners and the size count, not the times."""
    if path.endswith(MARK) and one is not None and other is not None:
        return Attributes.parse(one)[:4] == Attributes.parse(other)[:4]
    return one == other


def _restore_log(worker: PodWorker, container: Container, log: Lines, tail: list[Any] | None) -> bool:
    """Give a container its saved log. Returns whether the process itself writes no line that contradicts it."""
    process, now = container.process, worker.clock.now
    known = now if process.script is None else log[-1][0] if log else process.started - 1
    tail = tailed(worker, container, now) if tail is None else [(at, line) for at, line in tail]
    ours = Counter(line for line in process.logs(now) if line[0] <= known) if len(log) <= LONG else None
    is_same = ours is None or ours <= Counter(log)
    if ours is None or not is_same or tail:
        container.earlier = (max([known, *(at for at, _ in tail)]), sorted([*log, *tail], key=itemgetter(0)))
        return is_same
    # The lines that are left were caused by requests.
    for line in log:
        ours[line] -= 1
        if ours[line] < 0:
            process.said.append(line)
    return True


def _is_over(process: Process, now: int) -> bool:
    """Return whether a script has exited by now, or has used up its steps."""
    ending, _ = process.ending()
    return process.is_lost(process.story(now), now) or (ending is not None and ending.at <= now)


def _start_again(worker: PodWorker, container: Container, record: Record, log: Lines) -> None:
    """Start a script from its first line, with the saved files and after the saved log."""
    process, now, saved = container.process, worker.clock.now, record.get("files", {})
    files = {**process.files, **saved, **_written_by_other_pods(worker, container, saved)}
    process.files = {path: text for path, text in files.items() if text is not None}
    process.started, process.wall = now, process.clock.unix_us
    process.answers, process.outside, process.said, process.term_at = [], [], [], None
    process.arrivals = None if process.arrivals is None else []
    process.forget()
    container.earlier = (now - 1, log)
