"""The kubelet's HTTP endpoints on port 10250 (pkg/kubelet/server/server.go)."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.engine.kubelet.config.configuration import LENGTHS, data
from k8slab.engine.kubelet.eviction.thresholds import HARD
from k8slab.engine.kubelet.heartbeat import REPORT_PERIOD
from k8slab.engine.kubelet.node import KUBELET_PORT
from k8slab.engine.kubelet.server.stats import summary
from k8slab.errors import ApiError
from k8slab.kube.api import documents
from k8slab.kube.api.authentication_v1 import TokenReview, TokenReviewSpec
from k8slab.kube.api.authorization_v1 import ResourceAttributes, SubjectAccessReview, SubjectAccessReviewSpec
from k8slab.kube.api.codec import to_dict
from k8slab.programs.runtime.exchange import OTHER, REFUSED, Answer, HTTPRequest

if TYPE_CHECKING:
    from k8slab.engine.kubelet.interfaces import Host

SUBRESOURCES = {"metrics": "metrics", "stats": "stats", "logs": "log"}
SSH, HEALTH_PORT, READ_ONLY_PORT = 22, 10248, 10255
NOT_FOUND = "404 page not found\n"


def front(kubelet: Host, request: HTTPRequest) -> Answer:
    """Serve a direct request to one of the node's own services, such as the kubelet or SSH."""
    if request.port == SSH:
        return Answer(OTHER)
    local = request.client.startswith("127.")
    if kubelet.running and request.port == READ_ONLY_PORT and _settings(kubelet).get("readOnlyPort") == READ_ONLY_PORT:
        return _page(kubelet, request.route)
    if not kubelet.running or request.port not in (KUBELET_PORT, *((HEALTH_PORT,) if local else ())):
        return Answer(REFUSED)
    if request.port == HEALTH_PORT:
        return Answer(200, "ok") if request.route == "/healthz" else Answer(404, NOT_FOUND)
    if not request.tls:
        return Answer(400, "Client sent an HTTP request to an HTTPS server.\n")
    token = request.header("Authorization").partition("Bearer ")[2]
    return _serve_with_token(kubelet, request, token) if token else _serve_anonymous(kubelet, request)


def _serve_with_token(kubelet: Host, request: HTTPRequest, token: str) -> Answer:
    """Serve a request with a bearer token, which the API server authenticates and authorizes."""
    page = request.route.strip("/").partition("/")[0]
    resource = ResourceAttributes(
        verb="get", version="v1", resource="nodes", subresource=SUBRESOURCES.get(page, "proxy"), name=kubelet.node.name
    )
    try:
        found = kubelet.client.create(TokenReview(spec=TokenReviewSpec(token=token))).status
        if not found.authenticated:
            return Answer(401, "Unauthorized")
        asked = SubjectAccessReviewSpec(user=found.user.username, groups=found.user.groups, resourceAttributes=resource)
        is_allowed = kubelet.client.create(SubjectAccessReview(spec=asked)).status.allowed
    except ApiError as error:
        return Answer(500, error.message)
    if not is_allowed:
        about = f"user={found.user.username}, verb=get, resource=nodes, subresource(s)=[{resource.subresource}]"
        return Answer(403, f"Forbidden ({about})")
    return _page(kubelet, request.route)


def _serve_anonymous(kubelet: Host, request: HTTPRequest) -> Answer:
    """Serve an anonymous request, which is rejected unless the configuration allows it."""
    settings = _settings(kubelet)
    try:
        is_open = settings["authentication"]["anonymous"]["enabled"] is True
        mode = settings["authorization"]["mode"]
    except (KeyError, TypeError):
        return Answer(401, "Unauthorized")
    if not is_open:
        return Answer(401, "Unauthorized")
    if mode != "AlwaysAllow":
        page = request.route.strip("/").partition("/")[0]
        asked = f"[{page} proxy]" if page in ("pods", "healthz", "configz") else f"[{SUBRESOURCES.get(page, 'proxy')}]"
        about = f"user=system:anonymous, verb=get, resource=nodes, subresource(s)={asked}"
        return Answer(403, f"Forbidden ({about})")
    return _page(kubelet, request.route)


