"""The StatefulSets that prometheus-operator creates for Prometheus and Alertmanager objects.

Names, labels and options follow `prometheus-operator/pkg/prometheus/server/statefulset.go` and
`pkg/alertmanager/statefulset.go`. The configuration is mounted directly from its Secret.
"""

from __future__ import annotations

from typing import Any

CONFIG = "prometheus.env.yaml"
"""The Secret key and file name of Prometheus's configuration."""
NEWEST = {"prometheus": "v3.7.3", "alertmanager": "v0.28.1"}
OWN = (
    "affinity", "dnsPolicy", "hostNetwork", "imagePullSecrets", "nodeSelector", "priorityClassName", "securityContext",
    "serviceAccountName", "tolerations", "topologySpreadConstraints",
)  # fmt: skip
"""The spec fields that are copied unchanged into the Pod spec."""
Data = dict[str, Any]


def prometheus(obj: Any, reloader: str) -> Data:
    """Return the StatefulSet for a Prometheus object.

    Args:
        obj: the custom object.
        reloader: the image of the config-reloader sidecar.
    """
    spec, name = obj.spec or {}, f"prometheus-{obj.metadata.name}"
    route = spec.get("routePrefix") or "/"
    container = _container(spec, "prometheus", route, [{"name": "web", "containerPort": 9090}])
    container["args"] = [
        f"--config.file=/etc/prometheus/config_out/{CONFIG}",
        "--web.enable-lifecycle",
        f"--web.external-url={spec.get('externalUrl') or ''}",
        f"--web.route-prefix={route}",
        "--storage.tsdb.path=/prometheus",
        f"--storage.tsdb.retention.time={spec.get('retention') or '24h'}",
    ]
    container["startupProbe"] = container["readinessProbe"] | {"periodSeconds": 15, "failureThreshold": 60}
    container["volumeMounts"] += [
        {"name": "config-out", "mountPath": "/etc/prometheus/config_out", "readOnly": True},
        {"name": f"{name}-db", "mountPath": "/prometheus"},
    ]
    labels = {"operator.prometheus.io/name": obj.metadata.name, "operator.prometheus.io/shard": "0"}
    return _set(obj, container, {"name": "config-out", "secret": {"secretName": name}}, labels, reloader)


def alertmanager(obj: Any, reloader: str) -> Data:
    """Return the StatefulSet for an Alertmanager object. The arguments are as for `prometheus`."""
    spec, name = obj.spec or {}, f"alertmanager-{obj.metadata.name}"
    mesh = [{"name": f"mesh-{each.lower()}", "containerPort": 9094, "protocol": each} for each in ("TCP", "UDP")]
    container = _container(
        spec, "alertmanager", spec.get("routePrefix") or "/", [{"name": "web", "containerPort": 9093}, *mesh]
    )
    container["args"] = [
        "--config.file=/etc/alertmanager/config_out/alertmanager.env.yaml",
        "--storage.path=/alertmanager",
        f"--data.retention={spec.get('retention') or '120h'}",
        "--web.listen-address=:9093",
    ]
    container["volumeMounts"] += [
        {"name": "config-out", "mountPath": "/etc/alertmanager/config_out", "readOnly": True},
        {"name": f"{name}-db", "mountPath": "/alertmanager"},
    ]
    return _set(obj, container, {"name": "config-out", "secret": {"secretName": f"{name}-generated"}}, {}, reloader)


def _container(spec: Data, what: str, route: str, ports: list[Data]) -> Data:
    """Return the server's container. `image` takes precedence over `version`."""
    image = spec.get("image") or f"quay.io/prometheus/{what}:{spec.get('version') or NEWEST[what]}"
    path = route.rstrip("/") + "/-/"
    return {
        "name": what,
        "image": image,
        "ports": ports,
        "readinessProbe": _probe(f"{path}ready", 3),
        "livenessProbe": _probe(f"{path}healthy", 6),
        "resources": spec.get("resources") or {},
        "volumeMounts": list(spec.get("volumeMounts") or ()),
    }


def _probe(path: str, failures: int) -> Data:
    return {
        "httpGet": {"path": path, "port": "web"},
        "periodSeconds": 5,
        "timeoutSeconds": 3,
        "failureThreshold": failures,
    }


def _set(obj: Any, container: Data, config: Data, labels: dict[str, str], reloader: str) -> Data:
    spec, what = obj.spec or {}, container["name"]
    name, given = f"{what}-{obj.metadata.name}", spec.get("podMetadata") or {}
    labels = labels | {
        "app.kubernetes.io/instance": obj.metadata.name,
        "app.kubernetes.io/managed-by": "prometheus-operator",
        "app.kubernetes.io/name": what,
        what: obj.metadata.name,
    }
    annotations = {"kubectl.kubernetes.io/default-container": what, **(given.get("annotations") or {})}
    template: Data = {
        "metadata": {"labels": {**(given.get("labels") or {}), **labels}, "annotations": annotations},
        "spec": _pod(spec, container, config, reloader),
    }
    storage = spec.get("storage") or {}
    claim = storage.get("volumeClaimTemplate")
    wanted: Data = {}
    if claim:
        metadata = {**(claim.get("metadata") or {}), "name": f"{name}-db"}
        wanted["volumeClaimTemplates"] = [{"metadata": metadata, "spec": claim.get("spec") or {}}]
    else:
        template["spec"]["volumes"].append({"name": f"{name}-db", "emptyDir": storage.get("emptyDir") or {}})
    wanted |= {
        "replicas": 0 if spec.get("paused") else spec.get("replicas", 1),
        "serviceName": spec.get("serviceName") or f"{what}-operated",
        "podManagementPolicy": "Parallel",
        "selector": {"matchLabels": labels},
        "template": template,
    }
    own = {"name": name, "namespace": obj.metadata.namespace, "labels": {**(obj.metadata.labels or {}), **labels}}
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": own, "spec": wanted}


def _pod(spec: Data, container: Data, config: Data, reloader: str) -> Data:
    """Return the Pod spec: the server, the config reloader, and the additions from the custom object."""
    beside = {
        "name": "config-reloader",
        "image": reloader,
        "args": [
            "--listen-address=:8080",
            f"--reload-url=http://127.0.0.1:{container['ports'][0]['containerPort']}/-/reload",
        ],
        "ports": [{"name": "reloader-web", "containerPort": 8080}],
    }
    containers = {each["name"]: each for each in (container, beside)}
    for each in spec.get("containers") or ():
        containers[each["name"]] = containers.get(each["name"], {}) | each
    pod = {key: spec[key] for key in OWN if spec.get(key) not in (None, "")}
    return pod | {
        "containers": list(containers.values()),
        "initContainers": list(spec.get("initContainers") or ()),
        "volumes": [config, *(spec.get("volumes") or ())],
        "terminationGracePeriodSeconds": 600 if container["name"] == "prometheus" else 120,
    }
