"""The doubts about a finding that depends on something which the lab does not simulate."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from k8slab.base.i18n import _
from k8slab.explain.analysis.addresses import addresses
from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.findings import Finding
from k8slab.explain.analysis.graph import Key, key_of, named_by
from k8slab.explain.analysis.observer import Observer
from k8slab.explain.analysis.template import Template, containers
from k8slab.explain.analysis.unsimulated import Unsimulated, doubts
from k8slab.explain.diagnosis.not_simulated import ignored_objects, not_simulated

_DNS_SERVER = Key("Deployment", "kube-system", "coredns")


def with_doubt(view: Observer, finding: Finding, path: Sequence[Key] = ()) -> Finding:
    """Name what the lab ignores in the objects on which a finding depends, and turn its fixes into questions.

    It depends on the object to change, and on the nearest one with a symptom. A Pod that cannot pull its image
    therefore does not depend on the annotations of the Ingress in front of it. A finding about a response also
    depends on ``path``, the objects that the request has passed.
    """
    keys = [finding.key, *(finding.affected[-1:] or path), *_servers(view, finding), *_operated_by(view, finding)]
    parts = [one for one in not_simulated(view, keys) if _may_cure(one, finding)]
    if not (details := tuple(doubts(parts))):
        return finding
    question = _("Does the problem also occur on a real cluster?")
    fixes = tuple(replace(one, question=one.question or question, verified=False) for one in finding.fixes)
    return replace(finding, details=(*finding.details, *details), fixes=fixes)


def _may_cure(part: Unsimulated, finding: Finding) -> bool:
    """Return whether a part matters for a finding, whose assumption does not name it yet."""
    return part.is_significant and f"`{part.name}`" not in finding.assumption


def _servers(view: Observer, finding: Finding) -> Iterator[Key]:
    """Yield the workloads whose settings decide how a client's requests are answered."""
    graph = view.graph
    if finding.lesson == "dns" or (finding.client and finding.key not in graph.objects):
        yield _DNS_SERVER
    # A finding about another object, such as the Service, says that the requests do not reach the server.
    if finding.client != finding.key or finding.key not in graph.objects:
        return
    client = Template(view, graph.objects[finding.key])
    for _path, container in containers(client.spec):
        for address in addresses(client, container):
            if service := graph.objects.get(address.service):
                yield from (key_of(graph.workload(pod)) for pod in graph.pods(service)[:1])


def _operated_by(view: Observer, finding: Finding) -> Iterator[Key]:
    """Yield the ignored custom resources whose operator could create what is missing, or change a finding's object."""
    candidates = [one for one in ignored_objects(view).values() if hasattr(one, "content")]
    if not candidates:
        return
    missing = _missing(view, finding)
    # Whatever an operator does to a workload, a Pod that fails by itself still fails.
    is_about_pod = any(one.kind == "Pod" for one in finding.affected[-1:]) and not finding.under_load
    for obj in candidates:
        names = {obj.metadata.name, *_strings(field(obj, "spec"))}
        near = [key for key in (finding.key, *missing) if obj.metadata.namespace in (None, "", key.namespace)]
        # An operator derives the names of the objects that it creates from the name of its own.
        creates = any(
            key.name in names or f"-{obj.metadata.name}-" in f"-{key.name}-" for key in near if key in missing
        )
        if creates or (finding.key in near and finding.key.name in names and not is_about_pod):
            yield key_of(obj)


def _missing(view: Observer, finding: Finding) -> list[Key]:
    """Return the missing objects that a finding is about, or that its object refers to."""
    obj, wanted = view.graph.objects.get(finding.key), [finding.key]
    if obj is not None:
        wanted += [one.target for one in named_by(obj) if not one.optional]
    if obj is not None and finding.client == finding.key:
        client = Template(view, obj)
        wanted += [one.service for _path, each in containers(client.spec) for one in addresses(client, each)]
    return [key for key in wanted if key.kind and key not in view.graph.objects]


def _strings(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, Mapping | list | tuple):
        for inner in value.values() if isinstance(value, Mapping) else value:
            yield from _strings(inner)
