"""prometheus-operator: runs the servers that Prometheus and Alertmanager objects describe.

Rules are not evaluated, so PrometheusRules have no effect.
"""

from __future__ import annotations

import base64
from typing import Any

from k8slab.programs.plugins.addons.operator_base import Operator
from k8slab.programs.plugins.addons.prometheus_operator.monitors import configuration, selector
from k8slab.programs.plugins.addons.prometheus_operator.statefulsets import CONFIG, alertmanager, prometheus
from k8slab.programs.plugins.addons.settings import PROMETHEUS_OPERATOR
from k8slab.programs.runtime import portable_gzip
from k8slab.programs.runtime.api_client import ClientInput, Work

GROUP = "monitoring.coreos.com"
SERVERS, MANAGERS = f"prometheuses.{GROUP}", f"alertmanagers.{GROUP}"
MONITORS = {"serviceMonitor": f"servicemonitors.{GROUP}", "podMonitor": f"podmonitors.{GROUP}"}
SETS = "statefulsets.apps"
RELOADER = "quay.io/prometheus-operator/prometheus-config-reloader:v0.87.0"
SILENT = b'route:\n  receiver: "null"\nreceivers:\n- name: "null"\n'
"""Alertmanager's default configuration."""
PORTS = {
    "kubelet": (("https-metrics", 10250, "TCP"), ("http-metrics", 10255, "TCP"), ("cadvisor", 4194, "TCP")),
    "prometheus": (("web", 9090, "TCP"),),
    "alertmanager": (("web", 9093, "TCP"), ("tcp-mesh", 9094, "TCP"), ("udp-mesh", 9094, "UDP")),
}


def prometheusoperator(task: ClientInput) -> Work:
    """Return the operator's work, which runs for as long as its container does."""
    return Work(stays=PrometheusOperator(task), reads=(PROMETHEUS_OPERATOR,))


