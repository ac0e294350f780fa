"""The application under test: its workloads, traffic and data, on the fork from which all runs start."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Collection, Iterable
from copy import copy
from functools import cached_property

from k8slab.base.i18n import _, translate_engine
from k8slab.base.sim.deep_copy import copier
from k8slab.engine.network.hops import REACHED
from k8slab.engine.network.names import client_files
from k8slab.engine.network.request_trace import parse
from k8slab.errors import CommandError
from k8slab.explain.analysis import volumes, workloads
from k8slab.explain.analysis.behaviour import requests, stored_data
from k8slab.explain.analysis.behaviour.table import Table
from k8slab.explain.analysis.databases import find_database
from k8slab.explain.analysis.findings import Diagnosis
from k8slab.explain.analysis.graph import Key, key_of
from k8slab.explain.analysis.observer import Observer
from k8slab.explain.analysis.template import is_ready, target_port
from k8slab.explain.chaos import traffic
from k8slab.explain.chaos.forks import Lab, advance, settled
from k8slab.explain.chaos.options import Objective, Options, names_of
from k8slab.explain.chaos.traffic import Destination
from k8slab.programs.containers.assumptions import Fact
from k8slab.programs.runtime.exchange import NO_NAME

#: The seconds of the run without a disruption.
BASELINE = 20
#: The request rate is not lowered further once it is below this.
MIN_RPS = 0.25
#: A function that diagnoses an object of a lab, or with None the whole lab.
Find = Callable[[Lab, Key | None], Diagnosis]


class Application:
    """An application that is prepared for experiments.

    Args:
        lab: The lab, which is not changed.
        options: The arguments of `lab.chaos`.
        find: The diagnosis, which tells whether the application works to begin with.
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

    def __init__(self, lab: Lab, options: Options, find: Find, files: dict[Key, dict[str, str]] | None = None) -> None:
        self.options, self.find, self.requested_rps, self.original = options, find, options.rps, settled(lab)
        self.table = Table(Observer(self.original))
        self.graph, self.lab = self.table.view.graph, self.original.fork()
        self.policies = [one for one in self.graph.all("NetworkPolicy") if "Ingress" in (one.spec.policyTypes or ())]
        self.records: dict[Key, Counter[str]] = {}
        self.followers: set[Key] = set()
        self.files: dict[Key, dict[str, str]] = {}
        self.unrouted: list[Key] = []
        self.changing_files: list[str] = []
        self.candidates = self._candidates()
        first = ((key, pod) for key in self.candidates for pod in self.table.workloads[key][:1])
        self.databases = {key: one for key, pod in first if (one := find_database(self.lab.cluster, pod))}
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

    @cached_property
    def fork(self) -> Callable[[], Lab]:
        """A function that returns a new fork of ``lab`` for a run."""
        return copier(self.lab)

    def without(self, names: Collection[str]) -> Application:
        """Return the same application without some destinations."""
        found = copy(self)
        found.fork = self.fork
        found.destinations = [one for one in self.destinations if one.name not in names]
        return found

    def name(self, key: Key) -> str:
        """Return a workload's name in the report, with its namespace if another workload has the same name."""
        return names_of(key)[sum(str(one) == str(key) for one in self.table.workloads) > 1]

    def objective(self, experiment: str, key: Key) -> Objective:
        """Return the objective for the disruption of a workload."""
        return self.options.objective(experiment, key, key in self.databases)

    def mounts(self, key: Key, container: str = "") -> list[volumes.Mounted]:
        """Return the volume mounts of a workload's first Pod."""
        return volumes.mounts_of(self.graph, self.pods[key][0], container)

    def has_data_volume(self, key: Key) -> bool:
        """Return whether a workload has an `emptyDir` whose name or path suggests that it holds data."""
        temporary = (one for one in self.mounts(key) if one.kind == volumes.TEMPORARY)
        return any(re.search(r"data|storage|upload|/var/lib/", f"{one.name} {one.path}") for one in temporary)

    def data_mount(self, key: Key) -> volumes.Mounted | None:
        """Return the mount with a database's files. If their path is unknown, that is any that outlives the Pod."""
        mounts = self.mounts(key, (database := self.databases[key]).container)
        path, directory = database.location(self.lab.cluster, self.pods[key][0])
        kept = (one for one in mounts if one.keeps_data)
        return volumes.covering(mounts, path or directory) if directory else next(kept, None)

    def shadowed_mount(self, key: Key) -> volumes.Mounted | None:
        """Return the mount that keeps a database's data in the lab, but not on a real node."""
        if not self.records.get(key):
            return None
        _path, directory = (database := self.databases[key]).location(self.lab.cluster, self.pods[key][0])
        return database.shadowed(self.mounts(key, database.container), directory)

    def is_placeholder(self, key: Key) -> bool:
        """Return whether the lab does not simulate the program in a workload's main container."""
        pod = self.pods[key][0]
        return self.table.view.is_placeholder(pod, pod.spec.containers[self.server(key)[0]].name)

    def served_by(self, key: Key) -> list[Destination]:
        """Return the destinations that a workload answers itself."""
        return [one for one in self.destinations if key in one.servers]

    def server(self, key: Key, only: Destination | None = None) -> tuple[int, int]:
        """Return the index and the port, or 0, of the container that serves a workload or one of its destinations."""
        pod = self.pods[key][0]
        names = [one.name for one in pod.spec.containers]
        for destination in [only] if only else self.served_by(key):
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
        kinds = () if options.targets else ("Ingress", "HTTPRoute")
        for obj in (one for kind in kinds for one in graph.all(kind, options.namespace)):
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
            others = (key for key in self.candidates if key not in keys and key not in self.databases)
            foreign = self._with_backends(others)
            spaces = {key.namespace for key in keys}
            keys |= {key for key in self.databases if key.namespace in spaces and key not in foreign}
        else:
            chosen = (key for key in self.candidates if self.options.namespace in (None, key.namespace))
            keys = self._with_backends(key for key in chosen if not self._is_client_pod(key))
        return [key for key in self.candidates if key in keys]

    def _is_client_pod(self, key: Key) -> bool:
        is_bare = key.kind == "Pod" and key not in self.databases
        return is_bare and not self.table.view.services_of(self.graph.objects[key])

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
        findings = [one for one in self.find(self.original, None).findings if one.is_failure]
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
        clients = (pod for pod in pods if is_ready(pod) and not pod.spec.hostNetwork)
        senders = [network.stacks[pod.spec.nodeName].source(requests.worker_of(cluster, pod)) for pod in clients]
        turns = range(1, (len(network.stacks[node].behind(found[:1], entry.port)) or 1) + 1)
        paths = ([network.lead(one, found[0], entry.port, "TCP", turn) for turn in turns] for one in (source, *senders))
        return any(all(end.outcome == REACHED for end in ends) for ends in paths)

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

    def _assumed_capacity(self, fork: Lab) -> float:
        """Return the lowest capacity of the overloaded containers, or 0 unless the CPU cost of each is assumed."""
        view = Observer(fork)
        busy = [view.knowledge(pod, one.container) for pod in view.graph.all("Pod") for one in view.overloads(pod)]
        return min((one.capacity if one and one.assumes(Fact.CPU) else 0 for one in busy), default=0)

    def _note_files(self, fork: Lab) -> None:
        for key, pods in self.pods.items():
            own = () if key in self.databases else pods
            written = (stored_data.unsaved(self.lab.cluster, pod, with_volumes=True) for pod in own)
            # A file that a hook or a probe writes is no data, because each new Pod writes its own.
            specs = pods[0].spec.containers
            hooks = str([(one.lifecycle, one.startupProbe, one.readinessProbe, one.livenessProbe) for one in specs])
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
            self.records[key] = Counter({one: count for one, count in found.items() if written.get(one) == key})
            if found and not self.records[key]:
                self.followers.add(key)
