"""An additional kube-scheduler in a Pod, which schedules the Pods whose `schedulerName` matches its profiles.

Follows `cmd/kube-scheduler/app/server.go`: it reads its configuration, syncs its caches, and runs for leader election.
"""

from __future__ import annotations

import re
from functools import partial
from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.engine.cluster.controlplane.component_log import said, stamped
from k8slab.engine.cluster.controlplane.flags import complaint, values_of
from k8slab.engine.cluster.controlplane.processes import SCHEDULER
from k8slab.engine.cluster.controlplane.unsimulated_flags import fields
from k8slab.engine.kubelet.config.flag_support import EXTRA_SCHEDULER, unsimulated
from k8slab.engine.scheduler import Scheduler
from k8slab.engine.scheduler.cache import LISTED
from k8slab.engine.scheduler.configuration import API_VERSION, KIND, ConfigurationError
from k8slab.engine.scheduler.eventhandlers import QUALIFIED
from k8slab.errors import ApiError, quote
from k8slab.kube.api import documents
from k8slab.kube.api.booleans import FALSE
from k8slab.kube.client import Client
from k8slab.programs.runtime.program import Program

with lazy_imports(globals()):
    from k8slab.engine.kubelet.processes.api_clients import WithToken, account_of, token_of

if TYPE_CHECKING:
    from k8slab.engine.kubelet.pod.container import Container
    from k8slab.engine.kubelet.pod.worker import PodWorker
    from k8slab.kube.client.candidate import Candidate

PORT = "10259"
READS_AFTER = 100 * MILLISECOND
AGAIN = 30 * SECOND
"""A reflector's maximum backoff after a rejected list request, in microseconds."""
ALIKE = re.compile(r"registry\.k8s\.io/kube-scheduler:v1\.(29|3\d)\.")
"""Matches the images that accept the same configuration and flags as the lab's own scheduler."""


def is_further(worker: PodWorker, argv: list[str]) -> bool:
    """Return whether a kube-scheduler is separate from the control plane's, and does not conflict with its port."""
    if not worker.static:
        return True
    beside = worker.kubelet.node.role == "control-plane" and worker.pod.spec.hostNetwork
    has_own_port = not beside or values_of(argv[1:]).get("secure-port", PORT) != PORT
    return has_own_port and worker.pod.metadata.name != f"{SCHEDULER}-{worker.kubelet.node.name}"


