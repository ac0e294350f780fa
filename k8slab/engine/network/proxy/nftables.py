"""kube-proxy's rules in the format of `nft list ruleset` (pkg/proxy/nftables/proxier.go)."""

from __future__ import annotations

import re
from base64 import b32encode
from collections.abc import Iterable, Iterator, Sequence
from hashlib import sha256

from k8slab.engine.network.proxy.rules import Endpoint, Rules, ServicePort, choice

HASH = 8
VERDICTS = "type ipv4_addr . inet_proto . inet_service : verdict"
NODE_VERDICTS = "type inet_proto . inet_service : verdict"
MASQUERADE = "masquerade fully-random"
HOOKS = {
    "filter-prerouting": ("filter hook prerouting priority dstnat - 10", ["ct state new jump firewall-check"]),
    "filter-forward": (
        "filter hook forward priority dstnat - 10",
        ["ct state new jump service-endpoints-check", "ct state new jump cluster-ips-check"],
    ),
    "filter-input": (
        "filter hook input priority dstnat - 10",
        ["ct state new jump nodeport-endpoints-check", "ct state new jump service-endpoints-check"],
    ),
    "filter-output": (
        "filter hook output priority dstnat - 10",
        ["ct state new jump service-endpoints-check", "ct state new jump firewall-check"],
    ),
    "filter-output-post-dnat": ("filter hook output priority -90", ["ct state new jump cluster-ips-check"]),
    "nat-prerouting": ("nat hook prerouting priority dstnat", ["jump services"]),
    "nat-output": ("nat hook output priority dstnat", ["jump services"]),
    "nat-postrouting": ("nat hook postrouting priority srcnat", ["jump masquerading"]),
}
"""The base chains, each with its hook and rules."""


def chain(kind: str, port: ServicePort, endpoint: Endpoint | None = None) -> str:
    """Return a chain name: `service-`, `external-`, or `endpoint-` for an endpoint."""
    name = f"{port.namespace}/{port.service}/{port.protocol.lower()}/{port.name}"
    if endpoint is not None:
        name += f"__{endpoint.address}/{endpoint.port}"
    return f"{kind}-{b32encode(sha256(name.encode()).digest()).decode()[:HASH]}-{name}"


def choice_rule(port: ServicePort, among: Sequence[Endpoint], index: int, local: bool = False) -> str:
    """Return the rule that chooses one of several endpoints."""
    return f"numgen random mod {len(among)} vmap {{ {index} : goto {chain('endpoint', port, among[index])} }}"


def refusal(port: ServicePort, dropped: bool, external: bool) -> str:
    """Return the map element that rejects or drops traffic to a port without endpoints."""
    how, name = "drop" if dropped else "goto reject-chain", f'comment "{port.full_name}"'
    if external:
        return f"no-endpoint-nodeports: {port.protocol.lower()} . {port.node_port} {name} : {how}"
    return f"no-endpoint-services: {_key(port)} {name} : {how}"


def ruleset(rules: Rules, node: str, zone: str, pods: str, address: str, services: str) -> str:
    """Return a node's rules as `nft list ruleset` prints them.

    Args:
        rules: the rules of the node's kube-proxy.
        node, zone, address: the node's name, zone and IP address.
        pods, services: the cluster's Pod CIDR and Service CIDR.
    """
    ports = [port for name in sorted(rules.ports) for port in rules.ports[name]]
    found = [(port, choice(port, node, zone, port.internal_local)) for port in ports]
    served = [port for port, among in found if among.endpoints]
    refused = [(port, "drop" if among.dropped else "goto reject-chain") for port, among in found if not among.endpoints]
    parts = [
        _set("set cluster-ips", "type ipv4_addr", dict.fromkeys(port.address for port in ports)),
        _set("set nodeport-ips", "type ipv4_addr", [address]),
        _set("map no-endpoint-services", VERDICTS, [
            f'{_key(port)} comment "{port.full_name}" : {how}' for port, how in refused
        ]),
        _set("map no-endpoint-nodeports", NODE_VERDICTS, [
            f'{p.protocol.lower()} . {p.node_port} comment "{p.full_name}" : {how}' for p, how in refused if p.node_port
        ]),
        _set("map firewall-ips", VERDICTS, [
            f'{_key(port, address)} comment "{port.full_name}" : goto {chain("firewall", port)}'
            for port in ports if port.sources for address in port.balancers
        ]),
        _set("map service-ips", VERDICTS, [each for port in served for each in _targets(port)]),
        _set("map service-nodeports", NODE_VERDICTS, [
            f"{port.protocol.lower()} . {port.node_port} : goto {chain('external', port)}"
            for port in served if port.node_port
        ]),
        *_usual(services),
        *(part for port in served for part in _chains(port, node, zone, pods)),
        *(_block(f"chain {chain('firewall', port)}", [f"ip saddr != {{ {', '.join(port.sources)} }} drop"])
          for port in ports if port.sources and port.balancers),
    ]  # fmt: skip
    return 'table ip kube-proxy {\n\tcomment "rules for kube-proxy"\n\n' + "\n".join(parts) + "}\n"