class PrometheusOperator(Operator):
    """The operator that maintains a StatefulSet, a Service and the configuration for each server.

    Args:
        task: the operator's task.
    """

    def __init__(self, task: ClientInput) -> None:
        kinds = {SERVERS: self._server, MANAGERS: self._manager}
        super().__init__(
            task, "prometheus-operator", kinds, owned=(SETS,), also=(*MONITORS.values(), "namespaces", "nodes")
        )
        options = {name: value for name, _, value in (word.partition("=") for word in task.argv)}
        self._reloader = options.get("--prometheus-config-reloader") or RELOADER
        self._kubelets = options.get("--kubelet-service", "").partition("/")

    def _server(self, obj: Any) -> None:
        extra = self._text(obj, **(obj.spec.get("additionalScrapeConfigs") or {}))
        text = configuration(obj.spec, self._monitors(obj), extra.decode(errors="replace")).encode()
        files = {"prometheus.yaml.gz": portable_gzip.compress(text, 9), CONFIG: text}
        self._secret(obj, f"prometheus-{obj.metadata.name}", files)
        self._service(obj, "prometheus")
        self._service_of_kubelets(*self._kubelets)
        self._update_status(obj, self.keep(SETS, prometheus(obj, self._reloader), obj))

    def _manager(self, obj: Any) -> None:
        name = f"alertmanager-{obj.metadata.name}"
        text = self._text(obj, obj.spec.get("configSecret") or name, "alertmanager.yaml") or SILENT
        files = {"alertmanager.yaml.gz": portable_gzip.compress(text, 9), "alertmanager.env.yaml": text}
        self._secret(obj, f"{name}-generated", files)
        self._service(obj, "alertmanager")
        self._update_status(obj, self.keep(SETS, alertmanager(obj, self._reloader), obj))

    def _monitors(self, obj: Any) -> list[Any]:
        """Return the monitors that match a Prometheus's monitor selectors and namespace selectors."""
        found = []
        for kind, resource in MONITORS.items():
            wanted, spaces = selector(obj.spec.get(f"{kind}Selector")), obj.spec.get(f"{kind}NamespaceSelector")
            known = self.seen["namespaces"].items() if spaces is not None else ()
            chosen = {each.metadata.name for each in known if selector(spaces).matches(each.metadata.labels)}
            chosen |= set() if spaces is not None else {obj.metadata.namespace}
            objects = [each for each in self.seen[resource].items() if wanted.matches(each.metadata.labels)]
            found += [each for each in objects if each.metadata.namespace in chosen]
        return sorted(found, key=_order)

    def _text(self, obj: Any, name: str = "", key: str = "", optional: bool = False) -> bytes:
        """Return a key's value from a Secret in the object's namespace, or empty bytes if it is missing."""
        found = self.find("secrets", obj.metadata.namespace, name) if name else None
        return base64.b64decode((found.data or {}).get(key, "") if found is not None else "")

    def _secret(self, obj: Any, name: str, files: dict[str, bytes]) -> None:
        data = {key: base64.b64encode(text).decode() for key, text in files.items()}
        labels = {"managed-by": "prometheus-operator"}
        metadata = {"name": name, "namespace": obj.metadata.namespace, "labels": labels}
        self.keep("secrets", {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": data}, obj)

    def _service(self, obj: Any, what: str) -> None:
        """Create the Service that all servers of a kind in a namespace share. The first server owns it."""
        name, space = f"{what}-operated", obj.metadata.namespace
        if obj.spec.get("serviceName") or self.find("services", space, name) is not None:
            return
        spec = {"clusterIP": "None", "ports": _ports(what), "selector": {"app.kubernetes.io/name": what}}
        metadata = {"name": name, "namespace": space, "labels": {f"operated-{what}": "true"}}
        self.keep("services", {"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}, obj)

    def _service_of_kubelets(self, namespace: str, _: str, name: str) -> None:
        """Maintain the `--kubelet-service` Service, whose endpoints are the nodes, so that a monitor can find them."""
        if not name:
            return
        labels = {"k8s-app": "kubelet", "app.kubernetes.io/name": "kubelet"}
        labels["app.kubernetes.io/managed-by"] = "prometheus-operator"
        whole = {"apiVersion": "v1", "metadata": {"name": name, "namespace": namespace, "labels": labels}}
        self.keep("services", {**whole, "kind": "Service", "spec": {"clusterIP": "None", "ports": _ports("kubelet")}})
        addresses = [
            {"ip": each.address, "targetRef": {"kind": "Node", "name": node.metadata.name, "uid": node.metadata.uid}}
            for node in sorted(self.seen["nodes"].items(), key=lambda node: node.metadata.name)
            for each in node.status.addresses or ()
            if each.type == "InternalIP"
        ]
        subsets = [{"addresses": addresses, "ports": _ports("kubelet")}] if addresses else []
        self.keep("endpoints", {**whole, "kind": "Endpoints", "subsets": subsets})

    def _update_status(self, obj: Any, made: Any) -> None:
        """Write the status that `kubectl get prometheus` shows."""
        wanted, available = made.spec.replicas or 0, made.status.availableReplicas or 0
        status = "True" if available >= wanted else "Degraded" if available else "False"
        reason = {"True": "", "Degraded": "SomePodsNotReady"}.get(status, "NoPodReady")
        conditions = [self.condition(obj, "Available", status, reason), self.condition(obj, "Reconciled", True, "")]
        counts = {"replicas": wanted, "availableReplicas": available, "unavailableReplicas": max(0, wanted - available)}
        updated = {"updatedReplicas": made.status.updatedReplicas or 0, "paused": bool(obj.spec.get("paused"))}
        self.report(obj, {**counts, **updated, "conditions": conditions})


def _ports(what: str) -> list[dict[str, Any]]:
    return [{"name": name, "port": number, "protocol": protocol} for name, number, protocol in PORTS[what]]


def _order(monitor: Any) -> tuple[bool, str, str]:
    return monitor.kind != "ServiceMonitor", monitor.metadata.namespace, monitor.metadata.name
