"""Several control plane nodes, each with an etcd member and an API server, behind a load balancer.

All API servers serve the same store by the same rules, so the lab has one pipeline (`cluster.server`) and a door to it
on each master. The programs of a master use the door of their own machine, as kubeadm sets them up; everybody else
comes through a balancer, which knows the doors that are open. Each API server uses the etcd member of its own machine.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from ipaddress import ip_address
from typing import TYPE_CHECKING, Any, Protocol

from k8slab.api.request import Request, Response
from k8slab.apiserver.bootstrap import ADVERTISE_ADDRESSES, SECURE_PORT, readvertise
from k8slab.cluster.controlplane import uplinks
from k8slab.cluster.controlplane.etcd_backup import Folders
from k8slab.cluster.controlplane.processes import API_SERVER, ETCD, instances
from k8slab.cluster.parts import System
from k8slab.errors import ApiError, connection_refused, unexpected
from k8slab.etcd.members import TIMED_OUT, Members
from k8slab.sim.clock import SECOND

if TYPE_CHECKING:
    from k8slab.etcd.renewal import Renewal

BALANCER = "192.168.0.9"
"""The address of the API for everybody: it leads to those servers that work."""
MASTER_TTL = 15 * SECOND
"""So long the Service `kubernetes` leads to an API server that gives no sign of life (`reconcilers/lease.go`)."""
PATIENCE = 3 * SECOND
"""So long after its member has lost the leader an API server ends its watches (`etcdserver: no leader`)."""


def master_addresses(count: int) -> dict[str, str]:
    """The masters of a lab with their addresses; one without a master has its API server at the first of them.

    >>> master_addresses(3)
    {'control-plane-1': '192.168.0.10', 'control-plane-2': '192.168.0.11', 'control-plane-3': '192.168.0.12'}
    """
    first = ip_address(ADVERTISE_ADDRESSES[0])
    return {f"control-plane-{number + 1}": str(first + number) for number in range(max(count, 1))}


class Composed(System, Protocol):
    """A cluster with several masters."""

    control_plane: Any
    places: dict[str, tuple[str, str]]
    etcd: Members
    folders: Folders


class Process:
    """An etcd member or an API server as a component that can be started, stopped and killed."""

    def __init__(self, act: Callable[[str, bool], None], host: str) -> None:
        self._act, self._host = act, host

    def start(self) -> None:
        """Begin with what is on the disk."""
        self._act(self._host, True)

    def stop(self) -> None:
        """End cleanly."""
        self._act(self._host, False)

    def crash(self) -> None:
        """End at once."""
        self._act(self._host, False)


class Alone:
    """The API server or etcd of the only master: it lives in its container, and ends with that."""

    def __init__(self, cluster: Composed, name: str, host: str) -> None:
        self._cluster, self._place = cluster, (host, name)
        cluster.components[name], cluster.places[name] = self, self._place

    def start(self) -> None:
        """Begin; a kubelet starts the container."""
        if not self._cluster.kubelets:
            self._cluster.server.start()

    def stop(self) -> None:
        """End, and let no kubelet start it again."""
        self.crash()
        self._cluster.control_plane.ask_to_end(self._place, '"Shutting down"')

    def crash(self) -> None:
        """End at once; who crashes a component ends its container."""
        if not self._cluster.kubelets:
            self._cluster.server.stop()


class Door(uplinks.Door):
    """The API server of one master, for the programs on that machine."""

    def __init__(self, masters: Masters, host: str, address: str) -> None:
        super().__init__(masters.cluster.uplinks, masters.cluster.server, host)
        self.masters, self.host, self.address = masters, host, address
        self._renewals: list[Renewal] = []
        self._followers: list[tuple[Renewal, Callable[[], None]]] = []

    @property
    def problem(self) -> ApiError | None:
        """Why nobody gets an answer here; None where all is well."""
        if self.host not in self.masters.servers:
            return connection_refused(f"{self.address}:{SECURE_PORT}")
        return None if self.host in self.masters.members.serving else unexpected(TIMED_OUT)

    def handle(self, request: Request) -> Response:
        """Answer a request."""
        problem = self.problem
        return super().handle(request) if problem is None else Response(problem.code, problem.status())

    def begin(
        self, request: Request, first: int, period: int, order: int, on_break: Callable[[], None]
    ) -> Renewal | None:
        """As `apiserver.renewals`, for as long as this door is open."""
        if self.problem is not None:
            return None
        renewal = self.masters.cluster.server.renewals.begin(request, first, period, order, on_break)
        if renewal is not None:
            self._renewals = [*(each for each in self._renewals if not each.closed), renewal]
        return renewal

    def follow(self, lease: Any, on_end: Callable[[], None]) -> Renewal | None:
        """As `apiserver.renewals`, for as long as this door is open."""
        if self.problem is not None:
            return None
        renewal = self.masters.cluster.server.renewals.follow(lease, on_end)
        if renewal is not None:
            self._followers.append((renewal, on_end))
        return renewal

    def end(self, renewal: Renewal) -> None:
        """The client renews no more."""
        self.masters.cluster.server.renewals.end(renewal)

    def interrupt(self) -> None:
        """What stands is not renewed any more."""
        renewals, self._renewals = self._renewals, []
        followers, self._followers = self._followers, []
        for renewal, on_end in followers:
            if on_end in renewal.followers:
                renewal.followers.remove(on_end)
                on_end()
        for renewal in renewals:
            if not renewal.closed:
                self.masters.cluster.store.rest(renewal)
                if renewal.on_break is not None:
                    renewal.on_break()


class Masters:
    """The control plane's servers on their machines.

    Args:
        cluster: whose they are.
        hosts: the masters, with their addresses.

    Attributes:
        members: etcd.
        servers: the masters whose API server runs.
        doors: by master.
        open: the masters whose doors are open.
    """

    def __init__(self, cluster: Composed, hosts: Mapping[str, str]) -> None:
        self.cluster = cluster
        self.servers = dict.fromkeys(hosts)
        self.doors = {host: Door(self, host, address) for host, address in hosts.items()}
        self.members = cluster.etcd
        self.members.on_change = self.changed
        self.open = frozenset(self.doors)
        cluster.server.entrance = BALANCER
        for name, act in ((ETCD, self._run_member), (API_SERVER, self._run_server)):
            for component, host in instances(name, len(self.doors)):
                cluster.components[component] = Process(act, host)
                cluster.places[component] = (host, name)

    def resume(self, servers: Iterable[str]) -> None:
        """Go on with the API servers of these masters."""
        self.servers = dict.fromkeys(servers)
        self.changed()

    def _run_member(self, host: str, runs: bool) -> None:
        if runs and host not in self.cluster.folders.apart:
            self.members.start(host)
        elif not runs:
            self.members.crash(host)

    def _run_server(self, host: str, runs: bool) -> None:
        server = self.cluster.server
        if runs:
            self.servers[host] = None
        else:
            self.servers.pop(host, None)
            server.upkeep.silence(host)
        server.hostnames = tuple(name for name in self.doors if name in self.servers)
        server.upkeep.renew_leases()
        self.changed()

    def changed(self) -> None:
        """Who can be reached has changed: tell everybody whom it concerns."""
        cluster, serving = self.cluster, self.members.serving
        before, self.open = self.open, frozenset(host for host in self.servers if host in serving)
        server = cluster.server
        if self.open:
            server.start()
        elif self.servers:
            server.suspend(unexpected(TIMED_OUT), passing=self.members.may_elect)
        else:
            server.stop()
        for host, door in self.doors.items():
            if host in before and host not in self.open:
                door.interrupt()
                if host not in self.servers:
                    door.hang_up(door.problem or unexpected(TIMED_OUT))
                else:
                    cluster.clock.call_after(PATIENCE, self._give_up, host)
        if not self.open and self.servers and before:
            cluster.clock.call_after(PATIENCE, self._give_up, "")
        cluster.control_plane.judge(serving)
        cluster.uplinks.changed()
        if self.open != before:
            cluster.clock.call_after(MASTER_TTL, self._advertise)

    def _advertise(self) -> None:
        """Have the Service of the API lead to those servers that work."""
        server = self.cluster.server
        wanted = tuple(door.address for host, door in self.doors.items() if host in self.open)
        if wanted and wanted != server.advertise_addresses:
            server.advertise_addresses = wanted
            with self.cluster.trace.acting(API_SERVER, note="these API servers are healthy"):
                readvertise(server)

    def _give_up(self, host: str) -> None:
        """End watches where there is still no leader."""
        if host and host not in self.open:
            self.doors[host].hang_up(unexpected(TIMED_OUT))
        elif not host and not self.open:
            self.cluster.server.hang_up()


class Chance:
    """Gives each member of etcd its stream of chance."""

    def __init__(self, streams: Any) -> None:
        self._streams = streams

    def __call__(self, name: str) -> Any:
        """The stream of a member."""
        return self._streams.stream(f"etcd/{name}")
