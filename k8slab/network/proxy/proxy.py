"""The kube-proxy of one node: which rules the node has, and which clients stay with whom."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import msgspec

from k8slab.machine.proxy_mode import IPTABLES
from k8slab.network.proxy.rulebook import Rulebook
from k8slab.network.proxy.rules import Endpoint, Rules, ServicePort
from k8slab.sim.clock import SECOND, Clock


class Proxy:
    """While it runs, the node's rules follow the cluster; when it stops, they stay as they are.

    Args:
        rulebook: what all proxies know that run.
        clock: the lab's.

    Attributes:
        running: there is a process that keeps the rules up to date.
        mode: in whose words it writes them, IPTABLES or NFTABLES.
        hears: it reaches the API server, and knows what there is.
    """

    __slots__ = ("_clients", "_clock", "_kept", "_rulebook", "hears", "mode", "running")

    def __init__(self, rulebook: Rulebook, clock: Clock, running: bool = True) -> None:
        self._rulebook, self._clock = rulebook, clock
        self._kept = Rules()
        self._clients: dict[tuple[str, str, str], tuple[str, int]] = {}
        self.running = running
        self.hears = True
        self.mode = IPTABLES

    @property
    def rules(self) -> Rules:
        """The rules that the node has now."""
        return self._rulebook.rules if self.running and self.hears else self._kept

    def stop(self) -> None:
        """The process ends; its rules stay."""
        self._kept, self.running = self.rules, False

    def start(self, mode: str = IPTABLES) -> None:
        """The process runs, and writes the rules anew as soon as it knows the Services."""
        self.running, self.mode = True, mode

    def hear(self, hears: bool) -> None:
        """The API server is reached, or not any more."""
        self._kept, self.hears = self.rules, hears

    def forget(self) -> None:
        """The machine has lost its power, and with it all rules."""
        self.running = False
        self._kept = Rules()
        self._clients.clear()

    def dump(self) -> dict[str, Any]:
        """What is there: the rules, where nobody keeps them up to date, and which clients stay with whom."""
        fresh = self.running and self.hears
        kept = None if fresh else [port for ports in self._kept.ports.values() for port in ports]
        return {"running": self.running, "rules": kept, "clients": [[*key, *to] for key, to in self._clients.items()]}

    def resume(self, record: dict[str, Any]) -> None:
        """Have what `dump` tells of."""
        self.running = record["running"]
        if record["rules"] is not None:
            self._kept = Rules.of_ports(msgspec.convert(record["rules"], list[ServicePort]))
        self._clients = {(name, kind, client): (to, since) for name, kind, client, to, since in record["clients"]}

    def kept_for(self, port: ServicePort, client: str, among: Iterable[Endpoint]) -> Endpoint | None:
        """With whom a client stays (`sessionAffinity: ClientIP`); None where it chooses anew."""
        address, since = self._clients.get((port.full_name, port.protocol, client), ("", 0))
        if not address or self._clock.now - since > port.affinity * SECOND:
            return None
        found = next((each for each in among if each.address == address), None)
        if found is not None:
            self.keep(port, client, found)
        return found

    def keep(self, port: ServicePort, client: str, endpoint: Endpoint) -> None:
        """A client stays with an endpoint from now on."""
        self._clients[port.full_name, port.protocol, client] = (endpoint.address, self._clock.now)
