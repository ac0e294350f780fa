"""The Ingresses, Gateways and routes of the traffic diagram, with links to the Services behind them."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from k8slab.base.i18n import _
from k8slab.explain.analysis.fields import field, matches
from k8slab.explain.analysis.graph import Key, named_by
from k8slab.explain.views.diagram.model import BAD, PLAIN, Box, Link, in_order, name_of, title_of
from k8slab.kube.api.scheme import NoMatch

_GATEWAY_API = "gateway.networking.k8s.io"
_RESOURCES = (f"gateways.{_GATEWAY_API}", f"httproutes.{_GATEWAY_API}", f"grpcroutes.{_GATEWAY_API}", "ingresses")
#: The diagram shows at most this many objects of each of these resources.
MAX_ROUTES = 12
_HOSTS = ("spec.rules[].host", "spec.hostnames[]", "spec.listeners[].hostname")
_ADDRESSES = ("status.loadBalancer.ingress[].ip", "status.addresses[].value")
_CONDITIONS = ("status.conditions[]", "status.parents[].conditions[]")


def route_boxes(snapshot: Any, namespace: str, services: Sequence[Any]) -> tuple[list[Box], list[Link]]:
    """Return a box for each Gateway, route and Ingress, and links in the direction of requests.

    A link from one of ``services`` means that the Service has the object's address: it is the controller's entrance.
    """
    listed = [in_order(_list(snapshot, resource)) for resource in _RESOURCES]
    gateways = {name_of(one) for one in listed[0]}
    own = [[one for one in each if namespace in ("", one.metadata.namespace)][:MAX_ROUTES] for each in listed]
    # A route's Gateway is often in another namespace.
    parents = {_name(each.target) for one in (*own[1], *own[2]) for each in named_by(one)}
    own[0] += [one for one in listed[0] if name_of(one) in parents and one not in own[0]]
    entrances = {address: name_of(one) for one in services for address in _values(one, (*_ADDRESSES, "spec.clusterIP"))}
    boxes, links = [], []
    for obj in (one for each in own for one in each):
        name, problems = name_of(obj), _problems(obj)
        links += [Link(entrances[each], name, "routes") for each in _values(obj, _ADDRESSES) if each in entrances]
        for key in dict.fromkeys(reference.target for reference in named_by(obj)):
            if key.kind == "Service" and snapshot.get("services", key.namespace, key.name) is not None:
                links.append(Link(name, _name(key), "routes"))
            elif _name(key) in gateways:
                links += [Link(_name(key), name, "routes")] * (not _is_rejected(obj, key))
            elif key.kind in ("Service", "Gateway"):
                problems.insert(0, _("{kind} {name} does not exist").format(kind=key.kind, name=key.name))
        hosts = _values(obj, _HOSTS)
        note = ", ".join((obj.kind, *(problems[:1] or hosts[:2])))
        about = "\n".join((f"{obj.kind} {obj.metadata.name}", *hosts, *_values(obj, _ADDRESSES), *problems))
        boxes.append(Box(name, title_of(obj), note, about, BAD if problems else PLAIN))
    return boxes, links


def _list(snapshot: Any, resource: str) -> Sequence[Any]:
    try:
        found: Sequence[Any] = snapshot.list(resource)
    except NoMatch:  # the Gateway API is not installed
        return ()
    return found


def _name(key: Key) -> str:
    return f"{key.kind.lower()}/{key.namespace}/{key.name}"


def _values(obj: Any, patterns: Sequence[str]) -> list[Any]:
    return [value for pattern in patterns for _path, value in matches(obj, pattern) if value]


def _problems(obj: Any) -> list[str]:
    """Return the reasons of the conditions that are not true."""
    failed = [one for one in _values(obj, _CONDITIONS) if field(one, "status") != "True"]
    return list(dict.fromkeys(str(field(one, "reason") or field(one, "type")) for one in failed))


def _is_rejected(route: Any, gateway: Key) -> bool:
    return any(
        field(condition, "type") == "Accepted" and field(condition, "status") == "False"
        for parent in _values(route, ("status.parents[]",))
        if field(parent, "parentRef.name") == gateway.name
        for condition in field(parent, "conditions") or ()
    )
