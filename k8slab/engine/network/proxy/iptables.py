"""kube-proxy's rules in the format of `iptables-save` (pkg/proxy/iptables/proxier.go)."""

from __future__ import annotations

from base64 import b32encode
from collections.abc import Iterator, Sequence
from hashlib import sha256
from typing import NamedTuple

from k8slab.engine.network.proxy.rules import Choice, Endpoint, Rules, ServicePort, choice

HASH = 16
KERNEL = 1 << 31
"""The denominator with which the kernel stores a probability."""
MASQUERADE = (
    '-A KUBE-POSTROUTING -m comment --comment "kubernetes service traffic requiring SNAT" -j MASQUERADE --random-fully'
)
HEAD = (
    '-A PREROUTING -m comment --comment "kubernetes service portals" -j KUBE-SERVICES',
    '-A OUTPUT -m comment --comment "kubernetes service portals" -j KUBE-SERVICES',
    '-A POSTROUTING -m comment --comment "kubernetes postrouting rules" -j KUBE-POSTROUTING',
    "-A KUBE-MARK-MASQ -j MARK --set-xmark 0x4000/0x4000",
    "-A KUBE-POSTROUTING -m mark ! --mark 0x4000/0x4000 -j RETURN",
    "-A KUBE-POSTROUTING -j MARK --set-xmark 0x4000/0x0",
    MASQUERADE,
)
LAST = (
    '-A KUBE-SERVICES -m comment --comment "kubernetes service nodeports; NOTE: this must be the last rule in this '
    'chain" -m addrtype --dst-type LOCAL -j KUBE-NODEPORTS'
)
USUAL = {
    "filter": ("INPUT", "FORWARD", "OUTPUT", "KUBE-EXTERNAL-SERVICES", "KUBE-FORWARD", "KUBE-NODEPORTS",
               "KUBE-PROXY-FIREWALL", "KUBE-SERVICES"),
    "nat": ("PREROUTING", "INPUT", "OUTPUT", "POSTROUTING", "KUBE-MARK-MASQ", "KUBE-NODEPORTS", "KUBE-POSTROUTING",
            "KUBE-SERVICES"),
}  # fmt: skip
NEW = "-m conntrack --ctstate NEW -m comment --comment"
GUARD = f'{NEW} "kubernetes load balancer firewall" -j KUBE-PROXY-FIREWALL'
OUTER = f'{NEW} "kubernetes externally-visible service portals" -j KUBE-EXTERNAL-SERVICES'
PORTALS = f'{NEW} "kubernetes service portals" -j KUBE-SERVICES'
FILTER = (
    f"-A INPUT {GUARD}",
    '-A INPUT -m comment --comment "kubernetes health check service ports" -j KUBE-NODEPORTS',
    f"-A INPUT {OUTER}",
    f"-A FORWARD {GUARD}",
    '-A FORWARD -m comment --comment "kubernetes forwarding rules" -j KUBE-FORWARD',
    f"-A FORWARD {PORTALS}",
    f"-A FORWARD {OUTER}",
    f"-A OUTPUT {GUARD}",
    f"-A OUTPUT {PORTALS}",
    "-A KUBE-FORWARD -m conntrack --ctstate INVALID -j DROP",
    '-A KUBE-FORWARD -m comment --comment "kubernetes forwarding rules" -m mark --mark 0x4000/0x4000 -j ACCEPT',
    '-A KUBE-FORWARD -m comment --comment "kubernetes forwarding conntrack rule" -m conntrack --ctstate '
    "RELATED,ESTABLISHED -j ACCEPT",
)


def chain(kind: str, port: ServicePort, endpoint: Endpoint | None = None) -> str:
    """Return a chain name: `KUBE-SVC-`, `KUBE-SVL-`, `KUBE-EXT-`, `KUBE-FW-`, or `KUBE-SEP-` for an endpoint."""
    text = port.full_name + port.protocol.lower()
    if endpoint is not None:
        text += f"{endpoint.address}:{endpoint.port}"
    return f"KUBE-{kind}-{b32encode(sha256(text.encode()).digest()).decode()[:HASH]}"


def probability(left: int) -> str:
    """Format the probability of choosing the first of `left` remaining endpoints, rounded as in the kernel.

    >>> probability(3), probability(2)
    ('0.33333333349', '0.50000000000')
    """
    return f"{round(KERNEL * round(1 / left, 10)) / KERNEL:.11f}"


