"""One node's kube-proxy: its rules and its session affinity state."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import msgspec

from k8slab.base.sim.clock import SECOND, Clock
from k8slab.engine.network.proxy.rulebook import Rulebook
from k8slab.engine.network.proxy.rules import Endpoint, Rules, ServicePort
from k8slab.programs.machine.proxy_mode import IPTABLES


class Proxy:
    """One node's kube-proxy. Its rules follow the cluster while it runs, and stay as they are when it stops.

    Args:
        rulebook: the rules shared by all running proxies.
        clock: the lab's clock.

    Attributes:
        running: true while the process runs and keeps the rules up to date.
        mode: the proxy mode, IPTABLES or NFTABLES.
        hears: true while it can reach the API server.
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
        """Stop the process, leaving its rules in place."""
        self._kept, self.running = self.rules, False

    def start(self, mode: str = IPTABLES) -> None:
        """Start the process, which rewrites the rules as soon as it has the Services."""
        self.running, self.mode = True, mode

    def hear(self, hears: bool) -> None:
        """Set whether the API server is reachable."""
        self._kept, self.hears = self.rules, hears

    def forget(self) -> None:
        """Drop all rules and session affinity after the node has lost power."""
        self.running = False
        self._kept = Rules()
        self._clients.clear()

    def dump(self) -> dict[str, Any]:
        """Return the state as plain data: the session affinity, and the rules if they are not being updated."""
        fresh = self.running and self.hears
        kept = None if fresh else [port for ports in self._kept.ports.values() for port in ports]
        return {"running": self.running, "rules": kept, "clients": [[*key, *to] for key, to in self._clients.items()]}

    def resume(self, record: dict[str, Any]) -> None:
        """Restore the state that `dump` returned."""
        self.running = record["running"]
        if record["rules"] is not None:
            self._kept = Rules.of_ports(msgspec.convert(record["rules"], list[ServicePort]))
        self._clients = {(name, kind, client): (to, since) for name, kind, client, to, since in record["clients"]}

    def kept_for(self, port: ServicePort, client: str, among: Iterable[Endpoint]) -> Endpoint | None:
        """Return the endpoint that a client is pinned to (`sessionAffinity: ClientIP`), or None."""
        address, since = self._clients.get((port.full_name, port.protocol, client), ("", 0))
        if not address or self._clock.now - since > port.affinity * SECOND:
            return None
        found = next((each for each in among if each.address == address), None)
        if found is not None:
            self.keep(port, client, found)
        return found

    def keep(self, port: ServicePort, client: str, endpoint: Endpoint) -> None:
        """Pin a client to an endpoint, or renew its affinity."""
        self._clients[port.full_name, port.protocol, client] = (endpoint.address, self._clock.now)
