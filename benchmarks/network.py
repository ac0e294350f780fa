"""Requests to Services, and the rules of kube-proxies."""

from __future__ import annotations

import json
from collections.abc import Iterator

from benchmarks.measure import Figure, cpu, detail, sized
from k8slab import Lab, Program
from k8slab.base.sim.clock import SECOND
from k8slab.engine.network.proxy.rulebook import DELAY
from k8slab.kube.api import codec

REQUESTS, SECONDS = sized((100_000, 100), (100, 1))
NODES, SERVICES, ENDPOINTS = sized((100, 1_000, 10), (2, 2, 2))
PEAKS = sized(range(24, 48, 2), range(46, 48, 2))


def _served() -> Lab:
    lab = Lab(workers=3)
    lab.kubectl("create deployment web --image=nginx --replicas=10", echo=False)
    lab.kubectl("expose deployment web --port=80", echo=False)
    lab.run_until_ready()
    return lab


def _busy() -> Lab:
    """Return a lab whose three replicas serve 30 requests per second in all, and restart when they are slow."""
    lab = Lab(workers=3)
    lab.images["shop"] = Program(ready_after="20s", cpu_per_request="50ms", backlog=100, ports=(80,))
    lab.kubectl("create deployment shop --image=shop --replicas=3", echo=False)
    lab.kubectl("expose deployment shop --port=80", echo=False)
    probe = {"httpGet": {"port": 80}, "initialDelaySeconds": 25, "periodSeconds": 5}
    container = {"name": "shop", "resources": {"limits": {"cpu": "500m"}}, "livenessProbe": probe}
    patch = {"spec": {"template": {"spec": {"containers": [container]}}}}
    lab.kubectl(["patch", "deployment", "shop", "-p", json.dumps(patch)], echo=False)
    lab.run("1m")
    return lab


def _outages(lab: Lab) -> None:
    """Ramp the load up to each peak. Most peaks cause a restart cascade."""
    for peak in PEAKS:
        lab.fork().traffic("svc/shop", rps={"0s": 10, "30s": peak}, timeout="5s", duration="3m")


def _slice(number: int, first: int) -> object:
    """The endpoints of a Service; the first has an address of its own."""
    addresses = [f"10.244.{number % NODES}.{first + index}" for index in range(ENDPOINTS)]
    return codec.from_dict(
        {
            "apiVersion": "discovery.k8s.io/v1",
            "kind": "EndpointSlice",
            "metadata": {"name": f"s{number}-a", "labels": {"kubernetes.io/service-name": f"s{number}"}},
            "addressType": "IPv4",
            "endpoints": [{"addresses": [address], "conditions": {"ready": True}} for address in addresses],
            "ports": [{"name": "", "port": 80, "protocol": "TCP"}],
        }
    )


class _Proxies:
    """The kube-proxies of many nodes, with many Services that have no Pods: only rules are measured."""

    def __init__(self) -> None:
        self.lab = Lab(workers=NODES)
        for number in range(SERVICES):
            service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": f"s{number}"}}
            self.lab.client.create(codec.from_dict({**service, "spec": {"ports": [{"port": 80}]}}), "default")
            self.lab.client.create(_slice(number, 10), "default")
        self.lab.run((DELAY + 1) / SECOND)
        self.address = self.lab.get(f"service/s{SERVICES - 1}").spec.clusterIP

    def ask(self) -> None:
        """Let each node's rules choose an endpoint."""
        network = self.lab.cluster.cni
        for stack in network.stacks.values():
            network.lead(stack.source(), self.address, 80)

    def save(self) -> None:
        """Write each node's rules as text."""
        for stack in self.lab.cluster.cni.stacks.values():
            stack.shown("iptables")

    def change(self) -> None:
        """Give one Service other endpoints."""
        changed = _slice(SERVICES - 1, 100)
        self.lab.client.patch(
            "endpointslices", f"s{SERVICES - 1}-a", {"endpoints": codec.to_dict(changed)["endpoints"]}, "default"
        )
        self.lab.run((DELAY + 1) / SECOND)


def figures() -> Iterator[Figure]:
    """Measure requests, the first rules of kube-proxy, and a change of the rules."""
    lab = _served()
    requests = cpu(lambda: lab.traffic("svc/web", rps=REQUESTS / SECONDS, duration=SECONDS))
    yield Figure(f"{REQUESTS:,} requests through `lab.traffic`", requests, "s CPU")
    busy = _busy()
    detail(f"{len(PEAKS)} forks with three minutes of a restart cascade", cpu(lambda: _outages(busy)), "s CPU")
    storm = cpu(lambda: busy.traffic("svc/shop", rps=REQUESTS / SECONDS, duration=SECONDS, retries=2))
    detail(f"{REQUESTS:,} requests to overloaded servers, with two retries each", storm, "s CPU")
    proxies = _Proxies()
    what = f"{SERVICES:,} Services with {ENDPOINTS} endpoints on {NODES} nodes"
    detail(f"kube-proxy's rules for {what}", cpu(proxies.ask), "s CPU")
    detail("iptables-save on each node", cpu(proxies.save), "s CPU")
    proxies.change()
    detail("updating one node's rules after a change", cpu(proxies.ask) / NODES * 1000, "ms CPU")
