"""The listeners of a Gateway: their conditions, and the one that gets a request."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import Any

from k8slab.programs.plugins.addons.ingress import attachment
from k8slab.programs.plugins.addons.ingress.attachment import GROUP, PROTOCOLS, Spec
from k8slab.programs.plugins.addons.ingress.references import Condition, certificate_problem, unresolved
from k8slab.programs.plugins.addons.ingress.routing import Objects
from k8slab.programs.runtime.exchange import HTTPRequest

FINE = "No error found"


def conditions(known: Objects, gateway: Any, listener: Spec, ports: Collection[int]) -> list[Condition]:
    """Return a listener's conditions: Accepted, ResolvedRefs and Programmed. `ports` are the controller's."""
    refused = _refusal(listener, ports)
    broken = _certificates_problem(known, gateway, listener) or _selector_problem(listener)
    references = broken or _kinds_problem(listener)
    # An unsupported kind of route does not stop the HTTPRoutes of the same listener.
    no_routes = None if attachment.takes_http_routes(listener) else references
    cause = parameters_problem(gateway) or refused or broken or no_routes
    problems = {
        "Accepted": refused,
        "ResolvedRefs": references,
        "Programmed": cause and Condition("Programmed", "Invalid", cause.message, False),
    }
    return [problem or Condition(name, name, FINE) for name, problem in problems.items()]


def is_programmed(found: list[Condition]) -> bool:
    """Return whether a listener with these conditions serves requests."""
    return any(each.type == "Programmed" and each.holds for each in found)


def for_request(known: Objects, controller: str, request: HTTPRequest, host: str) -> Iterator[tuple[Any, Spec]]:
    """Yield each Gateway that takes a request, with its most specific listener for the host."""
    wanted = ("HTTPS" if request.tls or request.protocol == "tls" else "HTTP", request.port)
    for gateway in attachment.gateways(known, controller):
        fitting = [
            each
            for each in gateway.spec.get("listeners") or ()
            if (each.get("protocol"), each.get("port")) == wanted
            and attachment.is_host(each.get("hostname") or "", host)
            and is_programmed(conditions(known, gateway, each, [request.port]))
        ]
        best = max((attachment.specificity(each.get("hostname")) for each in fitting), default=None)
        # The definitions in an older saved lab allow two listeners with the same host name.
        yield from ((gateway, each) for each in fitting if attachment.specificity(each.get("hostname")) == best)


def parameters_problem(gateway: Any) -> Condition | None:
    """Return why a Gateway's `parametersRef` is invalid, if it has one. The controller supports no kind for it."""
    reference = (gateway.spec.get("infrastructure") or {}).get("parametersRef")
    if not isinstance(reference, dict):
        return None
    message = f"Unsupported parametersRef group/kind: {reference.get('group')}/{reference.get('kind')}"
    return Condition("Accepted", "InvalidParameters", message, False)


def _refusal(listener: Spec, ports: Collection[int]) -> Condition | None:
    """Return why the controller does not accept a listener, or None if it does."""
    name, port, protocol, tls = (listener.get(key) for key in ("name", "port", "protocol", "tls"))
    if protocol not in PROTOCOLS:
        reason, message = "UnsupportedProtocol", f'Unsupported listener protocol "{protocol}"'
    elif port not in ports:
        reason = "PortUnavailable"
        message = (
            f'Cannot find entryPoint for Gateway: no matching entryPoint for port {port} and protocol "{protocol}"'
        )
    elif protocol == "HTTPS" and tls is None:
        reason = "InvalidTLSConfiguration"
        message = f'No TLS configuration for Gateway Listener {name}:{port} and protocol "{protocol}"'
    else:
        return None
    return Condition("Accepted", reason, message, False)


def _certificates_problem(known: Objects, gateway: Any, listener: Spec) -> Condition | None:
    """Return the first problem with the certificates of an HTTPS listener, or None."""
    if listener.get("protocol") != "HTTPS":
        return None
    references = (listener.get("tls") or {}).get("certificateRefs")
    if not references:
        return unresolved("InvalidCertificateRef", "One TLS CertificateRef is required in Terminate mode")
    return next(filter(None, (certificate_problem(known, gateway, each) for each in references)), None)


def _selector_problem(listener: Spec) -> Condition | None:
    """Return a condition if the namespace selector in a listener's `allowedRoutes` is invalid, or None."""
    if attachment.namespace_selector(listener) is not None:
        return None
    return unresolved("InvalidRouteNamespacesSelector", "Invalid route namespaces selector: malformed selector")


def _kinds_problem(listener: Spec) -> Condition | None:
    """Return the first unsupported kind in a listener's `allowedRoutes` as a condition, or None."""
    for group, kind in attachment.allowed_kinds(listener):
        if (group, kind) != (GROUP, "HTTPRoute"):
            message = f'Listener protocol "{listener.get("protocol")}" does not support RouteGroupKind {group}/{kind}'
            return unresolved("InvalidRouteKinds", message)
    return None