def _block(head: str, lines: Iterable[str]) -> str:
    return f"\t{head} {{\n" + "".join(f"\t\t{line}\n" for line in lines) + "\t}\n"


def _set(head: str, kind: str, elements: Iterable[str]) -> str:
    text = ",\n\t\t\t     ".join(elements)
    return _block(head, [kind, *([f"elements = {{ {text} }}"] if text else [])])


def _key(port: ServicePort, address: str = "") -> str:
    return f"{address or port.address} . {port.protocol.lower()} . {port.port}"


def _targets(port: ServicePort) -> Iterator[str]:
    yield f"{_key(port)} : goto {chain('service', port)}"
    for address in port.externals:
        yield f"{_key(port, address)} : goto {chain('external', port)}"


def _usual(services: str) -> Iterator[str]:
    for name, (hook, rules) in HOOKS.items():
        yield _block(f"chain {name}", [f"type {hook}; policy accept;", *rules])
    yield _block("chain mark-for-masquerade", ["meta mark set meta mark | 0x00004000"])
    masked = ["meta mark & 0x00004000 == 0x00000000 return", "meta mark set meta mark ^ 0x00004000"]
    yield _block("chain masquerading", [*masked, MASQUERADE])
    yield _block("chain reject-chain", ["reject"])
    yield _block("chain firewall-check", ["ip daddr . meta l4proto . th dport vmap @firewall-ips"])
    yield _block("chain service-endpoints-check", ["ip daddr . meta l4proto . th dport vmap @no-endpoint-services"])
    nodes = "ip daddr @nodeport-ips meta l4proto . th dport vmap"
    yield _block("chain nodeport-endpoints-check", [f"{nodes} @no-endpoint-nodeports"])
    invalid = 'ip daddr @cluster-ips reject comment "Reject traffic to invalid ports of ClusterIPs"'
    unknown = f'ip daddr {services} drop comment "Drop traffic to unallocated ClusterIPs"'
    yield _block("chain cluster-ips-check", [invalid, unknown])
    yield _block(
        "chain services", ["ip daddr . meta l4proto . th dport vmap @service-ips", f"{nodes} @service-nodeports"]
    )


def _chains(port: ServicePort, node: str, zone: str, pods: str) -> Iterator[str]:
    among = choice(port, node, zone, port.internal_local).endpoints
    proto, service = port.protocol.lower(), chain("service", port)
    masked = f"ip daddr {port.address} {proto} dport {port.port} ip saddr != {pods} jump mark-for-masquerade"
    yield _block(f"chain {service}", [masked, *_kept(port, among), _numbered(port, among)])
    if port.node_port or port.externals:
        yield _block(f"chain {chain('external', port)}", _outside(port, node, pods, service))
    for each in among:
        rules = [f"ip saddr {each.address} jump mark-for-masquerade"]
        if port.affinity:
            rules.append(f"update @{chain('affinity', port, each)} {{ ip saddr }}")
        rules.append(f"meta l4proto {proto} dnat to {each.address}:{each.port}")
        yield _block(f"chain {chain('endpoint', port, each)}", rules)


