"""The rules of a Gateway API controller. The causes are those of the Gateway API's conditions."""

from functools import cache

from k8slab import Lab
from k8slab.programs.plugins.addons.ingress import gateway_decisions as rules
from tests.engine.network.gateways import gateway, http, https, manifest, route
from tests.explain.walkthrough.rules.cases_network import after, service
from tests.explain.walkthrough.rules.harness import ACTION, Case

GROUP, TRAEFIK = "gateway.networking.k8s.io", "traefik.io/gateway-controller"
PARENT, BACKEND = "spec.parentRefs[0]", "spec.rules[0].backendRefs[0]"
LOCAL = {"group": GROUP, "kind": "Gateway", "name": "local"}
WEB = {"group": "", "kind": "Service", "name": "web", "port": 80, "weight": 1}


@cache
def _installed():
    lab = Lab(workers=1)
    lab.install("traefik", echo=False)
    return after(lab, "create namespace team", service(), gateway("local", http(hostname="shop.test")), 20)


def applied(*steps):
    return after(_installed().fork(), *steps, 2)


def routed(parent=LOCAL, backend=WEB, name="web", **spec):
    return applied(route(name, {"backendRefs": [backend]}, parents=[parent], **spec))


def to_backend(backend):
    return routed(backend=backend)


def of_class(name):
    return applied(gateway("new", http(), gatewayClassName=name))


def secure(references):
    return applied(gateway("new", https(certificate=references[0]) if references else http()))


def listening(protocol):
    return {"name": "a", "port": 80, "protocol": protocol, "allowedRoutes": {"namespaces": {"from": "Same"}}}


# fmt: off
CASES = [
    Case(rules.CLASS_ACCEPTED, lambda name: applied(manifest("GatewayClass", "new", {"controllerName": name})),
         "spec.controllerName", TRAEFIK, "example.com/other", "accepts GatewayClass new"),
    Case(rules.PROGRAMMED, of_class, "spec.gatewayClassName", "traefik", "typo", "serves the listeners of Gateway new"),
    Case(rules.NO_CLASS, of_class, "spec.gatewayClassName", "typo", "traefik", "no GatewayClass of that name"),
    Case(rules.PORT_UNAVAILABLE, lambda port: applied(gateway("new", http(port=port))), "spec.listeners[0].port", 81,
         80, "listener http of Gateway new.*port is 81"),
    Case(rules.BAD_CERTIFICATE, secure, "spec.listeners[0].tls.certificateRefs",
         [{"group": "", "kind": "Secret", "name": "missing"}], None, "no certificate",
         ("gateway/new", "spec.listeners[0].tls", None)),
    Case(rules.BAD_LISTENER, lambda listener: applied(gateway("new", listener)), "spec.listeners[0]", listening("UDP"),
         listening("HTTP"), "Accepted is False.*UnsupportedProtocol"),
    Case(rules.ATTACHED, routed, PARENT, LOCAL, LOCAL | {"name": "typo"}, "attaches HTTPRoute web.*Gateway local"),
    Case(rules.NO_GATEWAY, routed, PARENT, LOCAL | {"name": "typo"}, LOCAL, "Gateway typo.*default has no Gateway"),
    Case(rules.NO_LISTENER, routed, PARENT, LOCAL | {"sectionName": "typo"}, LOCAL, "no listener.*sectionName"),
    Case(rules.NOT_ALLOWED, lambda home: routed(LOCAL | {"namespace": "default"}, name=f"{home}/web"),
         "metadata.namespace", "team", "default", "namespace team .allowedRoutes", ACTION),
    Case(rules.OTHER_HOSTS, lambda hosts: routed(hostnames=hosts), "spec.hostnames", ["other.test"], ["shop.test"],
         "matches other.test"),
    Case(rules.NO_SERVICE, to_backend, BACKEND, WEB | {"name": "typo"}, WEB, "backend typo.*has no Service"),
    Case(rules.NO_PORT, to_backend, BACKEND, WEB | {"port": 81}, WEB, "no port 81"),
    Case(rules.NOT_GRANTED, to_backend, BACKEND, WEB | {"namespace": "team"}, WEB, "team, where no ReferenceGrant"),
    Case(rules.NOT_A_SERVICE, to_backend, BACKEND, WEB | {"kind": "Pod"}, WEB, "only Services"),
]
# fmt: on
