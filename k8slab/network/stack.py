"""A machine's place in the network, and what the programs on it ask of it."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable
from typing import TYPE_CHECKING, Any, Protocol

from k8slab.lazy import lazy_imports
from k8slab.machine.proxy_mode import mode_of
from k8slab.network.hops import REACHED, Source
from k8slab.network.knowledge import Knowledge
from k8slab.network.names import MACHINE
from k8slab.network.plugins import PLUGINS, of_image
from k8slab.network.proxy.proxy import Proxy
from k8slab.network.proxy.rules import choice
from k8slab.runtime import queries
from k8slab.runtime.dns import OUTSIDE
from k8slab.runtime.exchange import OTHER, Answer, HTTPRequest
from k8slab.runtime.queries import Query
from k8slab.runtime.resolver import Lookup, is_address

with lazy_imports(globals()):
    from k8slab.network import console, flows
    from k8slab.network.proxy import health

if TYPE_CHECKING:
    from k8slab.api.core_v1 import Node, Pod
    from k8slab.network.network import Network
    from k8slab.runtime.recent_requests import Sightings
    from k8slab.sim.clock import Clock

FEW = 240
"""So many machines have room in a network of 256 addresses."""
ZONE = "topology.kubernetes.io/zone"


class Machine(Protocol):
    """What the network knows of a machine: a kubelet is one."""

    address: str
    powered: bool
    node: Any
    workers: dict[str, Any]
    files: Any

    def pod_cidr(self) -> str | None:
        """The range of its Pods' addresses."""

    def front(self, request: HTTPRequest) -> Answer:
        """What its own services answer, on ports that no Pod has."""

    def network_changed(self) -> None:
        """The network plugin is set up now, or is not any more."""


class Sender(Protocol):
    """A Pod whose programs ask."""

    pod: Pod
    ip: str

    def etc(self) -> dict[str, str]:
        """Its /etc/hosts and /etc/resolv.conf."""


