"""The launcher: builds the environment, program and process of a container."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any, Protocol

from k8slab.base.lazy import lazy_imports
from k8slab.engine.kubelet.interfaces import Host, Worker
from k8slab.engine.kubelet.pod.container import EPHEMERAL, Container
from k8slab.engine.kubelet.pod.environment import Lookup, environment, expandable, from_manifest
from k8slab.engine.kubelet.pod.service_variables import from_services
from k8slab.engine.kubelet.processes.cri import command_line, likely_start, make_process
from k8slab.engine.kubelet.processes.ports import taken_ports
from k8slab.engine.kubelet.processes.standin import (
    WITHOUT_PAGE,
    chosen,
    fitted,
    imported,
    listening,
    page_summary,
    set_up,
)
from k8slab.engine.kubelet.volumes.setup import mounted, with_subpaths
from k8slab.errors import ApiError
from k8slab.kube.api import core_v1 as core
from k8slab.programs.containers.assumptions import is_configured, is_described
from k8slab.programs.containers.images import Image
from k8slab.programs.containers.images.declaration import READS_ALL, UserSettings
from k8slab.programs.containers.images.reference import parse_reference
from k8slab.programs.containers.images.settings import has_settings
from k8slab.programs.containers.images.variables import variables
from k8slab.programs.containers.process import Process
from k8slab.programs.runtime.registry import server_spec

with lazy_imports(globals()):
    from k8slab.engine.kubelet.pod.slow_hooks import Hook
    from k8slab.engine.kubelet.processes.api_clients import worked
    from k8slab.engine.kubelet.processes.known_failures import acquire_lock, apply_facts, release_lock
    from k8slab.engine.kubelet.processes.placeholder_configuration import configuration
    from k8slab.engine.kubelet.processes.pod_queries import ask_for_user
    from k8slab.engine.kubelet.processes.sampling import Sampler
    from k8slab.engine.kubelet.volumes.subpaths import without_links
    from k8slab.programs.containers.placeholder_page import PlaceholderPage


class Launching(Host, Protocol):
    """The kubelet as the launcher sees it: the services needed to start containers, and those to notify."""

    addon_began: Callable[[Any], None]
    cni: Any
    control_plane: Any
    senders: Any
    stood_in: Callable[[core.Pod], None]
    world: Any

    def memory_limit(self, container: Container) -> int | None:
        """Return a container's memory limit in bytes, or None if it has none."""


class Launched(Worker, Protocol):
    """A Pod worker as its processes see it: it provides their /etc files and shares their writes."""

    sharing: Any

    def etc(self) -> dict[str, str]:
        """Return the files that the kubelet puts into each container's /etc."""

    def wrote(self, process: Process, path: str, text: str | None) -> None:
        """Record that a probe or hook wrote a container's file, or removed it (None)."""


