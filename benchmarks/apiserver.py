"""The API server in process: requests per second of CPU time, including the delivery of watch events."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from time import process_time

from benchmarks.measure import Figure, detail, sized
from k8slab.base.sim.causes import Trace
from k8slab.base.sim.clock import SECOND, Clock
from k8slab.base.sim.seed import Streams
from k8slab.kube.api.core_v1 import (
    ConfigMap,
    Container,
    Pod,
    PodCondition,
    PodSpec,
    PodStatus,
    ResourceRequirements,
    ServiceAccount,
)
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.api.request import Options, Request, WatchEvent
from k8slab.kube.apiserver import APIServer
from k8slab.kube.etcd.store import Store

OBJECTS = sized(5000, 50)
WATCHERS = 5
NODES = sized(500, 5)


class Bench:
    """A server with watchers, and the requests of a Pod's life."""

    def __init__(self, count: int) -> None:
        self.count = count
        self.clock = Clock()
        self.server = APIServer(Store(), self.clock, Streams(7), Trace(self.clock))
        self.server.bootstrap()
        self.server.create(ServiceAccount(metadata=ObjectMeta(name="default", namespace="default")))
        self.seen = 0
        for _ in range(WATCHERS):
            self.server.handle(Request(verb="watch", resource="pods", sink=self.see))
        for node in range(NODES):
            options = Options(field_selector=f"spec.nodeName=node-{node}")
            self.server.handle(Request(verb="watch", resource="pods", sink=self.see, options=options))
        resources = ResourceRequirements(requests={"cpu": "100m", "memory": "64Mi"})
        self.spec = PodSpec(containers=(Container(name="app", image="registry.example/app:1.0", resources=resources),))

    def see(self, event: WatchEvent) -> None:
        self.seen += 1

    def send(self, request: Request) -> object:
        response = self.server.handle(request)
        if response.code >= 400:
            raise SystemExit(response.body["message"])
        return response.body

    def rate(self, step: Callable[[int], object]) -> float:
        start = process_time()
        for index in range(self.count):
            step(index)
        self.clock.run_for(SECOND)
        return self.count / (process_time() - start)

    def create_config_map(self, index: int) -> object:
        obj = ConfigMap(metadata=ObjectMeta(name=f"c-{index}", namespace="default"), data={"k": "v"})
        return self.send(Request(verb="create", resource="configmaps", namespace="default", body=obj))

    def create_pod(self, index: int) -> object:
        labels = {"app": "web"}
        obj = Pod(metadata=ObjectMeta(name=f"p-{index}", namespace="default", labels=labels), spec=self.spec)
        return self.send(Request(verb="create", resource="pods", namespace="default", body=obj))

    def get_pod(self, index: int) -> object:
        return self.send(Request(verb="get", resource="pods", namespace="default", name=f"p-{index}"))

    def bind_pod(self, index: int) -> object:
        name = f"p-{index}"
        body = {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": name}}
        body["target"] = {"kind": "Node", "name": f"node-{index % NODES}"}
        where = {"resource": "pods", "subresource": "binding", "namespace": "default", "name": name}
        return self.send(Request(verb="create", body=body, **where))

    def update_status(self, index: int) -> object:
        pod = self.get_pod(index)
        ready = PodCondition(type="Ready", status="True", lastTransitionTime=self.clock.rfc3339())
        pod = pod.replace(
            status=PodStatus(phase="Running", podIP="10.244.0.9", conditions=(ready,), qosClass="Burstable")
        )
        where = {"resource": "pods", "subresource": "status", "namespace": "default", "name": f"p-{index}"}
        return self.send(Request(verb="update", body=pod, **where))

    def patch_status(self, index: int) -> object:
        body = {"status": {"podIP": "10.244.0.10"}}
        where = {"resource": "pods", "subresource": "status", "namespace": "default", "name": f"p-{index}"}
        content_type = "application/strategic-merge-patch+json"
        return self.send(Request(verb="patch", body=body, content_type=content_type, **where))

    def delete_pod(self, index: int) -> object:
        options = Options(grace_period_seconds=0)
        return self.send(
            Request(verb="delete", resource="pods", namespace="default", name=f"p-{index}", options=options)
        )


def figures() -> Iterator[Figure]:
    """Measure each kind of request, with five watches of all Pods and one for each node."""
    bench = Bench(OBJECTS)
    steps = {
        "create a ConfigMap": bench.create_config_map,
        "create a Pod": bench.create_pod,
        "get a Pod": bench.get_pod,
        "bind a Pod": bench.bind_pod,
        "get a Pod and update its status": bench.update_status,
        "patch a Pod's status": bench.patch_status,
        "delete a Pod": bench.delete_pod,
    }
    for name, step in steps.items():
        yield Figure(name, bench.rate(step), "per second")
    detail("watch events", bench.seen)
