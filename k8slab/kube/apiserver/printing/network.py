"""Table cells of Services, Ingresses and other networking resources."""

from __future__ import annotations

from typing import Any

from k8slab.kube.apiserver.printing.cells import NONE, UNSET, Now, labels_text, selector_cell

SHOWN = 3


def service(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a Service."""
    spec = obj.spec
    ips = spec.clusterIPs or ((spec.clusterIP,) if spec.clusterIP else ())
    return [
        obj.metadata.name,
        spec.type,
        ips[0] if ips and ips[0] else NONE,
        _external(obj),
        _ports(spec.ports or ()),
        now.age(obj),
        labels_text(spec.selector),
    ]


def _ports(ports: tuple[Any, ...]) -> str:
    pieces = [
        f"{port.port}:{port.nodePort}/{port.protocol}" if port.nodePort else f"{port.port}/{port.protocol}"
        for port in ports
    ]
    return ",".join(pieces) or NONE


def _external(obj: Any) -> str:
    spec = obj.spec
    own = list(spec.externalIPs or ())
    if spec.type == "ExternalName":
        return spec.externalName
    if spec.type != "LoadBalancer":
        return ",".join(own) or NONE
    balancers = _balancers(obj)
    if balancers:
        return ",".join([*balancers, *own])
    return ",".join(own) or "<pending>"


def _balancers(obj: Any) -> list[str]:
    """Return the sorted load balancer IP addresses or hostnames of a Service or Ingress."""
    status = obj.status.loadBalancer if obj.status is not None else None
    ingress = (status.ingress if status is not None else None) or ()
    return sorted({each.ip or each.hostname for each in ingress if each.ip or each.hostname})


def endpoints(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of an Endpoints object."""
    found = []
    for subset in obj.subsets or ():
        addresses = subset.addresses or ()
        if not subset.ports:
            found += [address.ip for address in addresses]
        for port in subset.ports or ():
            found += [_joined(address.ip, port.port) for address in addresses]
    return [obj.metadata.name, _some(found) if obj.subsets else NONE, now.age(obj)]


def _joined(ip: str, port: int) -> str:
    return f"[{ip}]:{port}" if ":" in ip else f"{ip}:{port}"


def _some(items: list[str]) -> str:
    """Format the first three items, followed by a count of the rest."""
    more = len(items) - SHOWN
    return ",".join(items[:SHOWN]) + (f" + {more} more..." if more > 0 else "")


def _slice_port(port: Any) -> str:
    return "*" if port.port is None and port.name is None else str(port.port or port.name)


def endpoint_slice(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of an EndpointSlice."""
    ports = [_slice_port(port) for port in obj.ports or ()]
    addresses = [address for each in obj.endpoints or () for address in each.addresses or ()]
    return [
        obj.metadata.name,
        obj.addressType,
        _some(ports) or UNSET,
        _some(addresses) or UNSET,
        now.age(obj),
    ]


def ingress(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of an Ingress."""
    spec = obj.spec
    name = NONE if spec.ingressClassName is None else spec.ingressClassName
    return [
        obj.metadata.name,
        name,
        _hosts(spec.rules or ()),
        ",".join(_balancers(obj)),
        "80, 443" if spec.tls else "80",
        now.age(obj),
    ]


def _hosts(rules: tuple[Any, ...]) -> str:
    """Format the first three hosts. Rules without a host are counted but not shown."""
    shown: list[str] = []
    is_cut = False
    for rule in rules:
        is_cut = is_cut or len(shown) == SHOWN
        if rule.host and not is_cut:
            shown.append(rule.host)
    more = f" + {len(rules) - SHOWN} more..." if is_cut else ""
    return ",".join(shown) + more or "*"


def ingress_class(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of an IngressClass."""
    is_default = (obj.metadata.annotations or {}).get("ingressclass.kubernetes.io/is-default-class") == "true"
    name = f"{obj.metadata.name} (default)" if is_default else obj.metadata.name
    parameters = obj.spec.parameters
    shown = NONE
    if parameters is not None:
        kind = parameters.kind if parameters.apiGroup is None else f"{parameters.kind}.{parameters.apiGroup}"
        shown = f"{kind}/{parameters.name}"
    return [name, obj.spec.controller, shown, now.age(obj)]


def network_policy(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a NetworkPolicy."""
    return [obj.metadata.name, selector_cell(obj.spec.podSelector), now.age(obj)]


def ip_address(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of an IPAddress. As in the real server, they include an age that has no column."""
    ref, shown = obj.spec.parentRef if obj.spec is not None else None, NONE
    if ref is not None:
        resource = f"{ref.resource}.{ref.group}" if ref.group else ref.resource
        shown = "/".join(part for part in (resource.lower(), ref.namespace, ref.name) if part)
    return [obj.metadata.name, shown, now.age(obj)]


def service_cidr(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a ServiceCIDR."""
    return [obj.metadata.name, ",".join((obj.spec.cidrs if obj.spec is not None else None) or ()), now.age(obj)]
