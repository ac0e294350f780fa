"""What a kube-proxy says about itself and its node (pkg/proxy/healthcheck, cmd/kube-proxy/app/server.go).

Load balancers ask it: they hand packets only to nodes that answer with 200.
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

from k8slab.api.balancing import excluded, leaves
from k8slab.runtime.exchange import REFUSED, Answer, HTTPRequest

if TYPE_CHECKING:
    from k8slab.network.stack import Stack

HEALTH_PORT, METRICS_PORT = 10256, 10249
"""Where it tells whether it works, and, only to the machine itself, how."""
TEXT = (("Content-Type", "text/plain; charset=utf-8"), ("X-Content-Type-Options", "nosniff"))
JSON = (("Content-Type", "application/json"), ("X-Content-Type-Options", "nosniff"))
MISSING = Answer(404, "404 page not found\n", TEXT)
SERVICE = """{{
	"service": {{
		"namespace": {},
		"name": {}
	}},
	"localEndpoints": {},
	"serviceProxyHealthy": true
}}"""


def answer(stack: Stack, request: HTTPRequest) -> Answer:
    """What the kube-proxy of a node answers on one of its ports."""
    if not stack.proxy.running:
        return Answer(REFUSED)
    if request.port == HEALTH_PORT:
        return _health(stack, request.route)
    if request.port == METRICS_PORT and request.client.startswith("127."):
        if request.route == "/metrics":
            from k8slab.network.proxy.metrics import exposition

            return Answer(200, exposition(stack), TEXT)
        pages = {"/healthz": "ok", "/proxyMode": stack.proxy.mode}
        return Answer(200, pages[request.route], TEXT) if request.route in pages else MISSING
    if request.port in stack.proxy.rules.by_health_port:
        return _service(stack, request.port)
    return Answer(REFUSED)


def takes_requests(stack: Stack, port: int) -> bool:
    """Whether a load balancer may hand packets to a node, which it asks on HEALTH_PORT or a `healthCheckNodePort`."""
    return stack.powered and answer(stack, HTTPRequest("/healthz", port=port, client="", unheard=1)).status == 200


def is_balanced(stack: Stack) -> bool:
    """Whether a node stands behind the load balancers of a cloud."""
    return stack.node is None or not excluded(stack.node)


def _health(stack: Stack, path: str) -> Answer:
    """`/livez` is about the process; `/healthz` also about its node, which load balancers leave before it goes."""
    if path not in ("/healthz", "/livez"):
        return MISSING
    day, _, hour = stack.clock.rfc3339_micro().removesuffix("Z").partition("T")
    times = '"lastUpdated": "{0}","currentTime": "{0}"'.format(f"{day} {hour} +0000 UTC")
    if path == "/livez":
        return Answer(200, f"{{{times}}}", JSON)
    stays = stack.node is None or not leaves(stack.node)
    return Answer(200 if stays else 503, f'{{{times}, "nodeEligible": {json.dumps(stays)}}}', JSON)


def _service(stack: Stack, number: int) -> Answer:
    """How many endpoints a Service has on this node."""
    rules = stack.proxy.rules
    name = rules.by_health_port[number]
    known = (each for port in rules.ports[name] for each in port.endpoints)
    here = len({each.address for each in known if each.ready and each.node == stack.name})
    headers = (*JSON, ("X-Load-Balancing-Endpoint-Weight", str(here)))
    return Answer(200 if here else 503, SERVICE.format(*map(json.dumps, name), here), headers)