def _settings(kubelet: Host) -> dict[str, Any]:
    """Return the configuration that the kubelet started with."""
    return dict(documents.load(kubelet.configuration)) if kubelet.configuration else data(kubelet.node)


def _page(kubelet: Host, route: str) -> Answer:
    found = answer(kubelet, route, {})
    if found is None:
        return Answer(404, NOT_FOUND)
    return Answer(200, found if isinstance(found, str) else json.dumps(found, separators=(",", ":")))


def answer(kubelet: Host, path: str, loads: Mapping[str, float]) -> Any:
    """Return the response body for a path, as text or JSON data; None if the path is unknown."""
    path = path.strip("/")
    if path == "stats/summary":
        return summary(kubelet, loads)
    if path == "healthz" or path.startswith("healthz/"):
        return "ok"
    if path == "pods":
        pods = [to_dict(worker.pod) for worker in kubelet.workers.values()]
        return {"kind": "PodList", "apiVersion": "v1", "metadata": {}, "items": pods}
    if path == "metrics":
        return _metrics(kubelet)
    if path == "configz":
        return {"kubeletconfig": configuration(kubelet)}
    return resource_metrics(kubelet, loads) if path in ("metrics/resource", "metrics/cadvisor") else None


def _metrics(kubelet: Host) -> str:
    """Return the `/metrics` page, with a small subset of the kubelet's metrics."""
    running = len(kubelet.workers)
    return (
        "# HELP kubelet_node_name [ALPHA] Always 1; the label has the name.\n# TYPE kubelet_node_name gauge\n"
        f'kubelet_node_name{{node="{kubelet.node.name}"}} 1\n'
        "# HELP kubelet_running_pods [ALPHA] Pods that run here.\n"
        f"# TYPE kubelet_running_pods gauge\nkubelet_running_pods {running}\n"
    )


def configuration(kubelet: Host) -> dict[str, Any]:
    """Return the kubelet's effective configuration, from its file and the node's specification."""
    node = kubelet.node
    written = _settings(kubelet)
    return {
        **written,
        **{name: usual for name, usual in LENGTHS.items() if written.get(name, "0s") == "0s"},
        "apiVersion": "kubelet.config.k8s.io/v1beta1",
        "kind": "KubeletConfiguration",
        "nodeStatusReportFrequency": f"{REPORT_PERIOD // SECOND // 60}m0s",
        "maxPods": node.pods,
        "serializeImagePulls": True,
        "imageGCHighThresholdPercent": node.image_gc_high,
        "imageGCLowThresholdPercent": node.image_gc_low,
        "evictionHard": {**HARD, **node.eviction_hard},
        "evictionSoft": dict(node.eviction_soft),
        "evictionSoftGracePeriod": dict(node.eviction_soft_grace),
        "evictionMinimumReclaim": dict(node.eviction_minimum_reclaim),
        "evictionPressureTransitionPeriod": "5m0s",
        "systemReserved": dict(node.system_reserved),
        "kubeReserved": dict(node.kube_reserved),
        "shutdownGracePeriod": node.shutdown_grace_period,
        "shutdownGracePeriodCriticalPods": node.shutdown_grace_period_critical_pods,
    }


def resource_metrics(kubelet: Host, loads: Mapping[str, float]) -> str:
    """Return the `/metrics/resource` page, which metrics-server reads."""
    told = summary(kubelet, loads)
    lines = [
        "# TYPE node_memory_working_set_bytes gauge",
        f"node_memory_working_set_bytes {told['node']['memory']['workingSetBytes']}",
        "# TYPE container_memory_working_set_bytes gauge",
    ]
    for pod in told["pods"]:
        where = f'namespace="{pod["podRef"]["namespace"]}",pod="{pod["podRef"]["name"]}"'
        for container in pod["containers"]:
            name, used = container["name"], container["memory"]["workingSetBytes"]
            lines.append(f'container_memory_working_set_bytes{{container="{name}",{where}}} {used}')
    return "\n".join((*lines, ""))
