"""One container of a Pod on a node: its state, its runs, and its status in the API."""

from __future__ import annotations

from functools import lru_cache
from typing import Any

from k8slab.engine.kubelet.processes.request_counts import Demand
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api.base import Quantity
from k8slab.programs.containers.images import Image
from k8slab.programs.containers.process import Ending, Process
from k8slab.programs.runtime.identity import ROOT, Identity
from k8slab.programs.runtime.numbers_text import valid_utf8

WAITING, RUNNING, EXITED = "waiting", "running", "exited"
INIT, SIDECAR, APP, EPHEMERAL = "init", "sidecar", "app", "ephemeral"
LISTS = {INIT: "initContainers", SIDECAR: "initContainers", APP: "containers", EPHEMERAL: "ephemeralContainers"}
"""The Pod spec field that lists each kind of container."""

#: The beginnings of the runtime's errors while it creates a container, and while it prepares its process.
RUNC_CREATE = (
    "failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: "
)
RUNC = f"{RUNC_CREATE}unable to start container process: error during container init: "


class StartError(Exception):
    """Raised when the runtime cannot start a container, with the runtime's message."""


class Container:
    """The state of one container, over all its restarts.

    Attributes:
        kind: INIT, SIDECAR (restartPolicy Always among the init containers), APP or EPHEMERAL.
        allocated: the resources that the node has allocated to the container.
        actual: the resources that the container is running with.
        resized: true if it is being restarted because its image or resources changed.
        image: the image model of the last attempt to start it.
        state: WAITING (never ran), RUNNING or EXITED.
        trouble: the `(reason, message)` of why it cannot start, shown in the waiting state.
        starts: the number of starts; restartCount is one less.
        ending: how the current run will end, if that is known.
        started: its startup probe succeeded (or it has none).
        ready: its readiness probe succeeds (or it has none).
        pod_resources: the Pod-level resources that are in effect.
        stopping: true while it is being killed.
        earlier: this run's log from before the lab was loaded from a file, with its end time.
        demand: the recent request load on the current run.
        queue: the `ServerQueue` of the current run, or None until `lab.traffic` reaches it.
        busy_at: the last lab time at which load made any of its runs slow, or None.
        client: the API client that is active while the container runs (`Plugin.clients`).
        sessions: the open exec and attach sessions.
    """

    __slots__ = (
        "actual",
        "allocated",
        "busy_at",
        "client",
        "demand",
        "earlier",
        "ending",
        "exit_code",
        "exit_message",
        "exit_reason",
        "finished_at",
        "history",
        "id",
        "identity",
        "image",
        "image_id",
        "image_name",
        "kind",
        "name",
        "pod_resources",
        "previous",
        "probes",
        "process",
        "queue",
        "ready",
        "resized",
        "sessions",
        "spec",
        "started",
        "started_at",
        "starts",
        "state",
        "stop_timer",
        "stopping",
        "timer",
        "trouble",
    )

    def __init__(self, spec: Any, kind: str, pod_resources: core.ResourceRequirements | None = None) -> None:
        self.spec = spec
        self.name = spec.name
        self.kind = kind
        self.allocated: core.ResourceRequirements | None = spec.resources
        self.actual: core.ResourceRequirements | None = spec.resources
        self.pod_resources = pod_resources
        self.resized = False
        self.identity = ROOT
        self.client: Any = None
        self.state = WAITING
        self.trouble: tuple[str, str] | None = None
        self.starts = 0
        self.id = ""
        self.image: Image | None = None
        self.image_name = ""
        self.image_id = ""
        self.started_at = 0
        self.finished_at = 0
        self.exit_code = 0
        self.exit_reason = ""
        self.exit_message = ""
        self.process: Process | None = None
        self.history: tuple[Process, int] | None = None
        self.earlier: tuple[int, list[tuple[int, str]]] | None = None
        self.previous: core.ContainerStateTerminated | None = None
        self.ending: Ending | None = None
        self.timer: Any = None
        self.stop_timer: Any = None
        self.started = False
        self.ready = False
        self.stopping = False
        self.probes: tuple[Any, ...] = ()
        self.sessions: list[Any] = []
        self.demand = Demand()
        self.queue: Any = None
        self.busy_at: int | None = None

    def limit(self, resource: str) -> Quantity | None:
        """Return the container's limit for a resource, or else its Pod's, or None."""
        for resources in (self.actual, self.pod_resources):
            if resources is not None and resource in (resources.limits or ()):
                return resources.limits[resource]
        return None

    def begin(self, process: Process, identity: str, image_name: str, image_id: str, now: int) -> None:
        """Record the start of a new run."""
        self.earlier = None
        self.demand, self.queue = Demand(), None
        self.process = process
        self.id = identity
        self.image_name = image_name
        self.image_id = image_id
        self.state = RUNNING
        self.actual = self.allocated
        self.resized = False
        self.trouble = None
        self.starts += 1
        self.started_at = now
        self.stopping = False
        self.started = not self.spec.startupProbe
        self.ready = False

    def log(self, until: int, complete: bool = False) -> list[tuple[int, str]]:
        """Return the current or last run's log up to a lab time, as (lab time, line); see `Execution.complete`."""
        process = self.process.complete() if complete else self.process
        lines = process.logs(until) if process is not None else []
        if self.earlier is None:
            return lines
        known, before = self.earlier
        return [*before, *(line for line in lines if line[0] > known)]

    def probe_again(self) -> None:
        """Re-evaluate the probes after a change that may affect their results."""
        for probe in self.probes:
            probe.poke()

    def finish(self, now: int, code: int, reason: str, message: str = "") -> None:
        """Record the end of the run."""
        self.state = EXITED
        self.finished_at = now
        self.exit_code = code
        self.exit_reason = reason
        self.exit_message = valid_utf8(message)
        self.ending = None
        self.ready = False
        self.started = False
        if self.process is not None:
            self.history = (self.process, now)

    def terminated(self, times: Any) -> core.ContainerStateTerminated:
        """Return the last run's terminated state for the API. `times` formats a lab time as RFC 3339."""
        return core.ContainerStateTerminated(
            containerID=f"containerd://{self.id}" if self.id else None,
            exitCode=self.exit_code,
            finishedAt=times(self.finished_at),
            message=self.exit_message or None,
            reason=self.exit_reason,
            startedAt=times(self.started_at),
        )

    def status(self, times: Any, waiting_reason: str) -> core.ContainerStatus:
        """Return the container's status. `waiting_reason` is used while it waits without an error."""
        spec, last = self.spec, self.previous
        if self.state == RUNNING:
            state = core.ContainerState(running=core.ContainerStateRunning(startedAt=times(self.started_at)))
        elif self.trouble is not None or self.state == WAITING:
            reason, message = self.trouble or (waiting_reason, "")
            waiting = core.ContainerStateWaiting(reason=reason, message=valid_utf8(message) or None)
            state = core.ContainerState(waiting=waiting)
            last = self.terminated(times) if self.state == EXITED else last
        else:
            state = core.ContainerState(terminated=self.terminated(times))
        ran = self.starts > 0
        resources = self.actual if self.state == RUNNING else self.allocated
        requests = self.allocated.requests if self.allocated else None
        return core.ContainerStatus(
            allocatedResources=requests or None if ran else None,
            containerID=f"containerd://{self.id}" if ran else None,
            image=self.image_name if ran else spec.image,
            imageID=self.image_id if ran else "",
            lastState=core.ContainerState(terminated=last) if last else core.ContainerState(),
            name=self.name,
            ready=self.ready_for_api,
            resources=(resources or core.ResourceRequirements()) if ran else None,
            restartCount=max(0, self.starts - 1),
            started=None if self.kind == EPHEMERAL else self.state == RUNNING and self.started,
            state=state,
            user=_user(self.identity) if self.state == RUNNING else None,
            volumeMounts=mounts_status(spec),
        )

    @property
    def ready_for_api(self) -> bool:
        """The status's `ready` field. An init container is ready once it has succeeded."""
        if self.kind == EPHEMERAL:
            return False
        if self.kind == INIT:
            return self.state == EXITED and self.exit_code == 0 and self.trouble is None
        return self.state == RUNNING and self.ready and self.started


@lru_cache(maxsize=256)
def _user(identity: Identity) -> core.ContainerUser:
    groups = identity.groups
    return core.ContainerUser(
        linux=core.LinuxContainerUser(gid=identity.gid, supplementalGroups=groups, uid=identity.uid)
    )


def mounts_status(spec: core.Container) -> tuple[core.VolumeMountStatus, ...] | None:
    """Return a container's volume mounts as its status lists them."""
    if not spec.volumeMounts:
        return None
    return tuple(
        core.VolumeMountStatus(
            mountPath=mount.mountPath,
            name=mount.name,
            readOnly=mount.readOnly or None,
            recursiveReadOnly="Disabled" if mount.readOnly else None,
        )
        for mount in spec.volumeMounts
    )
