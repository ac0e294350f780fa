"""Scrape configuration generated from ServiceMonitors and PodMonitors.

This follows prometheus-operator's `pkg/prometheus/promcfg.go`. The Prometheus server performs the discovery and the
relabeling.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from k8slab.kube.api import yaml_reader
from k8slab.kube.api.codec import convert, encode_yaml
from k8slab.kube.api.meta_v1 import LabelSelector
from k8slab.kube.api.selector import DOES_NOT_EXIST, NOT_IN, Selector, from_label_selector
from k8slab.programs.plugins.apps.monitoring.service_discovery import META, plain

Rule = dict[str, Any]


def selector(data: Any) -> Selector:
    """Parse a label selector of a custom object. A missing one selects nothing, and an empty one everything."""
    return from_label_selector(None if data is None else convert(dict(data), LabelSelector, strict=False))


def configuration(spec: dict[str, Any], monitors: list[Any], extra: str = "") -> str:
    """Return a Prometheus server's configuration as YAML.

    Args:
        spec: the spec of the Prometheus object.
        monitors: the ServiceMonitors and PodMonitors that it selects.
        extra: additional `scrape_configs` as YAML. Invalid entries are ignored.
    """
    jobs = [job for monitor in monitors for job in _jobs(monitor)]
    with suppress(yaml_reader.YamlError):
        further = yaml_reader.load(extra)
        jobs += [job for job in further if isinstance(job, dict)] if isinstance(further, list) else []
    labels = {str(name): str(value) for name, value in (spec.get("externalLabels") or {}).items()}
    interval = spec.get("scrapeInterval") or "30s"
    whole = {"scrape_interval": interval, "evaluation_interval": spec.get("evaluationInterval") or "30s"}
    return encode_yaml({"global": {**whole, "external_labels": labels}, "scrape_configs": jobs})


def _jobs(monitor: Any) -> Iterator[dict[str, Any]]:
    """Yield a scrape job for each endpoint of a monitor."""
    spec, of_pods = monitor.spec or {}, monitor.kind == "PodMonitor"
    space, name = monitor.metadata.namespace, monitor.metadata.name
    kind = "podMonitor" if of_pods else "serviceMonitor"
    for index, end in enumerate(spec.get("podMetricsEndpoints" if of_pods else "endpoints") or ()):
        job = {
            "job_name": f"{kind}/{space}/{name}/{index}",
            "honor_labels": bool(end.get("honorLabels")),
            "kubernetes_sd_configs": [_discovery(spec.get("namespaceSelector") or {}, space, of_pods)],
            "scrape_interval": end.get("interval"),
            "scrape_timeout": end.get("scrapeTimeout"),
            "metrics_path": end.get("path"),
            "scheme": end.get("scheme"),
            "params": end.get("params"),
            "relabel_configs": [*_chosen(spec, end, of_pods), *_named(monitor, end, of_pods)],
        }
        job["relabel_configs"] += [_written(each) for each in end.get("relabelings") or ()]
        job["metric_relabel_configs"] = [_written(each) for each in end.get("metricRelabelings") or ()]
        yield {key: value for key, value in job.items() if value not in (None, [])}


def _discovery(spaces: dict[str, Any], own: str, of_pods: bool) -> dict[str, Any]:
    found: dict[str, Any] = {"role": "pod" if of_pods else "endpoints"}
    if not spaces.get("any"):
        found["namespaces"] = {"names": list(spaces.get("matchNames") or [own])}
    return found


def _chosen(spec: dict[str, Any], end: dict[str, Any], of_pods: bool) -> Iterator[Rule]:
    """Yield the relabeling rules that keep only the targets with the monitor's labels and port."""
    kind = "pod" if of_pods else "service"
    for requirement in selector(spec.get("selector") or {}).requirements:
        label = f"{META}{kind}_label_{plain(requirement.key)}"
        present = f"{META}{kind}_labelpresent_{plain(requirement.key)}"
        values = f"({'|'.join(requirement.values)});true" if requirement.values else ".*;true"
        action = "drop" if requirement.operator in (NOT_IN, DOES_NOT_EXIST) else "keep"
        yield {"source_labels": [label, present], "regex": values, "action": action}
    port = end.get("port")
    if port:
        name = "pod_container_port_name" if of_pods else "endpoint_port_name"
        yield {"source_labels": [META + name], "regex": str(port), "action": "keep"}
    elif end.get("targetPort"):
        number = str(end["targetPort"]).isdigit()
        name = f"pod_container_port_{'number' if number else 'name'}"
        yield {"source_labels": [META + name], "regex": str(end["targetPort"]), "action": "keep"}


def _named(monitor: Any, end: dict[str, Any], of_pods: bool) -> Iterator[Rule]:
    """Yield the relabeling rules that give a target the labels used by dashboards and alerts."""
    kinds = ("namespace", "pod_container_name", "pod_name") + (() if of_pods else ("service_name",))
    for kind in kinds:
        target = kind.removesuffix("_name").rpartition("_")[2]
        yield {"source_labels": [META + kind], "target_label": target}
    spec, port = monitor.spec, str(end.get("port") or end.get("targetPort") or "")
    if of_pods:
        yield {"target_label": "job", "replacement": f"{monitor.metadata.namespace}/{monitor.metadata.name}"}
    else:
        yield {"source_labels": [f"{META}service_name"], "target_label": "job", "replacement": "${1}"}
    if spec.get("jobLabel"):
        label = f"{META}{'pod' if of_pods else 'service'}_label_{plain(spec['jobLabel'])}"
        yield {"source_labels": [label], "regex": "(.+)", "target_label": "job", "replacement": "${1}"}
    yield {"target_label": "endpoint", "replacement": port}


def _written(rule: Rule) -> Rule:
    """Convert a monitor's relabeling rule to Prometheus's field names."""
    names = {"sourceLabels": "source_labels", "targetLabel": "target_label"}
    found = {names.get(name, name): value for name, value in rule.items()}
    return found | ({"action": str(found["action"]).lower()} if found.get("action") else {})
