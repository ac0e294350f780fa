"""The cluster interface that its parts depend on. A part that needs more extends it in its own module."""

from __future__ import annotations

from typing import Any, Protocol

from k8slab.base.sim.causes import Trace
from k8slab.base.sim.clock import Clock
from k8slab.engine.cluster.gate import Gate
from k8slab.engine.controllers.cloud import Cloud
from k8slab.engine.kubelet import Kubelet
from k8slab.kube.apiserver import APIServer
from k8slab.kube.etcd.store import Store


class System(Protocol):
    """A running cluster: its clock, store, gate, nodes and components."""

    clock: Clock
    trace: Trace
    store: Store
    server: APIServer
    gate: Gate
    kubelets: dict[str, Kubelet]
    components: dict[str, Any]
    faults: Any
    provider: Cloud | None
    node_groups: Any
    uplinks: Any
    cni: Any