class Launcher:
    """Factory for the processes of a node's containers."""

    def __init__(self, kubelet: Launching) -> None:
        self.kubelet = kubelet

    def began(self, worker: Worker, container: Container) -> None:
        """Register a started container with the eviction manager and the network."""
        limit = self.kubelet.memory_limit(container)
        self.kubelet.eviction.began(worker, container, container.process.memory_bound(limit))
        if container.process.sends():
            self.kubelet.senders[container.id] = (worker, container)
        self.kubelet.world.began(container, worker.pod)
        questions = container.process.questions()
        container.process.followed = bool(questions) and self.kubelet.cni.follow(container.id, questions)
        if questions and not container.process.followed:
            Sampler(worker, container)

    def lock(self, container: Container) -> None:
        """Lock the data directory of a server that has started. It waits or fails if another server has the lock."""
        if _has_lock(container):
            acquire_lock(container, self.kubelet.clock.now)

    def hook(self, worker: Worker, container: Container, command: list[str], then: Any) -> None:
        """Start a long-running hook; `then` is called with its result."""
        Hook(worker, container, command, then)

    def ended(self, container: Container) -> None:
        """Unregister a container that has exited."""
        if _has_lock(container):
            release_lock(container, self.kubelet.clock.now)
        if self.kubelet.control_plane is not None:
            self.kubelet.control_plane.ended(self.kubelet, container)
        if container.client is not None:
            container.client.stop()
            container.client = None
        self.kubelet.eviction.ended(container.id)
        self.kubelet.disk.fillers.pop(container.id, None)
        self.kubelet.senders.pop(container.id, None)
        self.kubelet.cni.leave(container.id)
        self.kubelet.world.ended(container)

    def environment(self, worker: Worker, spec: core.Container, lookup: Lookup | None = None) -> dict[str, str]:
        """Return a container's environment variables. Raise ConfigError if a source is missing."""
        pod, sandbox = worker.pod, worker.sandbox
        # An image's default command rarely reads the Service variables, so they are otherwise computed on demand.
        image = self.image_of(pod, spec)
        looks = (
            spec.command
            or spec.args
            or (image is not None and (image.program.refuses_env or _may_show_environment(image)))
        )
        services = self.service_variables(pod) if looks else {}
        own = variables(image, spec.image or "") if image is not None else {}
        lookup = lookup or Lookup(self.kubelet.caches, pod.metadata.namespace)
        return environment(pod, spec, lookup, sandbox.facts(), services, own, sandbox.volumes)

    def references(self, pod: core.Pod, spec: core.Container, image: Image, env: dict[str, str]) -> dict[str, str]:
        """Return the variables of a container's environment that `$(NAME)` can refer to."""
        lookup = Lookup(self.kubelet.caches, pod.metadata.namespace)
        return expandable(spec, env, lookup, variables(image, spec.image or ""))

    def image_of(self, pod: core.Pod, spec: core.Container, image_id: str = "") -> Image | None:
        """Return the image model that runs in a container, or None if the image is not on the node."""
        image = self.kubelet.images.started_from(spec.image or "", image_id)
        return image and chosen(image, pod, spec, self.kubelet.images.registry)

    def service_variables(self, pod: core.Pod, revision: str = "") -> dict[str, str]:
        """Return the Service variables for `kubernetes`, and for the namespace's Services if enableServiceLinks allows.

        With `revision`, use the Services as of that revision if it is still available.
        """
        namespace = pod.metadata.namespace
        then = {"resource_version": revision, "resource_version_match": "Exact"} if revision else {}
        try:
            services = [self.kubelet.caches.get("services", "kubernetes", "default")]
            if pod.spec.enableServiceLinks is not False:
                services.extend(self.kubelet.caches.list("services", namespace, **then).items)
        except ApiError:
            return self.service_variables(pod) if revision else {}
        return from_services(services)

    def _sharing(self, worker: Worker) -> list[Container]:
        """Return the containers that share a Pod's ports.

        With hostNetwork, this includes all other hostNetwork Pods.
        """
        if not worker.pod.spec.hostNetwork or worker.static:
            return worker.containers
        others = [each for each in self.kubelet.workers.values() if each.pod.spec.hostNetwork and each is not worker]
        return [*worker.containers, *(container for each in others for container in each.containers)]

    def _is_from_catalogue(self, pod: core.Pod, spec: core.Container, image: Image) -> bool:
        """Return whether a container runs an entry of the catalogue, and not an image that the user made."""
        if image.built:
            return False
        registry, reference = self.kubelet.images.registry, parse_reference(spec.image or "")
        is_replaced = reference.canonical in registry.own or imported(pod, spec, registry)
        is_entry = image.simulates is not None or reference.repository in registry.repositories
        return is_entry and not is_replaced

    def _settings(self, pod: core.Pod, spec: core.Container, image: Image, env: dict[str, str]) -> UserSettings | None:
        """Return what a manifest gives a container, or None if there can be nothing to report about it."""
        has_any = is_configured(spec) or image.assumed_version or image.only_answers
        if not has_any or image.simulates == READS_ALL or not self._is_from_catalogue(pod, spec, image):
            return None
        names = tuple(from_manifest(spec, env, Lookup(self.kubelet.caches, pod.metadata.namespace)))
        return UserSettings(image, spec, names, pod.spec.volumes or ())

    def _lacks_pages(self, pod: core.Pod, spec: core.Container, image: Image) -> bool:
        """Return whether a container's server has pages without content, which show the placeholder's card."""
        if image.simulates is not None and not image.simulates.web_interface:
            return True
        return image.only_answers and bool(image.program.status) and self._is_from_catalogue(pod, spec, image)

    def process(self, worker: Launched, container: Container, image: Image, env: dict[str, str]) -> Process:
        """Start a container's process. Raise StartError on failure."""
        kubelet, program = self.kubelet, image.program
        has_page = program.stand_in and not program.body and program.server is None
        container.spec, container.image = with_subpaths(container.spec, env), image
        if any(mount.subPath for mount in container.spec.volumeMounts or ()):
            container.spec = without_links(container.spec, worker.sandbox.volumes)
        taken = taken_ports(self._sharing(worker), container)
        is_exact = worker.static or is_described(container.spec.image or "", image, kubelet.images.registry)
        if not is_exact and not image.any_command:
            program = listening(image, worker.pod, container.spec, env, taken)
        if program.stand_in:
            program = fitted(program, worker.pod, container, worker.ip, kubelet.memory_limit(container))
            if not program.client and not any(each.client for each in worker.containers):
                kubelet.stood_in(worker.pod)
        elif has_settings(image) and not worker.static:
            program = set_up(program, container.spec, env, worker.sandbox.volumes)
        spec = container.spec
        dropped: list[str] = []
        if imported(worker.pod, spec, kubelet.images.registry):
            spec = spec.replace(command=None, args=None)  # a placeholder runs none of the real cluster's commands
        elif (spec.command or spec.args) and not is_exact:
            spec, program = likely_start(spec, image, program, mounted(spec, worker.sandbox.volumes))
            # The image's default command has replaced the user's, whose subcommand an API client still needs.
            dropped = [] if spec.command or spec.args else command_line(container.spec, image, env)
        executable = (spec.command or image.entrypoint or ("",))[0]
        is_control_plane = worker.static or executable.endswith("kube-scheduler")
        is_component = is_control_plane or executable.endswith("cluster-autoscaler")
        references = self.references(worker.pod, spec, image, env)
        words = (dropped or command_line(spec, image, references)) if program.client or is_component else []
        if program.client:
            files = mounted(spec, worker.sandbox.volumes)
            program = worked(program, kubelet.client, worker.pod, container, words, env, files, kubelet.addon_began)
        if is_component and kubelet.control_plane is not None:
            program = kubelet.control_plane.began(kubelet, worker, container, words, program)
        settings = None if is_control_plane else self._settings(worker.pod, spec, image, env)
        lacks_pages = not (is_component or has_page) and self._lacks_pages(worker.pod, spec, image)
        if program is not image.program:
            image = replace(image, program=program)
        process = make_process(
            spec,
            image,
            env,
            worker.sandbox.volumes,
            kubelet.clock,
            partial(ask_for_user, worker) if spec.stdin or container.kind == EPHEMERAL else worker.ask,
            worker.etc,
            container.identity,
            worker.sharing,
            worker.pod,
            worker.wrote,
            taken,
            references,
        )
        worker.sandbox.mounts.show_disks(container, process)
        process.settings = settings
        if settings is not None and image.state:  # Only servers with state have failures that are simulated.
            apply_facts(worker, spec, process)
        if has_page or lacks_pages:
            shown = configuration(worker, container.spec, image, process, self.environment)
            summary = program.body if has_page else page_summary(WITHOUT_PAGE, worker.pod, spec, worker.ip)
            process.page = PlaceholderPage(process.image, summary, image.about if image.built else "", shown)
        return process


def _has_lock(container: Container) -> bool:
    """Return whether a container's server holds or wants a lock, without creating a preexisting container's process."""
    return isinstance(container.process, Process) and container.process.lock is not None


def _may_show_environment(image: Image) -> bool:
    """Return whether an image's default command may reveal its environment, as scripts and some servers do."""
    return server_spec(image.program.server).shows_environment or (
        not image.binaries and bool(image.cmd) and image.cmd[0] in ("python", "python3", "node", "ruby")
    )