def _outside(port: ServicePort, node: str, pods: str, service: str) -> list[str]:
    if not port.external_local:
        return ["jump mark-for-masquerade", f"goto {service}"]
    own, local = "fib saddr type local", choice(port, node, local=True).endpoints
    return [
        f'ip saddr {pods} goto {service} comment "short-circuit pod traffic"',
        f'{own} jump mark-for-masquerade comment "masquerade local traffic"',
        f'{own} goto {service} comment "short-circuit local traffic"',
        *([_numbered(port, local)] if local else []),
    ]


def _kept(port: ServicePort, among: Sequence[Endpoint]) -> Iterator[str]:
    """Yield the session affinity rules of a port."""
    for each in among if port.affinity else ():
        yield f"ip saddr @{chain('affinity', port, each)} goto {chain('endpoint', port, each)}"


def _numbered(port: ServicePort, among: Sequence[Endpoint]) -> str:
    cases = ", ".join(f"{number} : goto {chain('endpoint', port, each)}" for number, each in enumerate(among))
    return f"numgen random mod {len(among)} vmap {{ {cases} }}"


WORDS = (
    (r" ! -s (\S+)", r" ip saddr != \1"),
    (r" -s (\S+?)(?:/32)?(?= |$)", r" ip saddr \1"),
    (r" -d (\S+?)(?:/32)?(?= |$)", r" ip daddr \1"),
    (r" -p (\w+)", r" meta l4proto \1"),
    (r" -m addrtype --dst-type LOCAL", " fib daddr type local"),
    (r" -m addrtype --src-type LOCAL", " fib saddr type local"),
    (r" -m (?:tcp|udp|sctp) --dport (\d+)", r" th dport \1"),
    (r" -m conntrack --ctstate (\S+)", lambda found: f" ct state {found[1].lower()}"),
    (r" -m statistic .*?--probability \S+", ' xt match "statistic"'),
    (r" -m recent .*?--rsource", ' xt match "recent"'),
    (r" -m mark ! --mark \S+", " meta mark & 0x00004000 != 0x00004000"),
    (r" -m mark --mark \S+", " meta mark & 0x00004000 == 0x00004000"),
    (r" -m (?:tcp|udp|sctp)(?= )", ""),
    (r" -j DNAT --to-destination (\S+)", r" counter packets 0 bytes 0 dnat to \1"),
    (r" -j MARK --set-xmark 0x4000/0x4000", " counter packets 0 bytes 0 meta mark set mark or 0x4000"),
    (r" -j MARK --set-xmark 0x4000/0x0", " counter packets 0 bytes 0 meta mark set mark xor 0x4000"),
    (r" -j MASQUERADE --random-fully", " counter packets 0 bytes 0 masquerade fully-random"),
    (r" -j REJECT.*", " counter packets 0 bytes 0 reject"),
    (r" -j (ACCEPT|DROP|RETURN)$", lambda found: f" counter packets 0 bytes 0 {found[1].lower()}"),
    (r" -j (\S+)$", r" counter packets 0 bytes 0 jump \1"),
)
"""Patterns of iptables syntax, each with its nft equivalent."""


def translated(saved: str) -> str:
    """Translate the output of `iptables-save` to what `nft list ruleset` prints for the same rules."""
    text = ""
    for name, body in re.findall(r"^\*(\w+)\n(.*?)^COMMIT$", saved, re.S | re.M):
        text += f"# Warning: table ip {name} is managed by iptables-nft, do not touch!\ntable ip {name} {{\n"
        chains: dict[str, list[str]] = {found: [] for found in re.findall(r"^:(\S+)", body, re.M)}
        for where, rule in re.findall(r"^-A (\S+)(.*)$", body, re.M):
            comment = re.search(r' -m comment --comment ("[^"]*")', rule)
            rule = rule.replace(comment[0], "") if comment else rule
            for pattern, words in WORDS:
                rule = re.sub(pattern, words, rule)
            rule = rule.strip() or "counter packets 0 bytes 0"
            chains.setdefault(where, []).append(f"{rule} comment {comment[1]}" if comment else rule)
        text += "\n".join(_block(f"chain {where}", rules) for where, rules in chains.items()) + "}\n"
    return text
