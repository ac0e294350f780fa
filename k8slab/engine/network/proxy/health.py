"""kube-proxy's health endpoints (pkg/proxy/healthcheck, cmd/kube-proxy/app/server.go).

Load balancers poll them, and forward traffic only to nodes that respond with 200.
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

from k8slab.kube.api.balancing import excluded, leaves
from k8slab.programs.runtime.exchange import REFUSED, Answer, HTTPRequest

if TYPE_CHECKING:
    from k8slab.engine.network.stack import Stack

HEALTH_PORT, METRICS_PORT = 10256, 10249
"""The health check port, and the metrics port, which listens on localhost only."""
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
    """Return the response of a node's kube-proxy on one of its ports."""
    if not stack.proxy.running:
        return Answer(REFUSED)
    if request.port == HEALTH_PORT:
        return _health(stack, request.route)
    if request.port == METRICS_PORT and request.client.startswith("127."):
        if request.route == "/metrics":
            from k8slab.engine.network.proxy.metrics import exposition

            return Answer(200, exposition(stack), TEXT)
        pages = {"/healthz": "ok", "/proxyMode": stack.proxy.mode}
        return Answer(200, pages[request.route], TEXT) if request.route in pages else MISSING
    if request.port in stack.proxy.rules.by_health_port:
        return _service(stack, request.port)
    return Answer(REFUSED)


def takes_requests(stack: Stack, port: int) -> bool:
    """Return whether a node passes a load balancer's health check on HEALTH_PORT or a `healthCheckNodePort`."""
    return stack.powered and answer(stack, HTTPRequest("/healthz", port=port, client="", unheard=1)).status == 200


def is_balanced(stack: Stack) -> bool:
    """Return whether a node is a backend of cloud load balancers."""
    return stack.node is None or not excluded(stack.node)


def _health(stack: Stack, path: str) -> Answer:
    """Serve `/livez` or `/healthz`. Only `/healthz` fails for a node being deleted, so load balancers drain it."""
    if path not in ("/healthz", "/livez"):
        return MISSING
    day, _, hour = stack.clock.rfc3339_micro().removesuffix("Z").partition("T")
    times = '"lastUpdated": "{0}","currentTime": "{0}"'.format(f"{day} {hour} +0000 UTC")
    if path == "/livez":
        return Answer(200, f"{{{times}}}", JSON)
    stays = stack.node is None or not leaves(stack.node)
    return Answer(200 if stays else 503, f'{{{times}, "nodeEligible": {json.dumps(stays)}}}', JSON)


def _service(stack: Stack, number: int) -> Answer:
    """Serve a Service's health check, which reports its number of ready endpoints on this node."""
    rules = stack.proxy.rules
    name = rules.by_health_port[number]
    known = (each for port in rules.ports[name] for each in port.endpoints)
    here = len({each.address for each in known if each.ready and each.node == stack.name})
    headers = (*JSON, ("X-Load-Balancing-Endpoint-Weight", str(here)))
    return Answer(200 if here else 503, SERVICE.format(*map(json.dumps, name), here), headers)
