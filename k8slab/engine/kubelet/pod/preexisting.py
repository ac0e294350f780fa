"""Pods that are already running when a cluster starts."""

from __future__ import annotations

from contextlib import suppress
from random import Random
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import Clock
from k8slab.engine.kubelet.pod.container import Container
from k8slab.engine.kubelet.pod.environment import ConfigError, Lookup
from k8slab.engine.kubelet.pod.security_context import identity
from k8slab.engine.kubelet.pod.stages import ACTIVE
from k8slab.engine.kubelet.pod.worker import PodWorker
from k8slab.engine.kubelet.prober.probes import probes_of
from k8slab.engine.kubelet.processes.confinement import ConfinementError, confinement
from k8slab.engine.kubelet.processes.standin import user
from k8slab.engine.kubelet.volumes.setup import Files, MountError, set_up
from k8slab.kube.api import core_v1 as core
from k8slab.programs.containers.images import image_id, parse_reference
from k8slab.programs.containers.process import Process

if TYPE_CHECKING:
    from k8slab.engine.kubelet.kubelet import Kubelet


def plant(kubelet: Kubelet, pod: core.Pod) -> core.Pod:
    """Set up a Pod as already running on a node, with its images present.

    Args:
        kubelet: the node's kubelet.
        pod: the Pod, bound to its node and already defaulted and admitted.

    Returns the Pod with its status, which the caller stores and passes to `grow`.
    """
    worker = kubelet.workers[pod.metadata.uid] = PodWorker(kubelet, pod)
    worker.stage, worker.initialised = ACTIVE, True
    worker.start_time, worker.started_at = kubelet.clock.rfc3339(), kubelet.clock.now
    kubelet.room.take(pod)
    worker.sandbox.attach()
    worker.sandbox.ready = True
    for container in worker.containers:
        spec, image = container.spec, kubelet.images.present(container.spec.image)
        canonical = parse_reference(spec.image).canonical
        container.identity = identity(pod, spec, user(image, pod, spec))
        with suppress(ConfinementError):
            container.identity = container.identity._replace(confinement=confinement(pod, spec, kubelet.files))
        container.begin(None, kubelet.container_id(), canonical, image_id(canonical), kubelet.clock.now)
        container.image, container.started, container.ready = image, True, True
    return pod.replace(status=worker.reporter.status(pod))


def grow(kubelet: Kubelet, pod: core.Pod, tokens: Random, at_once: bool = False) -> None:
    """Hand a stored preexisting Pod to its worker, which then manages it like any other.

    Args:
        kubelet: the node's kubelet.
        pod: the stored Pod.
        tokens: the random stream for token IDs, which a mere read must not advance.
        at_once: create the processes now so that they follow their volumes' files; otherwise create them on first use.
    """
    worker = kubelet.workers[pod.metadata.uid]
    worker.pod = pod
    worker.remember(pod)
    worker.reporter.sent = pod.status
    for container in worker.containers:
        resting = Resting(worker, container, tokens)
        container.process = resting  # type: ignore[assignment]
        spec = container.spec
        if spec.readinessProbe or spec.livenessProbe or spec.startupProbe:
            container.probes = probes_of(worker, container, kubelet.clock.now)
            for probe in container.probes:
                probe.begin()
        memory = kubelet.images.present(spec.image).program.memory
        kubelet.eviction.began(worker, container, memory)
        kubelet.world.began(container, worker.pod)
        if at_once:
            resting.awake()


class Resting:
    """A lazy proxy for a preexisting container's process, which is created on first use with its original start time.

    A cluster of thousands of nodes has as many kube-proxy Pods, and most are never inspected.
    """

    __slots__ = ("_container", "_found", "_tokens", "_worker")

    _found: Process | None

    def __init__(self, worker: PodWorker, container: Container, tokens: Random) -> None:
        for name, value in (("_worker", worker), ("_container", container), ("_tokens", tokens), ("_found", None)):
            object.__setattr__(self, name, value)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):  # copy and pickle probe for these attributes
            raise AttributeError(name)
        return getattr(self.awake(), name)

    def __setattr__(self, name: str, value: Any) -> None:
        if name in Resting.__slots__:
            object.__setattr__(self, name, value)
        else:
            setattr(self.awake(), name, value)

    def may_fill(self, limited: bool) -> bool:
        """Return False, because system components do not write enough to fill a disk."""
        return False

    def sample_usage(self, at: int) -> tuple[int, int, int, bool]:
        """Return what `Process.sample_usage` does, without creating the process."""
        if self._found is not None:
            return self._found.sample_usage(at)
        program = self._worker.kubelet.images.present(self._container.spec.image).program
        return program.cpu, program.memory, program.cpu_per_request, True

    @property
    def clock(self) -> Clock:
        """The lab's clock."""
        return self._worker.clock

    def bound(self, now: int) -> tuple[int, ...]:
        """Return the ports that the application listens on, for conflict checks on the same node."""
        return self._worker.kubelet.images.present(self._container.spec.image).program.ports or ()

    def awake(self) -> Process:
        """Return the real process, creating it if needed."""
        if self._found is None:
            worker, container, drawn = self._worker, self._container, self._tokens.getstate()
            kubelet, sandbox = worker.kubelet, worker.sandbox
            if not sandbox.volumes:
                sandbox.volumes = _volumes(kubelet, worker.pod, sandbox.facts())
                sandbox.mounts.set_up(sandbox.volumes)
                kubelet.refresher.mounted(worker)
            image = kubelet.images.present(container.spec.image)
            made = kubelet.launcher.process(
                worker, container, image, kubelet.launcher.environment(worker, container.spec)
            )
            made.wall -= made.started - container.started_at
            made.started = container.started_at
            self._tokens.setstate(drawn)
            self._found = made
            if container.process is self:
                container.process = made
        return self._found


def _volumes(kubelet: Kubelet, pod: core.Pod, facts: dict[str, str]) -> dict[str, Files]:
    """Return the files of a Pod's volumes, or none if a source has since been deleted."""
    try:
        return set_up(pod, Lookup(kubelet.admin, pod.metadata.namespace), facts)
    except (MountError, ConfigError):
        return {}