class Stack:
    """The network as a machine and its Pods have it.

    Args:
        network: of the whole cluster.
        machine: whose it is.

    Attributes:
        proxy: its kube-proxy.
        removed: the plugin that somebody has removed on purpose.
        plugin: the network plugin that is set up (`plugins.PLUGINS`); "": none, so that it is no use for Pods.
        sightings: somebody who looks at the requests that its programs send.
        knowledge: what its programs know of the cluster.
        flows: the last connections that its kernel saw.
    """

    def __init__(self, network: Network, machine: Machine) -> None:
        self._network, self._machine = network, machine
        self.name: str = machine.node.name
        self.address = machine.address
        self.place = f"node/{self.name}"
        self.proxy = Proxy(network.rulebook, network.clock, network.builtin)
        self.plugin = network.plugin
        self.removed = ""
        self._proxies: dict[str, None] = {}
        self._plugins: dict[str, None] = {}
        self.knowledge = Knowledge(network)
        self.flows: deque[flows.Flow] = deque(maxlen=flows.MOST)
        self.sightings: Sightings | None = None

    @property
    def powered(self) -> bool:
        """Whether the machine is on."""
        return self._machine.powered

    @property
    def zone(self) -> str:
        """The zone by the node's label, for endpoints that are meant for some zones."""
        node = self.node
        return (node.metadata.labels or {}).get(ZONE, "") if node is not None else ""

    @property
    def node(self) -> Node | None:
        """Its Node, as it is now."""
        return self._network.view.node(self.name)

    @property
    def clock(self) -> Clock:
        """The lab's."""
        return self._network.clock

    @property
    def enforces(self) -> bool:
        """Whether the plugin does what NetworkPolicies say."""
        return self.plugin in PLUGINS and PLUGINS[self.plugin].enforces

    def hear(self, hears: bool) -> None:
        """The machine reaches the API server, or not any more: its programs go on with what they know."""
        self.proxy.hear(hears)
        self.knowledge.hear(hears)

    def routes_to(self, other: Stack) -> bool:
        """Whether there is a route to the Pods of another machine: a plugin makes one for each node that it knows."""
        known = self.knowledge.plugin
        if known is not self._network.view:
            node = known.node(other.name)
            if node is None or not node.spec.podCIDR:
                return False
        return self._network.links.routed(self.name, other.name)

    @property
    def pods(self) -> str:
        """The range of its Pods' addresses; "" where it has none yet."""
        return self._machine.pod_cidr() or ""

    def source(self, sender: Sender | None = None) -> Source:
        """From where the packets of a Pod set out, or those of the machine itself."""
        if sender is None or sender.pod.spec.hostNetwork:
            return Source(self.name, self.address)
        return Source(self.name, sender.ip, sender.pod)

    def published(self, port: int, protocol: str = "TCP") -> tuple[str, int] | None:
        """Address and port of the container that has a port of the machine for itself (`hostPort`)."""
        for worker in self._machine.workers.values():
            if worker.sandbox.ready and not worker.pod.spec.hostNetwork:
                for container in worker.pod.spec.containers:
                    for each in container.ports or ():
                        if each.hostPort == port and (each.protocol or "TCP") == protocol:
                            return worker.ip, each.containerPort
        return None

    # -- who keeps it up to date --------------------------------------------------------------------------------------

    def began(self, container: Any) -> None:
        """A container runs on the machine: kube-proxy and the network plugin work while theirs do."""
        # A restored container is announced twice, and must not set up again what a fault has removed.
        if self._network.builtin or container.id in self._proxies or container.id in self._plugins:
            return
        if _is_proxy(container.image_name):
            self._proxies[container.id] = None
            self.proxy.start(self._mode(container))
        elif plugin := of_image(container.image_name):
            self._plugins[container.id] = None
            self.knowledge.work(True)
            self.plug(plugin)

    def _mode(self, container: Any) -> str:
        """In whose words a kube-proxy writes its rules."""
        found = self._network.view.configmap("kube-system", "kube-proxy")
        config = (found.data or {}).get("config.conf", "") if found is not None else ""
        return mode_of((*(container.spec.command or ()), *(container.spec.args or ())), config)

    def ended(self, container: Any) -> None:
        """A container does not run any more: what it has set up stays."""
        if container.id in self._proxies:
            del self._proxies[container.id]
            if not self._proxies:
                self.proxy.stop()
        if container.id in self._plugins:
            del self._plugins[container.id]
            if not self._plugins:
                self.knowledge.work(False)

    def plug(self, plugin: str) -> None:
        """The plugin sets up bridge and routes, and tells containerd how Pods get their network."""
        if plugin != self.plugin:
            self.plugin = plugin
            self._machine.network_changed()

    def unplug(self) -> None:
        """All that the plugin has set up is gone."""
        self.removed = self.removed or self.plugin
        self.plugin = ""
        self._machine.network_changed()

    def replug(self) -> None:
        """What `unplug` removed is there again."""
        if self.removed and not self.plugin:
            self.plug(self.removed)
        self.removed = ""

    def front(self, request: HTTPRequest) -> Answer:
        """What the machine's own services answer, on ports that no Pod has."""
        answer = health.answer(self, request)
        return answer if answer.status else self._machine.front(request)

    def lose_power(self) -> None:
        """The machine is off: the kernel's rules are gone, what is on the disk stays."""
        if not self._network.builtin:
            self.proxy.forget()

    def dump(self) -> dict[str, Any]:
        """What is set up on the machine, for `resume`."""
        known = {"lost": self.knowledge.lost, "left": self.knowledge.left}
        return {"plugin": self.plugin, "removed": self.removed, "proxy": self.proxy.dump(), **known}

    def resume(self, record: dict[str, Any]) -> None:
        """Have it set up as it was."""
        self.plugin, self.removed = record["plugin"], record["removed"]
        self.proxy.resume(record["proxy"])
        known = self.knowledge
        known.lost, known.left = record.get("lost", known.lost), record.get("left", 0)

    # -- what programs ask --------------------------------------------------------------------------------------------

    def ask(self, sender: Sender | None, query: Query[Any]) -> Any:
        """Answer a network query of a program, in a Pod or on the node itself (None)."""
        match query:
            case queries.Exchange(host, port, request):
                return self._request(sender, host, port, request)
            case queries.Connect(host, port, path):
                answer = self._request(sender, host, port, HTTPRequest(path, host=host, port=port))
                return (1 if answer.status == OTHER else answer.status), answer.body
            case queries.AddressOf(host):
                return next(iter(self.look_up(sender, host).addresses), "")
            case queries.Resolve(host):
                return self.look_up(sender, host)
            case queries.DnsQuery(server, request):
                return self._network.names.query(self.source(sender), server, request)
            case queries.ClusterView():
                return self.knowledge.programs
            case queries.Packets(after):
                is_apart = sender is not None and not sender.pod.spec.hostNetwork
                return self._network.passed(after, [sender.ip] if is_apart else self._seen())
            case queries.ProxyPage(request):
                return health.answer(self, request)
        raise TypeError(f"the network cannot answer {type(query).__name__}")

    def _seen(self) -> list[str]:
        """The addresses whose packets pass the machine."""
        return [self.address, *(address for _, address in self.addresses())]

    def look_up(self, sender: Sender | None, host: str, turn: int = 0) -> Lookup:
        """How a Pod, or the machine itself, finds the addresses of a host."""
        files = self.etc() if sender is None else sender.etc()
        return self._network.names.look_up(self.source(sender), files, host, turn)

    def etc(self) -> dict[str, str]:
        """What programs on the machine itself find in /etc, with what somebody has written there."""
        written = {path: self._machine.files.written(path) for path in MACHINE}
        return {path: text if written[path] is None else str(written[path]) for path, text in MACHINE.items()}

    def _request(self, sender: Sender | None, host: str, port: int, request: HTTPRequest) -> Answer:
        source, network = self.source(sender), self._network
        files = self.etc() if sender is None else sender.etc()
        if self.sightings is None:
            return network.send(source, files, host, port, request)
        namespace = sender.pod.metadata.namespace if sender is not None else "default"
        self.sightings.begin()
        answer = network.send(source, files, host, port, request, sightings=self.sightings)
        self.sightings.end(network.clock.now, namespace, (host, port), request, answer)
        return answer

    def look(self, sender: Sender | None, address: str, port: int, path: str = "/") -> tuple[int, str]:
        """A look at who answers, which changes nothing: status and body as `ask` has them."""
        end = self._network.lead(self.source(sender), address, port, turn=1)
        return self._network.answer_at(end.address, end.port, path) if end.outcome == REACHED else (end.outcome, "")

    def reaches(self, address: str, port: int) -> bool:
        """Whether a packet of the machine itself gets there."""
        return self._network.lead(self.source(), address, port, turn=1).outcome == REACHED

    @property
    def health_ports(self) -> tuple[int, ...]:
        """Where kube-proxy tells whether Services have endpoints here."""
        return tuple(self.proxy.rules.by_health_port) if self.proxy.running else ()

    def shown(self, what: str, address: str = "") -> Any:
        """What a command of the machine shows (`console.SHOWN`), or its route to an address."""
        return console.route_to(self, address) if address else console.SHOWN[what](self)

    def others(self) -> list[Stack]:
        """The machines to whose Pods there is a route."""
        return [each for each in self._network.stacks.values() if each is not self and self.routes_to(each)]

    def addresses(self) -> list[tuple[str, str]]:
        """The Pods on the bridge: their uid and address."""
        own = (one for one in self._machine.workers.values() if one.sandbox.ready and not one.pod.spec.hostNetwork)
        return [(one.uid, one.ip) for one in own]

    @property
    def prefix(self) -> int:
        """How long the common part of all machines' addresses is: there may be thousands."""
        return 24 if len(self._network.stacks) <= FEW else 16

    @property
    def all_pods(self) -> str:
        """The range of all Pods' addresses."""
        return self._network.pods

    # -- what pictures and accounts ask -------------------------------------------------------------------------------

    def service(self, sender: Sender, host: str) -> Any:
        """The Service that a host is for a Pod, by name or address; None where it is none."""
        if not is_address(host):
            return self._network.names.service(self.look_up(sender, host, 1))
        found = next((each for key, each in self.proxy.rules.by_address.items() if key[0] == host), None)
        return self._network.view.service(found.namespace, found.service) if found is not None else None

    def targets(self, sender: Sender, host: str, port: int) -> list[tuple[str, int]]:
        """Addresses and ports to which a Pod's requests for a host and port may be led."""
        return self.behind(self.look_up(sender, host, 1).addresses, port)

    def behind(self, addresses: Iterable[str], port: int) -> list[tuple[str, int]]:
        """Addresses and ports to which the machine's rules lead."""
        found: list[tuple[str, int]] = []
        rules = self.proxy.rules
        for address in addresses:
            known = rules.by_address.get((address, port, "TCP"))
            if known is None and address == self.address:
                known = rules.by_node_port.get((port, "TCP"))
            if known is not None:
                local = known.internal_local and address == known.address
                found += [(each.address, each.port) for each in choice(known, self.name, self.zone, local).endpoints]
            elif address != OUTSIDE and not rules.is_virtual(address):
                found.append((address, port))
        return found


def _is_proxy(image: str) -> bool:
    return image.partition(":")[0].endswith("/kube-proxy")
