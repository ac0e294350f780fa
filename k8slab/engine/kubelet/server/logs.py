"""Container logs for `kubectl logs` (pkg/kubelet/kubelet_pods.go, kuberuntime/logs)."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import report
from k8slab.base.sim.timestamps import rfc3339_nano
from k8slab.engine.kubelet.pod.container import EXITED, RUNNING, WAITING, Container
from k8slab.engine.kubelet.prober.access_log import probe_lines
from k8slab.engine.kubelet.volumes.setup import same_file
from k8slab.errors import ApiError
from k8slab.programs.runtime.appended_files import added

if TYPE_CHECKING:
    from k8slab.engine.kubelet.interfaces import Worker


def read_log(
    worker: Worker,
    container: str,
    tail: int | None,
    previous: bool,
    timestamps: bool,
    since: int | None,
    limit_bytes: int | None,
) -> str:
    """Return a container's log as text. Raise ApiError (BadRequest) if it has none."""
    chosen = _chosen(worker, container)
    lines = _lines(worker, chosen, previous)
    now = worker.clock.now
    _report_not_simulated(chosen, previous, now)
    if not previous and _reaches_gap(chosen, lines, tail, None if since is None else now - since * SECOND, now):
        lines = followed(worker, chosen, chosen.log(now, complete=True), now)
    if since is not None:
        lines = [line for line in lines if line[0] >= now - since * SECOND]
    if tail is not None and tail >= 0:
        lines = lines[-tail:] if tail else []
    unix_at = worker.clock.unix_at
    text = "".join(f"{rfc3339_nano(unix_at(at))} {line}\n" if timestamps else f"{line}\n" for at, line in lines)
    return text if limit_bytes is None else text[:limit_bytes]


def _report_not_simulated(container: Container, previous: bool, now: int) -> None:
    """Tell the reader of a log what the container's script could not simulate. The reading itself succeeds."""
    process, until = container.history if previous and container.history else (container.process, now)
    for result in process.not_simulated_until(until) if process is not None else ():
        report(result._replace(effect="ignored"))


def _reaches_gap(
    container: Container, lines: list[tuple[int, str]], tail: int | None, since: int | None, now: int
) -> bool:
    """Return whether the requested lines include loop iterations that were skipped in a running load generator."""
    gap = container.process.last_gap(now) if container.state == RUNNING else None
    if gap is None or (since is not None and since > gap):
        return False
    return tail is None or not 0 <= tail <= sum(at > gap for at, _ in lines)


def _chosen(worker: Worker, name: str) -> Container:
    if not name:
        return next(c for c in worker.containers if c.kind == "app")
    for container in worker.containers:
        if container.name == name:
            return container
    raise ApiError(400, "BadRequest", f"container {name} is not valid for pod {worker.pod.metadata.name}")


def _lines(worker: Worker, container: Container, previous: bool) -> list[tuple[int, str]]:
    name, pod = container.name, worker.pod.metadata.name
    now = worker.clock.now
    if previous:
        if container.previous is None and not (container.state == EXITED and container.trouble):
            raise ApiError(400, "BadRequest", f'previous terminated container "{name}" in pod "{pod}" not found')
        if not container.history:
            return []
        process, until = container.history
        return sorted((*process.logs(until), *probe_lines(worker, container, process, until)), key=_time)
    if container.state == RUNNING:
        return followed(worker, container, container.log(now), now)
    if container.state == EXITED:
        until = container.finished_at
        return followed(worker, container, container.log(until), until) if container.process else []
    if container.state == WAITING:
        reason = container.trouble
        why = (
            f"{reason[0]}"
            if reason
            else "ContainerCreating"
            if not worker.pod.spec.initContainers
            else "PodInitializing"
        )
        detail = "trying and failing to pull image" if why in ("ErrImagePull", "ImagePullBackOff") else why
        if detail == "ContainerCreating" or detail == "PodInitializing" or reason:
            text = f'container "{name}" in pod "{pod}" is waiting to start: {detail}'
            raise ApiError(400, "BadRequest", text)
    return []


def followed(worker: Worker, container: Container, lines: list[tuple[int, str]], until: int) -> list[tuple[int, str]]:
    """Merge a container's log lines with those caused by probes and those that `tail -f` adds."""
    added = [*probe_lines(worker, container, container.process, until), *tailed(worker, container, until)]
    return sorted((*lines, *added), key=_time) if added else lines


def tailed(worker: Worker, container: Container, until: int) -> list[tuple[int, str]]:
    """Return the lines that `tail -f` adds to a container's log, except those that were restored with the log."""
    follows = container.process.effects("follow", until)
    lines = [line for since, path, whole in follows for line in _growth(worker, container, path, since, whole, until)]
    return lines if container.earlier is None else [line for line in lines if line[0] > container.earlier[0]]


def _growth(worker: Worker, reader: Container, path: str, since: int, whole: bool, until: int) -> list[tuple[int, str]]:
    found: list[tuple[int, str]] = []
    for writer in worker.containers:
        if writer.process is None:
            continue
        theirs = path if writer is reader else next(iter(same_file(reader.spec, path, writer.spec)), "")
        before: Any = ""
        for at, name, text in writer.process.effects("file", until):
            if name != theirs or at > until:
                continue
            new = added(before, text or "")
            before = text or ""
            if at > since or (whole and writer is not reader):
                found.extend((max(at, since), line) for line in new.splitlines())
    return found


def _time(line: tuple[int, str]) -> int:
    return line[0]
