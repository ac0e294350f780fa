"""The proxy subresources of Pods and Services, such as `services/[SCHEME:]NAME[:PORT]/proxy/PATH`.

Follows ResourceLocation in `pkg/registry/core/pod/strategy.go` and `pkg/registry/core/service/storage/storage.go`.
"""

from __future__ import annotations

import json
import re
from typing import Any
from urllib.parse import urlencode

from k8slab.errors import ApiError, bad_request, service_unavailable
from k8slab.kube.api.codec import to_dict
from k8slab.kube.api.request import Response
from k8slab.kube.apiserver.admission.connect import admit_proxy
from k8slab.kube.apiserver.call import Call
from k8slab.kube.apiserver.encoding import detect_content_type
from k8slab.kube.apiserver.subresources.proxy_links import LinkRewriter

METHODS = {"create": "POST", "update": "PUT", "patch": "PATCH", "delete": "DELETE"}
DEFAULT_PORTS = {"": 80, "http": 80, "https": 443}
RELATIVE = re.compile(r"[\w.-]+(?:[/?#]|$)")
"""Matches the start of a URL that has no scheme or host."""
UNREACHABLE = {
    0: "connect: connection refused",
    -1: "http: server gave HTTP response to a client that expected something else",
    -2: "connect: no route to host",
}


def pass_to_pod(call: Call) -> Response:
    """Forward pods/[SCHEME:]NAME[:PORT]/proxy/PATH to the Pod. The default port is its first container port."""
    path = admit_proxy(call)
    scheme, name, port = _target(call)
    pod = call.server.storage.read(call.endpoint, call.namespace, name).value
    ports = [each.containerPort for container in pod.spec.containers for each in container.ports or ()]
    if not pod.status.podIP:
        raise bad_request("address not allowed")
    return _ask(call, path, pod.status.podIP, _number(port) or (ports[0] if ports else DEFAULT_PORTS[scheme]))


def pass_to_service(call: Call) -> Response:
    """Forward services/[SCHEME:]NAME[:PORT]/proxy/PATH to an endpoint. The port is a Service port's number or name."""
    path = admit_proxy(call)
    _, name, port = _target(call)
    service = call.server.storage.read(call.endpoint, call.namespace, name).value
    if port.isdecimal():
        named = [each.name or "" for each in service.spec.ports or () if each.port == int(port)]
        if not named:
            raise service_unavailable(f'no service port {port} found for service "{name}"')
        port = named[0]
    return _ask(call, path, *_endpoint(call, name, port))


def _endpoint(call: Call, name: str, port: str) -> tuple[str, int]:
    """Return the IP address and port of the first ready endpoint. A random choice would change the lab's history."""
    try:
        endpoints = call.server.storage.read(call.server.endpoint("endpoints"), call.namespace, name).value
    except ApiError:
        endpoints = None
    for subset in (endpoints.subsets or ()) if endpoints is not None else ():
        for each in subset.ports or ():
            if (each.name or "") == port and subset.addresses:
                return subset.addresses[0].ip, each.port
    raise service_unavailable(f'no endpoints available for service "{name}"')


def _target(call: Call) -> tuple[str, str, str]:
    """Split the request's name into scheme, name and port (SplitSchemeNamePort)."""
    parts = call.name.split(":")
    if len(parts) == 1:
        return "", call.name, ""
    scheme, name, port = ("", *parts) if len(parts) == 2 else (*parts, "", "")[:3]
    if len(parts) > 3 or not name or scheme not in DEFAULT_PORTS:
        raise bad_request(f'invalid {call.endpoint.kind.lower()} request "{call.name}"')
    return scheme, name, port


def _number(port: str) -> int:
    return int(port) if port.isdecimal() else 0


def _ask(call: Call, path: str, address: str, port: int) -> Response:
    if call.server.node_proxy is None:
        raise service_unavailable("error trying to reach service: no kubelets")
    given, asked = dict(call.options.parameters), call.request
    given.pop("path", None)
    if given:
        path += "?" + urlencode(given)
    sent = "" if asked.body is None else asked.body if isinstance(asked.body, str) else json.dumps(to_dict(asked.body))
    headers = (("User-Agent", asked.user_agent), *((("Content-Type", asked.content_type),) if sent else ()))
    secure = call.name.startswith("https:")
    method = asked.method or METHODS.get(asked.verb, "GET")
    answer = call.server.node_proxy.cni.send_proxied(address, port, method, path, headers, sent, secure)
    if answer.status <= 0:
        why = UNREACHABLE.get(answer.status, "EOF")
        raise service_unavailable(f"error trying to reach service: dial tcp {address}:{port}: {why}")
    prefix = f"/api/v1/namespaces/{call.namespace}/{call.endpoint.plural}/{call.name}/proxy"
    return _response(answer, LinkRewriter(prefix, f"{address}:{port}"))


def _response(answer: Any, links: LinkRewriter) -> Response:
    """Convert the target's response, with its links and its redirect rewritten."""
    content_type = answer.header("Content-Type").strip()
    if not content_type or not content_type.isprintable():
        content_type = detect_content_type(answer.body)
    is_html = content_type.partition(";")[0].strip() == "text/html"
    body = links.html(answer.body) if is_html else answer.body
    location = links.url(answer.header("Location"))
    # A real client would follow a redirect to another host, and nothing in a lab may reach the real network.
    is_local = location.startswith(links.prefix) or RELATIVE.match(location)
    return Response(answer.status, body, content_type=content_type, location=location if is_local else "")
