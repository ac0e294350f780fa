"""Rules for workloads that get more requests than they can serve: probes, connections, CPU limits and autoscalers."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from k8slab.base.i18n import _
from k8slab.explain.analysis.assumptions import assuming
from k8slab.explain.analysis.commands import describe, fix, guess, kubectl, merge, shown
from k8slab.explain.analysis.fields import condition, field
from k8slab.explain.analysis.findings import Finding, because, problem
from k8slab.explain.analysis.graph import Key, key_of, named_by
from k8slab.explain.analysis.observer import RECENT, Observer, Overload
from k8slab.explain.analysis.template import Template, is_ready
from k8slab.kube.api import quantity
from k8slab.programs.containers.assumptions import Fact

if TYPE_CHECKING:
    from k8slab.kube.api.object_types import APIObject

_TIMEOUT = re.compile(r"^Liveness probe failed.*(deadline exceeded|timed out|did not complete)")


def overloaded(view: Observer, workload: Any) -> list[Finding]:
    """Diagnose a workload whose Pods a running load has recently overloaded."""
    pods = [pod for pod in view.graph.pods(workload) if not pod.metadata.deletionTimestamp]
    busy = [(pod, load) for pod in pods for load in view.overloads(pod)]
    if not busy:
        return []
    template = Template(view, workload)
    found = next((_liveness(template, *one) for one in busy if _is_killed_by_probe(view, *one)), None)
    if found is None and (failing := next((one for one in busy if one[1].loses_requests), None)):
        found = _connections(view, workload, *failing) or _capacity(template, *failing)
    symptom = _("requests to the {kind} `{name}` fail under load").format(
        kind=workload.kind, name=workload.metadata.name
    )
    if found is None:
        return []
    pod, load = next((one for one in busy if one[1].loses_requests), busy[0])
    return because(symptom, [assuming(view, pod, load.container, replace(found, under_load=True), Fact.CPU)])


def _is_killed_by_probe(view: Observer, pod: Any, load: Overload) -> bool:
    status = next((one for one in field(pod, "status.containerStatuses", ()) if one.name == load.container), None)
    events = (one for one in view.all_events if one.involvedObject.uid == pod.metadata.uid)
    ages = [view.age(one.lastTimestamp) for one in events if _TIMEOUT.search(one.message or "")]
    # A container in its restart backoff has no new events.
    is_current = bool(ages) and (min(ages) < RECENT or not field(status, "state.running"))
    return is_current and any("liveness" in message for message in view.warnings(pod, "Killing"))


def _liveness(template: Template, pod: Any, load: Overload) -> Finding:
    path = f"{template.at(load.container)}.livenessProbe"
    probe = field(template.spec, path)
    port = field(probe, "httpGet.port") or field(probe, "grpc.port")
    change = {f"{path}.httpGet": None, f"{path}.grpc": None, f"{path}.tcpSocket": {"port": port}}
    commands = template.change(change if port else {path: None})
    text = _("Use a `tcpSocket` probe, which a busy server passes.") if port else _("Remove the liveness probe.")
    replicas = 2 * field(template.owner, "spec.replicas", 1)
    both = f"{text} {_('Run {count} replicas.').format(count=replicas)}"
    cause = _("its `livenessProbe` times out while the server is busy, so the kubelet restarts healthy containers")
    detail = _("Each restart sends more requests to the remaining Pods, whose probes then time out too.")
    evidence = describe(pod, "Liveness probe failed", "failed liveness probe")
    more = guess(both, commands, merge(template.owner, {"spec": {"replicas": replicas}}))
    return template.problem(path, cause, "outage-liveness", detail, evidence, fix(text, commands), more)


def _connections(view: Observer, workload: APIObject, pod: APIObject, load: Overload) -> Finding | None:
    """Diagnose clients that keep their connections to an overloaded Pod, while other ready Pods have none."""
    ready = [one for one in view.graph.pods(workload) if is_ready(one) and not one.metadata.deletionTimestamp]
    idle = [one for one in ready if one.status.podIP not in load.connected]
    # After the clients have reconnected, a Pod's earlier losses say nothing about their connections.
    if pod.status.podIP not in load.connected or not idle or not load.is_saturated:
        return None
    namespace, lesson = pod.metadata.namespace or "", "outage-connections"
    evidence = shown(kubectl("top", Key("Pod", namespace, "")), pod.metadata.name, idle[0].metadata.name)
    for service in view.graph.all("Service", namespace):
        if service.spec.sessionAffinity == "ClientIP" and pod in view.graph.pods(service):
            cause = _("the Service `{name}` sends all connections of a client to the same Pod")
            advice = fix(
                _("If any replica can serve any client, remove `sessionAffinity`. Then let clients reconnect.")
            )
            cause = cause.format(name=service.metadata.name)
            return problem(service, "spec.sessionAffinity", cause, lesson, evidence, advice)
    cause = _("clients keep their connections open, and have none to {idle} of its {ready} ready Pods")
    detail = _("A Service chooses a Pod once for each connection, so more replicas alone do not help.")
    advice = fix(_("Make the server close old connections, or use a proxy that chooses a Pod for each request."))
    return problem(workload, "", cause.format(idle=len(idle), ready=len(ready)), lesson, detail, evidence, advice)


def _capacity(template: Template, pod: Any, load: Overload) -> Finding | None:
    """Diagnose why the Pods cannot serve the load: an autoscaler, a CPU limit, or the number of replicas."""
    view, workload = template.view, template.owner
    retries = load.has_retries and _("Clients retry failed requests, which adds to the load.")
    scalers = view.graph.all("HorizontalPodAutoscaler", template.namespace)
    scaler = next((one for one in scalers if next(named_by(one)).target == key_of(workload)), None)
    if scaler is not None and (found := _autoscaler(view, scaler, retries)):
        return found
    path = f"{template.at(load.container)}.resources.limits.cpu"
    if load.is_throttled and (limit := field(template.spec, path)):
        stat = kubectl("exec", pod, "-c", load.container, "--", "cat", "/sys/fs/cgroup/cpu.stat")
        cause = _("the container `{name}` is throttled at its CPU limit of {limit}")
        text, values = _("Set `{field}` to `{value}`."), (f"{factor * quantity.milli(limit)}m" for factor in (2, 4, 8))
        raised = (
            guess(text.format(field="limits.cpu", value=one), template.resize(load.container, "limits", "cpu", one))
            for one in values
        )
        evidence = shown(stat.replace(" exec pod ", " exec ", 1), "nr_periods", "nr_throttled")
        parts = _("A CPU limit applies even when the node is idle."), retries, evidence, *raised
        advice, cause = (
            fix(_("Raise the CPU limit, or run more replicas.")),
            cause.format(name=load.container, limit=limit),
        )
        return template.problem(path, cause, "outage-cpu-limit", *parts, advice)
    if scaler is not None:
        return None  # the autoscaler's own rule says why it adds no replicas
    replicas = field(workload, "spec.replicas", 1)
    more = (
        guess(_("Run {count} replicas.").format(count=count), merge(workload, {"spec": {"replicas": count}}))
        for count in (2 * replicas, 4 * replicas)
    )
    cause, evidence = _("its Pods get more requests than they can serve"), shown(kubectl("top", pod), pod.metadata.name)
    advice = fix(_("Run more replicas."))
    return problem(workload, "spec.replicas", cause, "scaling-and-updates", retries, evidence, *more, advice)


def _autoscaler(view: Observer, scaler: Any, *details: object) -> Finding | None:
    """Diagnose an autoscaler that adds replicas, but too late or too few. Return None if it has added none."""
    if not any("above target" in message for message in view.warnings(scaler, "SuccessfulRescale")):
        return None
    name, least, most = scaler.metadata.name, scaler.spec.minReplicas or 1, scaler.spec.maxReplicas
    is_capped = field(condition(scaler, "ScalingLimited", "True"), "reason") == "TooManyReplicas"
    if least == most or (is_capped and view.age(field(scaler, "status.lastScaleTime")) > 2 * RECENT):
        place, values = "maxReplicas", [2 * most, 4 * most]
        cause = _("the autoscaler `{name}` wants more than its `maxReplicas` of {count}").format(name=name, count=most)
        advice = _("Raise the limit.")
    else:
        # A lower minimum than the load needs now would pass a trial only because more Pods are already starting.
        needed = field(scaler, "status.desiredReplicas", 0)
        place, values = "minReplicas", [min(max(factor * least, needed), most) for factor in (2, 3, most)]
        cause = _("the autoscaler `{name}` adds Pods only after the load has risen, and they are ready too late")
        cause, advice = cause.format(name=name), _("Keep enough replicas for the peak, or make the Pods start faster.")
    settings = (
        guess(_("Set `{field}` to `{value}`.").format(field=place, value=one), merge(scaler, {"spec": {place: one}}))
        for one in values
    )
    evidence = describe(scaler, "SuccessfulRescale", "TooManyReplicas")
    return problem(scaler, f"spec.{place}", cause, "outage-autoscaler", *details, evidence, *settings, fix(advice))
