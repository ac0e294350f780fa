"""The application under test: its workloads, traffic and data, on the fork from which all runs start."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable
from typing import Any

from k8slab.containers.assumptions import Fact
from k8slab.diagnosis.behaviour import requests, stored_data
from k8slab.diagnosis.behaviour.table import Table
from k8slab.diagnosis.graph import Key, key_of
from k8slab.diagnosis.help_policy import HelpPolicy
from k8slab.diagnosis.rules.network_policies import target_port
from k8slab.diagnosis.rules.template import is_ready
from k8slab.errors import CommandError
from k8slab.i18n import _, translate_engine
from k8slab.lab.chaos import traffic, workloads
from k8slab.lab.chaos.databases import find_database
from k8slab.lab.chaos.options import Objective, Options, names_of
from k8slab.lab.chaos.traffic import Destination
from k8slab.lab.chaos.workloads import advance, observe, wait_for
from k8slab.network.names import client_files
from k8slab.network.request_trace import follow, parse
from k8slab.runtime.exchange import NO_NAME
from k8slab.sim.clock import SECOND

#: In seconds: the time that the application gets to start, and the length of the run without a disruption.
START, BASELINE = 600, 20
#: The request rate is not lowered further once it is below this.
MIN_RPS = 0.25


def started(lab: Any) -> Any:
    """Return a fork without loads, on which the workloads have had time to start."""
    fork = lab.fork()
    requests.stop_loads(fork)
    wait_for(fork, workloads.long_running(observe(fork)), START)
    # A container without a readiness probe is ready before it listens.
    running = (
        one for pod in fork.cluster.snapshot().list("pods") for _spec, one in stored_data.processes(fork.cluster, pod)
    )
    remaining = max((one.started + one.program.ready_after - fork.clock.now for one in running), default=0)
    advance(fork, min(max(remaining // SECOND, 0), START) + 60)
    return fork


class Application:
    """An application that is prepared for experiments.

    Args:
        lab: The lab, which is not changed.
        options: The arguments of `lab.chaos`.
        files: The files to write first, because a fix may have replaced the Pods that had them.

    Attributes:
        original: A fork of the user's lab on which the application has started.
        lab: A fork of that with test records, and with access for the client. The runs start from it.
        pods: The Pods of each workload that is tested.
        records: For each database, the number of its Pods that have each record that was written to it.
        followers: The databases that have only the records of another workload, which they replicate.
        files: The files that clients have written in each other workload, by path.
        changing_files: The written files that change by themselves, and so cannot be compared.
        unrouted: The Ingresses and HTTPRoutes with a route that gets no test traffic.
        requested_rps: The user's request rate. That in ``options`` is lower if an assumed CPU cost does not allow it.
        obstacle: Why no experiment can run, or "".
    """

    def __init__(self, lab: Any, options: Options, files: dict[Key, dict[str, str]] | None = None) -> None:
        self.options, self.requested_rps, self.original = options, options.rps, started(lab)
        self.table: Table = observe(self.original)
        self.graph, self.lab = self.table.view.graph, self.original.fork()
        self.policies = [one for one in self.graph.all("NetworkPolicy") if "Ingress" in (one.spec.policyTypes or ())]
        self.records: dict[Key, Counter[str]] = {}
        self.followers: set[Key] = set()
        self.files: dict[Key, dict[str, str]] = {}
        self.unrouted: list[Key] = []
        self.changing_files: list[str] = []
        self.candidates = self._candidates()
        found = (
            (key, find_database(self.lab.cluster, pod))
            for key in self.candidates
            for pod in self.table.workloads[key][:1]
        )
        self.databases = {key: one for key, one in found if one}
        self._calls = {key: workloads.configured_backends(self.table, key) for key in self.candidates}
        if not self.table.view.is_api_down:
            traffic.admit_client(self.lab, self.policies)
            advance(self.lab, 2)
        self.destinations, keys = self._discover()
        self.pods = {key: self.table.workloads[key] for key in keys}
        for key in self.pods:
            self._write_files(key, (files or {}).get(key, {}))
        self.obstacle = self._broken() or self._unreachable() or self._baseline()
        if not self.obstacle:
            self._write_records()

    def name(self, key: Key) -> str:
        """Return a workload's name in the report, with its namespace if another workload has the same name."""
        return names_of(key)[sum(str(one) == str(key) for one in self.table.workloads) > 1]

    def objective(self, experiment: str, key: Key) -> Objective:
        """Return the objective for the disruption of a workload."""
        return self.options.objective(experiment, key, key in self.databases)

    def claims(self, key: Key) -> list[str]:
        """Return the name of each writable PersistentVolumeClaim of each Pod of a workload."""
        sources = (one.persistentVolumeClaim for pod in self.pods[key] for one in pod.spec.volumes or ())
        return [one.claimName for one in sources if one and not one.readOnly]

    def has_data_volume(self, key: Key) -> bool:
        """Return whether a workload has an `emptyDir` whose name or path suggests that it holds data."""
        spec = self.pods[key][0].spec
        names = {one.name for one in spec.volumes or () if one.emptyDir is not None}
        mounts = (mount for one in spec.containers for mount in one.volumeMounts or () if mount.name in names)
        return any(re.search(r"data|storage|upload|/var/lib/", f"{one.name} {one.mountPath}") for one in mounts)

    def is_placeholder(self, key: Key) -> bool:
        """Return whether the lab does not simulate the program in a workload's main container."""
        pod = self.pods[key][0]
        return self.table.view.is_placeholder(pod, pod.spec.containers[self.server(key)[0]].name)

    def served_by(self, key: Key) -> list[Destination]:
        """Return the destinations that a workload answers itself."""
        return [one for one in self.destinations if key in one.servers]

    def server(self, key: Key) -> tuple[int, int]:
        """Return the index of the container that answers a workload's requests, and its port or 0."""
        pod = self.pods[key][0]
        names = [one.name for one in pod.spec.containers]
        for destination in self.served_by(key):
            ports = self.graph.objects[destination.service].spec.ports if destination.service else ()
            for port in sorted(ports or (), key=lambda one: one.port != destination.port):
                if (container := traffic.listener(self.table, pod, port)) and container.name in names:
                    return names.index(container.name), target_port(port, pod) or 0
        return 0, 0

    def _candidates(self) -> list[Key]:
        """Return the workloads that can belong to the application. An add-on does if there is nothing else."""
        namespace, shared = self.options.namespace, workloads.infrastructure(self.table)
        if namespace and self.graph.is_missing(Key("Namespace", "", namespace)):
            raise CommandError(_("The namespace {name} does not exist.").format(name=namespace))
        keys = workloads.long_running(self.table)
        own = [key for key in keys if key not in shared or key.namespace == namespace]
        return own or [key for key in keys if key.namespace != "kube-system"]

    def _discover(self) -> tuple[list[Destination], list[Key]]:
        """Return the destinations and the workloads to test."""
        finder, options, graph = traffic.Finder(self.lab, self.table), self.options, self.graph
        behind = [one for one in graph.all("Service") if workloads.owners(graph, graph.pods(one)) & {*self.candidates}]
        services = list(finder.services(behind))
        entries = [finder.target(one, options.namespace or self.lab.namespace) for one in options.targets]
        for obj in (
            one
            for kind in ("Ingress", "HTTPRoute")
            if not options.targets
            for one in graph.all(kind, options.namespace)
        ):
            entries += (routes := list(finder.routes(obj)))
            self.unrouted += [] if routes and len(routes) == len(requests.routes(obj)) else [key_of(obj)]
        for one in (*services, *entries):
            self._calls |= {key: self._calls[key] | one.needs for key in one.servers if key in self._calls}
        keys = self._scope(entries)
        named = {(one.service, one.port) for one in entries}
        services = [one for one in services if one.servers & {*keys} and (one.service, one.port) not in named]
        found = [one._replace(needs=self._with_backends(one.needs)) for one in (*entries, *services)]
        if options.targets:
            return [one._replace(is_entry=index < len(entries)) for index, one in enumerate(found)], keys
        backends = {*self.databases, *(key for one in found for key in one.needs - one.servers)}
        found = [one._replace(is_entry=one.is_entry or not one.servers & backends) for one in found]
        return found if any(one.is_entry for one in found) else [one._replace(is_entry=True) for one in found], keys

    def _scope(self, entries: list[Destination]) -> list[Key]:
        if self.options.targets:
            keys = self._with_backends(key for one in entries for key in one.needs)
            # A database's address can be built into an image, so it is tested unless only other workloads name it.
            foreign = self._with_backends(
                key for key in self.candidates if key not in keys and key not in self.databases
            )
            spaces = {key.namespace for key in keys}
            keys |= {key for key in self.databases if key.namespace in spaces and key not in foreign}
        else:
            chosen = (key for key in self.candidates if self.options.namespace in (None, key.namespace))
            keys = self._with_backends(key for key in chosen if not self._is_client_pod(key))
        return [key for key in self.candidates if key in keys]

    def _is_client_pod(self, key: Key) -> bool:
        return (
            key.kind == "Pod" and key not in self.databases and not self.table.view.services_of(self.graph.objects[key])
        )

    def _with_backends(self, keys: Iterable[Key]) -> frozenset[Key]:
        found = frozenset(keys)
        more = found.union(*(self._calls.get(key, ()) for key in found))
        return found if more == found else self._with_backends(more)

    def _broken(self) -> str:
        """Say what does not work now. The verdict is the same under each help policy, so it names no cause."""
        if self.lab.cluster.cni.names.imported:
            return _(
                "No experiment was run, because an imported cluster runs only placeholders. Test its manifests instead."
            )
        if self.table.view.is_api_down:
            return _("The API server does not answer, so no experiment was run.")
        keys = [key for key in self.pods if not self.pods[key] or not workloads.is_recovered(self.graph, key)]
        own = {*self.pods, *(one.service for one in self.destinations)}
        if not self.options.targets:
            kinds = ("Service", "Ingress", "HTTPRoute")
            own |= {key_of(one) for kind in kinds for one in self.graph.all(kind, self.options.namespace)}
        findings = getattr(HelpPolicy().find(self.original), "findings", ())
        keys = keys or [key for one in findings for key in one.affected if key in own]
        if not keys:
            return ""
        text = _("`{name}` does not work even without a disruption, so no experiment was run.")
        causes = [one for one in findings if keys[0] in one.affected]
        if causes and all(one.assumption for one in causes):
            text = _("`{name}` does not work with the lab's assumptions about an image, so no experiment was run.")
        return text.format(name=self.name(keys[0]))

    def _unreachable(self) -> str:
        entries = [one for one in self.destinations if one.is_entry]
        if not entries:
            return _("No experiment was run, because there is no entry point. Create a Service for the application.")
        for one in entries:
            if one.status == NO_NAME or not one.needs & self.pods.keys():
                text = _("No experiment was run, because requests to `{name}` reach no Pod of the application.")
                return text.format(name=one.name)
        closed = [one for one in entries if self.policies and one.status > 0 and not self._has_clients(one)]
        if closed and (self.options.targets or closed == entries):
            return _("No experiment was run, because no client can reach `{name}`.").format(name=closed[0].name)
        return ""

    def _has_clients(self, entry: Destination) -> bool:
        """Return whether a node or another workload can reach an entry point under the user's NetworkPolicies."""
        cluster, place = self.original.cluster, parse(entry.url)
        network, node = cluster.cni, traffic.client_node(self.lab)
        source, files = network.stacks[node].source(None), client_files(entry.namespace)
        found = network.names.look_up(source, files, entry.address or place.hostname, 1).addresses
        pods = (pod for key, each in self.table.workloads.items() if key not in entry.servers for pod in each[:1])
        senders = [
            (pod.spec.nodeName, requests.worker_of(cluster, pod))
            for pod in pods
            if is_ready(pod) and not pod.spec.hostNetwork
        ]
        return any(follow(network, *one, f"tcp://{found[0]}:{entry.port}").arrived for one in [(node, None), *senders])

    def _baseline(self) -> str:
        """Send the traffic without a disruption, and note the files that stay the same meanwhile."""
        fork = self.lab.fork()
        loads = [one.start(fork, self.options.rps) for one in self.destinations]
        advance(fork, BASELINE)
        for one, load in zip(self.destinations, loads, strict=True):
            if losses := load.result().losses:
                if self.options.rps > MIN_RPS and (capacity := self._assumed_capacity(fork)):
                    # One replica must be able to take the whole load, because the experiments stop the others.
                    self.options = self.options._replace(rps=min(self.options.rps, capacity) / 2)
                    return self._baseline()
                text = _(
                    "`{name}` loses requests at {rps} per second even without a disruption ({reason}), "
                    "so no experiment was run."
                )
                return text.format(name=one.name, rps=f"{self.options.rps:g}", reason=translate_engine(losses[0].why))
        self._note_files(fork)
        return ""

    def _assumed_capacity(self, fork: Any) -> float:
        """Return the lowest capacity of the overloaded containers, or 0 unless the CPU cost of each is assumed."""
        view = observe(fork).view
        busy = [view.knowledge(pod, one.container) for pod in view.graph.all("Pod") for one in view.overloads(pod)]
        return min((one.capacity if one and one.assumes(Fact.CPU) else 0 for one in busy), default=0)

    def _note_files(self, fork: Any) -> None:
        for key, pods in self.pods.items():
            written = (
                stored_data.unsaved(self.lab.cluster, pod, with_volumes=True)
                for pod in pods
                if key not in self.databases
            )
            # A file that a hook or a probe writes is no data, because each new Pod writes its own.
            hooks = str(
                [
                    (one.lifecycle, one.startupProbe, one.readinessProbe, one.livenessProbe)
                    for one in pods[0].spec.containers
                ]
            )
            files = {path: text for each in written for path, text in each.items() if path not in hooks}
            changing = stored_data.missing(files, fork.cluster, pods) if files else []
            self.files[key] = {path: text for path, text in files.items() if path not in changing}
            self.changing_files += changing

    def _write_files(self, key: Key, files: dict[str, str]) -> None:
        for pod in self.pods[key][:1]:
            where = ["-n", key.namespace, pod.metadata.name, "-c", pod.spec.containers[self.server(key)[0]].name]
            for path, text in files.items():
                self.lab.kubectl(["exec", "-i", *where, "--", "tee", path], text, echo=False)

    def _write_records(self) -> None:
        tested = [key for key in self.pods if key in self.databases]
        members = enumerate((key, pod) for key in tested for pod in self.pods[key])
        written = {self.databases[key].write(self.lab, pod, number): key for number, (key, pod) in members}
        advance(self.lab, 5)
        for key in tested:
            found = self.databases[key].read(self.lab, self.pods[key])
            self.records[key] = Counter(
                {record: count for record, count in found.items() if written.get(record) == key}
            )
            if found and not self.records[key]:
                self.followers.add(key)
