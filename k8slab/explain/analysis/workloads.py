"""The workloads of a lab: which ones belong to an application, which they call, and whether they have recovered."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import TYPE_CHECKING, Any

from k8slab.engine.cluster.addons import CONTROLLERS
from k8slab.explain.analysis.addresses import addresses
from k8slab.explain.analysis.behaviour.table import Table
from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.graph import Graph, Key, key_of, selector_of
from k8slab.explain.analysis.settings import mounted_files, variables
from k8slab.explain.analysis.template import Template, containers, has_ended, is_ready

if TYPE_CHECKING:
    from k8slab.kube.api.core_v1 import Pod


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
    is_rolling = key.kind == "Deployment" and not field(obj, "spec.paused")
    is_updated = not is_rolling or field(obj, "status.updatedReplicas", 0) == desired
    return bool(is_seen and is_updated and len(pods) == desired and all(map(is_ready, pods)))


def long_running(table: Table) -> list[Key]:
    """Return the workloads that should have running Pods. Jobs and workloads without replicas are left out."""
    objects = table.view.graph.objects
    keys = (key for key in table.workloads if key.kind not in ("Job", "CronJob"))
    return [key for key in keys if field(objects[key], "spec.replicas") != 0 and not has_ended(objects[key])]


def infrastructure(table: Table) -> set[Key]:
    """Return the workloads that belong to the cluster: system Pods, add-ons and Ingress controllers."""
    graph = table.view.graph
    proxies = owners(graph, (pod for one in table.view.proxies for pod in graph.pods(one)))
    return {key for key in table.workloads if key in proxies or key.namespace in ("kube-system", *CONTROLLERS)}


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


def budgets_of(graph: Graph, pod: Pod) -> list[Any]:
    """Return the PodDisruptionBudgets that select a Pod."""
    budgets = graph.all("PodDisruptionBudget", pod.metadata.namespace)
    return [
        one for one in budgets if (selector := selector_of(one)) is not None and selector.matches(pod.metadata.labels)
    ]
