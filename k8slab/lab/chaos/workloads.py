"""The workloads of a lab: which ones belong to the application, which they call, and whether they have recovered."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Any

from k8slab.diagnosis.behaviour.table import Table
from k8slab.diagnosis.fields import field
from k8slab.diagnosis.graph import POD_SPECS, Graph, Key, key_of
from k8slab.diagnosis.observer import Observer
from k8slab.diagnosis.rules import examine
from k8slab.diagnosis.rules.addresses import addresses
from k8slab.diagnosis.rules.configuration import mounted_files, variables
from k8slab.diagnosis.rules.template import Template, containers, has_ended, is_ready
from k8slab.lab import addons
from k8slab.sim.clock import SECOND

ZONE, HOSTNAME = "topology.kubernetes.io/zone", "kubernetes.io/hostname"
#: The seconds of lab time between two checks of a condition.
POLL = 2


def observe(lab: Any) -> Table:
    """Return the table of a lab's behaviour now."""
    return Table(Observer(lab, examine))


def workload_graph(lab: Any) -> Graph:
    """Return a graph of only the workloads and Pods, which is cheap enough for polling."""
    snapshot = lab.cluster.snapshot()
    return Graph(one for kind in POD_SPECS for one in snapshot.list(f"{kind.lower()}s"))


def pods_of(graph: Graph, key: Key) -> list[Any]:
    """Return a workload's Pods that have not ended."""
    return [pod for pod in graph.pods(graph.objects[key]) if not has_ended(pod)] if key in graph.objects else []


def owners(graph: Graph, pods: Iterable[Any]) -> frozenset[Key]:
    """Return the workloads of some Pods."""
    return frozenset(key_of(graph.workload(pod)) for pod in pods)


def is_recovered(graph: Graph, key: Key) -> bool:
    """Return whether a workload has its desired replicas, all of them ready."""
    obj, pods = graph.objects.get(key), pods_of(graph, key)
    desired = field(obj, "spec.replicas", field(obj, "status.desiredNumberScheduled", 1))
    is_seen = key.kind == "Pod" or field(obj, "status.observedGeneration", 0) >= field(obj, "metadata.generation", 0)
    is_updated = (
        key.kind != "Deployment" or field(obj, "spec.paused") or field(obj, "status.updatedReplicas", 0) == desired
    )
    return bool(is_seen and is_updated and len(pods) == desired and all(map(is_ready, pods)))


def wait_for(lab: Any, keys: Iterable[Key], seconds: float, replaced: Iterable[Any] = ()) -> list[Key]:
    """Advance lab time until workloads have recovered and some Pods are gone. Return the workloads that have not."""
    end, old, wanted = lab.now + seconds, {pod.metadata.uid for pod in replaced}, list(keys)
    while True:
        graph = workload_graph(lab)
        waiting = [
            key
            for key in wanted
            if not is_recovered(graph, key) or any(pod.metadata.uid in old for pod in pods_of(graph, key))
        ]
        if lab.now >= end or not any(key in graph.objects for key in waiting):
            return waiting
        advance(lab, POLL)


def advance(lab: Any, seconds: int) -> None:
    """Advance lab time without a progress bar."""
    lab.cluster.advance(seconds * SECOND)


def long_running(table: Table) -> list[Key]:
    """Return the workloads that should have running Pods. Jobs and workloads without replicas are left out."""
    objects = table.view.graph.objects
    return [
        key
        for key in table.workloads
        if key.kind not in ("Job", "CronJob")
        and field(objects[key], "spec.replicas") != 0
        and not has_ended(objects[key])
    ]


def infrastructure(table: Table) -> set[Key]:
    """Return the workloads that belong to the cluster: system Pods, add-ons and Ingress controllers."""
    graph = table.view.graph
    proxies = owners(graph, (pod for one in table.view.proxies for pod in graph.pods(one)))
    return {key for key in table.workloads if key in proxies or key.namespace in ("kube-system", *addons.CONTROLLERS)}


def configured_backends(table: Table, key: Key) -> frozenset[Key]:
    """Return the workloads behind the Services that a workload's variables, arguments or mounted files name."""
    graph, services = table.view.graph, set()
    for pod in table.workloads[key][:1]:
        template = Template(table.view, pod)
        for _path, one in containers(pod.spec):
            services |= {address.service for address in addresses(template, one)}
            code = [*(one.command or ()), *(one.args or ()), *(file.text for file in mounted_files(template, one))]
            words = [*re.findall(r"""["'=]([a-z][\w-]*)(?=["' ;])""", " ".join(code))]
            words += [value.text for value in variables(template, one)]
            services |= {Key("Service", key.namespace, word) for word in words}
    return owners(graph, (pod for one in services if one in graph.objects for pod in graph.pods(graph.objects[one])))


def is_control_plane(node: Any) -> bool:
    """Return whether a Node belongs to the control plane."""
    return "node-role.kubernetes.io/control-plane" in (node.metadata.labels or {})