def choice_rule(port: ServicePort, among: Sequence[Endpoint], index: int, local: bool = False) -> str:
    """Return the rule that chooses one of several endpoints."""
    found, left = among[index], len(among) - index
    chance = f" -m statistic --mode random --probability {probability(left)}" if left > 1 else ""
    return f"-A {chain('SVL' if local else 'SVC', port)} {_to(port, found)}{chance} -j {chain('SEP', port, found)}"


def refusal(port: ServicePort, dropped: bool, external: bool) -> str:
    """Return the REJECT or DROP rule for a port without endpoints."""
    what = "has no local endpoints" if dropped else "has no endpoints"
    where, address, number = "KUBE-SERVICES", f" -d {port.address}/32", port.port
    if external:
        where, address, number = "KUBE-EXTERNAL-SERVICES", " -m addrtype --dst-type LOCAL", port.node_port
    how = "DROP" if dropped else "REJECT --reject-with icmp-port-unreachable"
    comment = f'-m comment --comment "{port.full_name} {what}"'
    return f"-A {where}{address} {_proto(port)} {comment} {_dport(port, number)} -j {how}"


def save(rules: Rules, node: str, zone: str, pods: str) -> str:
    """Return a node's rules as `iptables-save` prints them.

    Args:
        rules: the rules of the node's kube-proxy.
        node, zone: the node's name and zone.
        pods: the cluster's Pod CIDR.
    """
    ports = [port for name in sorted(rules.ports) for port in rules.ports[name]]
    filters = [rule for port in ports for rule in _filters(port, choice(port, node, zone, port.internal_local))]
    found = [_written(rules, port, node, zone, pods) for port in ports if choice(port, node, zone).endpoints]
    chains = {name: lines for each in found for name, lines in each.chains}
    nat = [*HEAD, *(rule for each in found for rule in each.node_ports), *(r for each in found for r in each.portals)]
    nat += [LAST, *(rule for name in sorted(chains) for rule in chains[name])]
    return _table("filter", (), [*FILTER, *filters]) + _table("nat", sorted(chains), nat)


class Written(NamedTuple):
    """The rules for one port of a Service: in KUBE-SERVICES, in KUBE-NODEPORTS, and in chains of its own."""

    portals: tuple[str, ...]
    node_ports: tuple[str, ...]
    chains: tuple[tuple[str, tuple[str, ...]], ...]


def _written(rules: Rules, port: ServicePort, node: str, zone: str, pods: str) -> Written:
    """Return the rules for a port, cached if they are the same on all nodes."""
    if not port.same_everywhere:
        return _nat(port, node, zone, pods)
    key = f"{port.full_name}/{port.protocol}"
    known = rules.texts.get(key)
    if known is None or known[0] is not port:
        known = rules.texts[key] = (port, _nat(port, node, zone, pods))
    found: Written = known[1]
    return found


def _table(name: str, chains: Sequence[str], rules: Sequence[str]) -> str:
    own = (f":{each} {'ACCEPT' if not each.startswith('KUBE-') else '-'} [0:0]" for each in (*USUAL[name], *chains))
    return "\n".join((f"*{name}", *own, *rules, "COMMIT", ""))


def _filters(port: ServicePort, among: Choice) -> Iterator[str]:
    proto, number = _proto(port), _dport(port, port.port)
    for address in port.balancers if port.sources else ():
        comment = f'-m comment --comment "{port.full_name} traffic not accepted by {chain("FW", port)}"'
        yield f"-A KUBE-PROXY-FIREWALL -d {address}/32 {proto} {comment} {number} -j DROP"
    if port.health_port:
        comment = f'-m comment --comment "{port.namespace}/{port.service} health check node port"'
        yield f"-A KUBE-NODEPORTS -p tcp {comment} -m tcp --dport {port.health_port} -j ACCEPT"
    if not among.endpoints:
        yield refusal(port, among.dropped, False)
        if port.node_port:
            yield refusal(port, among.dropped, True)