class FurtherScheduler:
    """The scheduler process in one container, for the duration of one run."""

    def __init__(self, cluster: Any, worker: PodWorker, container: Container, argv: list[str]) -> None:
        self._cluster, self._worker, self._container, self._argv = cluster, worker, container, argv
        self._flags = values_of(argv[1:])
        self._scheduler: Scheduler | None = None
        self._timer: Any = None

    def program(self, own: Program) -> Program:
        """Return the container's program, which logs its start and serves probes on the configured port."""
        port = self._flags.get("secure-port", PORT)
        begun = f'I server.go:175] "Starting Kubernetes Scheduler" version="{self._image.rpartition(":")[2]}"'
        logs = own.logs if own.stand_in else stamped(((0, begun),), self._cluster.clock.unix_us)
        return own.but(logs=logs, ports=(int(port),) if port.isdigit() and not own.stand_in else own.ports)

    def start(self) -> None:
        """Start the scheduler shortly after its container starts."""
        self._timer = self._cluster.clock.call_after(READS_AFTER, self._set_up)

    def stop(self) -> None:
        """Stop the scheduler. It releases its Lease only on a graceful stop."""
        self._cluster.clock.cancel(self._timer)
        if self._scheduler is not None:
            (self._scheduler.stop if self._container.stopping else self._scheduler.crash)()

    def leads(self, candidate: Candidate) -> None:
        """Log that the scheduler has acquired its Lease."""
        self._say(f"I leaderelection.go:271] successfully acquired lease {_lease(candidate)}")

    def exited(self, candidate: Candidate, words: str) -> None:
        """Exit the container after the scheduler has lost its Lease."""
        self._quit(words)

    @property
    def _image(self) -> str:
        return self._container.spec.image or ""

    def _set_up(self) -> None:
        if self._container.process is None:  # the container failed to start
            return
        files = self._container.process.files_at(self._cluster.clock.now)
        is_alike = ALIKE.match(self._image) is not None
        wrong = complaint(SCHEDULER, self._argv[1:], files.get) if is_alike else ()
        if wrong:
            self._quit(*wrong)
            return
        text = files.get(self._flags.get("config", ""))
        document = _document(text)
        make = partial(self._make, self._client(document), document)
        try:
            self._scheduler = make(text)
        except ConfigurationError as error:
            if is_alike and not document.get("extenders"):
                self._quit(f'"command failed" err={quote(str(error))}')
                return
            self._say(f"k8slab: the default plugins replace those of this configuration ({error})")
            self._scheduler = make(_names_alone(document))
        honored = [f"leaderElection.{name}" for name in ("leaderElect", "resourceName", "resourceNamespace")]
        settings = {name: value for name, value in fields(KIND, text or "").items() if name not in honored}
        self._say(*unsimulated(EXTRA_SCHEDULER, self._flags, {}), *unsimulated(KIND, settings, {}))
        self._synchronize(self._scheduler)

    def _client(self, document: dict[str, Any]) -> Client:
        """Return the API client: the scheduler's user if it has a kubeconfig, otherwise the Pod's ServiceAccount."""
        host = self._worker.kubelet.node.name
        has_own = self._flags.get("kubeconfig") or documents.map_at(document, "clientConnection").get("kubeconfig")
        user = None if has_own else account_of(self._worker.pod)
        client: Client = self._cluster.component_client(SCHEDULER, host=host, user=user)
        if user is not None:
            client.handle = WithToken(client.handle, user, token_of(self._worker)).handle
        return client

    def _make(self, client: Client, document: dict[str, Any], source: Any) -> Scheduler:
        """Build the scheduler from its flags and configuration. Raise ConfigurationError if they are invalid."""
        cluster, flags, election = self._cluster, self._flags, documents.map_at(document, "leaderElection")
        elects = flags["leader-elect"] not in FALSE if "leader-elect" in flags else election.get("leaderElect", True)
        lease = (
            flags.get("leader-elect-resource-namespace") or str(election.get("resourceNamespace") or "kube-system"),
            flags.get("leader-elect-resource-name") or str(election.get("resourceName") or SCHEDULER),
        )
        host = self._worker.pod.metadata.name if elects else ""
        scheduler = Scheduler(client, cluster.clock, cluster.streams, cluster.trace, source, host=host, lease=lease)
        scheduler.supervisor = self
        if cluster.scheduler is not None:
            scheduler.decisions = cluster.scheduler.decisions  # the lab keeps one record of all schedulers' decisions
        return scheduler

    def _synchronize(self, scheduler: Scheduler) -> None:
        """Start the scheduler once it may list every resource that its plugins need; until then, log and retry."""
        refusals = [_refusal(scheduler.client, resource) for resource in ("nodes", "pods", *LISTED)]
        if any(refusals):
            self._say(*filter(None, refusals))
            self._timer = self._cluster.clock.call_after(AGAIN, self._synchronize, scheduler)
            return
        if scheduler.elector is not None:
            self._say(f"I leaderelection.go:257] attempting to acquire leader lease {_lease(scheduler)}...")
        scheduler.start()

    def _say(self, *lines: str) -> None:
        said(self._container.process, self._cluster.clock, lines)

    def _quit(self, *lines: str) -> None:
        self._say(*lines)
        self._worker.quit(self._container, 1)


def _lease(candidate: Candidate) -> str:
    elector = candidate.elector
    return "" if elector is None else f"{elector.namespace}/{elector.name}"


def _document(text: str | None) -> dict[str, Any]:
    """Parse a configuration file. Return an empty dict if it is invalid; the scheduler reports that error itself."""
    try:
        return documents.map_at(documents.load(text or ""))
    except documents.DocumentError:
        return {}


def _names_alone(document: dict[str, Any]) -> dict[str, Any]:
    """Return a default configuration that keeps only the profiles' scheduler names."""
    profiles = document.get("profiles")
    given = profiles if isinstance(profiles, list) else []
    names = dict.fromkeys(str(documents.map_at(each).get("schedulerName") or "default-scheduler") for each in given)
    return {"apiVersion": API_VERSION, "kind": KIND, "profiles": [{"schedulerName": name} for name in names]}


def _refusal(client: Client, resource: str) -> str:
    """Return the reflector's log line if listing a resource fails, otherwise an empty string."""
    qualified = QUALIFIED.get(resource, resource)
    try:
        client.list(qualified, limit=1)
    except ApiError as error:
        kind = f"*v1.{client.scheme.resource(qualified).kind}"
        why = quote(f"failed to list {kind}: {error.message}")
        return f'E reflector.go:205] "Failed to watch" err={why} logger="UnhandledError" type="{kind}"'
    return ""