def _nat(port: ServicePort, node: str, zone: str, pods: str) -> Written:
    everywhere, here = choice(port, node, zone).endpoints, choice(port, node, zone, True).endpoints
    service, local, outside = chain("SVC", port), chain("SVL", port), chain("EXT", port)
    proto, number = _proto(port), _dport(port, port.port)
    about = f'-m comment --comment "{port.full_name} cluster IP"'
    inner = local if port.internal_local else service
    portals = [f"-A KUBE-SERVICES -d {port.address}/32 {proto} {about} {number} -j {inner}"]
    guard = chain("FW", port)
    for address in port.externals:
        lent = address in port.balancers
        comment = f'-m comment --comment "{port.full_name} {"loadbalancer" if lent else "external"} IP"'
        to = guard if lent and port.sources else outside
        portals.append(f"-A KUBE-SERVICES -d {address}/32 {proto} {comment} {number} -j {to}")
    masked = f"! -s {pods} -d {port.address}/32 {proto} {about} {number} -j KUBE-MARK-MASQ"
    chains = {service: [f"-A {service} {masked}", *_choices(port, everywhere, False)]}
    ports = []
    if port.node_port:
        comment = f'-m comment --comment "{port.full_name}"'
        ports.append(f"-A KUBE-NODEPORTS {proto} {comment} {_dport(port, port.node_port)} -j {outside}")
    if port.node_port or port.externals:
        chains[outside] = _outside(port, pods, outside, service, local)
    if port.balancers and port.sources:
        allowed = f'-m comment --comment "{port.full_name} loadbalancer IP" -j {outside}'
        dropped = f'-m comment --comment "other traffic to {port.full_name} will be dropped by KUBE-PROXY-FIREWALL"'
        chains[guard] = [*(f"-A {guard} -s {each} {allowed}" for each in port.sources), f"-A {guard} {dropped}"]
    if port.internal_local or port.external_local:
        chains[local] = _choices(port, here, True) or [
            f'-A {local} -m comment --comment "{port.full_name} has no local endpoints" -j KUBE-MARK-DROP'
        ]
    for each in dict.fromkeys((*everywhere, *here)):
        chains[chain("SEP", port, each)] = _endpoint(port, each)
    return Written(tuple(portals), tuple(ports), tuple((name, tuple(lines)) for name, lines in chains.items()))


def _outside(port: ServicePort, pods: str, outside: str, service: str, local: str) -> list[str]:
    what = f"{port.full_name} external destinations"
    if not port.external_local:
        masked = f'-m comment --comment "masquerade traffic for {what}" -j KUBE-MARK-MASQ'
        return [f"-A {outside} {masked}", f"-A {outside} -j {service}"]
    own = "-m addrtype --src-type LOCAL"
    return [
        f'-A {outside} -s {pods} -m comment --comment "pod traffic for {what}" -j {service}',
        f'-A {outside} -m comment --comment "masquerade LOCAL traffic for {what}" {own} -j KUBE-MARK-MASQ',
        f'-A {outside} -m comment --comment "route LOCAL traffic for {what}" {own} -j {service}',
        f"-A {outside} -j {local}",
    ]


def _choices(port: ServicePort, among: Sequence[Endpoint], local: bool) -> list[str]:
    name, kept = chain("SVL" if local else "SVC", port), []
    if port.affinity:
        for each in among:
            own = chain("SEP", port, each)
            recent = f"-m recent --rcheck --seconds {port.affinity} --reap {_recent(own)}"
            kept.append(f"-A {name} {_to(port, each)} {recent} -j {own}")
    return [*kept, *(choice_rule(port, among, index, local) for index in range(len(among)))]


def _endpoint(port: ServicePort, each: Endpoint) -> list[str]:
    own, comment = chain("SEP", port, each), f'-m comment --comment "{port.full_name}"'
    recent = f" -m recent --set {_recent(own)}" if port.affinity else ""
    to = f"-m {port.protocol.lower()} -j DNAT --to-destination {each.address}:{each.port}"
    return [
        f"-A {own} -s {each.address}/32 {comment} -j KUBE-MARK-MASQ",
        f"-A {own} {_proto(port)} {comment}{recent} {to}",
    ]


def _recent(name: str) -> str:
    return f"--name {name} --mask 255.255.255.255 --rsource"


def _to(port: ServicePort, each: Endpoint) -> str:
    return f'-m comment --comment "{port.full_name} -> {each.address}:{each.port}"'


def _proto(port: ServicePort) -> str:
    return f"-p {port.protocol.lower()}"


def _dport(port: ServicePort, number: int) -> str:
    return f"-m {port.protocol.lower()} --dport {number}"
