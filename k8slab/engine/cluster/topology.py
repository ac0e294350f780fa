"""A cluster's topology: the names, specifications and zones of its nodes."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from ipaddress import ip_network
from typing import Any

from k8slab.base.kubernetes_version import IMAGES, PATCH, published
from k8slab.engine.kubelet.eviction.thresholds import ThresholdError, thresholds
from k8slab.engine.kubelet.node import NodeSpec
from k8slab.engine.network.cni import POD_NETWORK
from k8slab.errors import K8sLabError
from k8slab.kube.api.quantity import QuantityError, milli
from k8slab.programs.runtime.numbers_text import duration

#: Maximum number of nodes. Far more than Kubernetes supports ("Considerations for large clusters") is surely a typo.
MAX_NODES = 15_000
#: The allowed control plane sizes. More members make etcd slower and hardly safer (etcd.io/docs, FAQ: "What is maximum
#: cluster size?").
MASTERS = (0, 1, 3, 5, 7)

NodeShape = Mapping[str, Any]
"""A node's specification as a dict, with any of SHAPE_FIELDS as in `kubelet.NodeSpec`."""

SHAPE_FIELDS = (
    *("name", "cpu", "memory", "pods", "labels", "taints", "zone", "region", "ephemeral_storage", "pids", "resources"),
    *("system_reserved", "kube_reserved", "image_gc_high", "image_gc_low"),
    *("eviction_hard", "eviction_soft", "eviction_soft_grace", "eviction_minimum_reclaim", "eviction_max_grace"),
    *("shutdown_grace_period", "shutdown_grace_period_critical_pods"),
)


TABLES = {
    "resources": '{"nvidia.com/gpu": "1"}',
    "system_reserved": '{"cpu": "200m"}',
    "kube_reserved": '{"memory": "500Mi"}',
    "eviction_hard": '{"memory.available": "500Mi"}',
    "eviction_soft": '{"memory.available": "1Gi"}',
    "eviction_soft_grace": '{"memory.available": "1m30s"}',
    "eviction_minimum_reclaim": '{"memory.available": "500Mi"}',
}
NUMBERS = {
    "pids": (100, 1 << 22),
    "image_gc_high": (1, 100),
    "image_gc_low": (0, 99),
    "eviction_max_grace": (0, 3600),
}


class TopologyError(K8sLabError):
    """Raised when the requested nodes are invalid; the message names the node and the reason."""


def machines(
    workers: int | Sequence[NodeShape], control_planes: int | Sequence[str], worker: NodeShape | None = None
) -> list[NodeSpec]:
    """Return the specifications of a cluster's nodes: control plane nodes first, then workers.

    ``workers`` is a number, or a list of dicts such as ``{"cpu": "4", "memory": "8Gi", "zone": "a"}``. If it is a
    number, ``worker`` is the specification of every worker. Raises TopologyError for invalid arguments.

    >>> [machine.name for machine in machines(2, 1)]
    ['control-plane-1', 'worker-1', 'worker-2']
    """
    specs = [_control_plane(name) for name in control_plane_names(control_planes)]
    shapes = _shapes(workers, worker)
    specs += [node_spec(f"worker {number}", f"worker-{number}", shape) for number, shape in enumerate(shapes, 1)]
    names = [spec.name for spec in specs]
    doubles = sorted({name for name in names if names.count(name) > 1}) if len(set(names)) < len(names) else []
    if doubles:
        raise TopologyError(f"two nodes have the same name: {', '.join(doubles)}")
    return specs


def desktop_machine(
    workers: int | Sequence[NodeShape], control_planes: int | Sequence[str], worker: NodeShape | None, cloud: bool
) -> NodeSpec:
    """Return the only node of a desktop cluster. Raises TopologyError for arguments that ask for another cluster."""
    names = control_plane_names(control_planes)
    conflicts = {"workers": workers, "worker": worker, "control_planes": len(names) != 1, "cloud": cloud}
    if name := next((name for name, is_given in conflicts.items() if is_given), ""):
        # i18n: engine
        raise TopologyError(
            f"desktop=True gives one local node, which conflicts with the argument {name}: remove one of the two"
        )
    return NodeSpec(name=names[0], role="control-plane", dedicated=False)


def checked_version(kubernetes: object) -> str:
    """Return a version that a cluster can start with, as `vMAJOR.MINOR.PATCH`. Raises TopologyError."""
    text = kubernetes.removeprefix("v") if isinstance(kubernetes, str) else ""
    releases = [release for minor in IMAGES for release in published(minor)]
    for release in (text, f"{text}.{PATCH}"):
        if release in releases:
            return f"v{release}"
    choices = ", ".join(f'"1.{minor}"' for minor in IMAGES)
    raise TopologyError(f"kubernetes must be one of {choices} or a patch release of them, not {kubernetes!r}")


def control_plane_names(control_planes: int | Sequence[str]) -> list[str]:
    """Return the names of the control plane nodes, given their number or their names. Raises TopologyError."""
    names = list(control_planes) if isinstance(control_planes, list | tuple) else None
    count = control_planes if names is None else len(names)
    if isinstance(count, bool) or not isinstance(count, int) or count not in MASTERS:
        why = "; an even number tolerates no more failures than the odd number below it" if count in (2, 4, 6) else ""
        raise TopologyError(f"control_planes must be 1, 3, 5 or 7 (or 0 for none), not {count!r}{why}")
    for name in names or ():
        if not isinstance(name, str) or not re.fullmatch(r"[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?", name):
            raise TopologyError(f"control_planes: {name!r} is no host name: use lower-case letters, digits and '-'")
    return names or [f"control-plane-{number}" for number in range(1, count + 1)]


def _shapes(workers: int | Sequence[NodeShape], worker: NodeShape | None) -> list[NodeShape]:
    if isinstance(workers, bool) or not isinstance(workers, int):
        if isinstance(workers, (str, bytes)) or not isinstance(workers, Sequence):
            raise TopologyError(f"workers must be a number or a list of dicts, not {workers!r}")
        _check_number(len(workers))
        return list(workers)
    _check_number(workers)
    return [worker or {}] * workers


def _check_number(workers: int) -> None:
    if workers < 0:
        raise TopologyError(f"workers must not be negative, but is {workers}")
    if workers > MAX_NODES:
        raise TopologyError(f"a lab can simulate at most {MAX_NODES} workers, not {workers}")


def _control_plane(name: str) -> NodeSpec:
    return NodeSpec(name=name, cpu="4", memory="8Gi", role="control-plane")


def node_spec(where: str, default_name: str, shape: NodeShape) -> NodeSpec:
    """Return a worker's specification. Raises TopologyError, with a message that starts with ``where``."""
    if not isinstance(shape, Mapping):
        raise TopologyError(f"{where}: expected a dict with any of {', '.join(SHAPE_FIELDS)}, not {shape!r}")
    unknown = [name for name in shape if name not in SHAPE_FIELDS]
    if unknown:
        raise TopologyError(f"{where}: unknown field {unknown[0]!r}: choose from {', '.join(SHAPE_FIELDS)}")
    fields = dict(shape)
    for name in ("cpu", "memory", "ephemeral_storage"):
        if name in fields:
            fields[name] = _quantity(where, name, fields[name])
    fields["labels"] = dict(fields.get("labels") or {})
    fields.setdefault("name", default_name)
    _check_kubelet(where, fields)
    return NodeSpec(**fields)


def _check_kubelet(where: str, fields: Mapping[str, Any]) -> None:
    """Raise TopologyError for settings with which a kubelet would not start."""
    for name in TABLES:
        table = fields.get(name, {})
        if not isinstance(table, Mapping) or not all(isinstance(each, str) for each in table.values()):
            raise TopologyError(f"{where}: {name} must be a dict such as {TABLES[name]}, not {table!r}")
    extended = (name for name in fields.get("resources", {}) if not name.startswith("hugepages-"))
    nameless = next((name for name in extended if "/" not in name), None)
    if nameless is not None:
        raise TopologyError(
            f"{where}: resources has {nameless!r}: an extended resource's name has the form vendor/device"
        )
    for name, (low, high) in NUMBERS.items():
        value = fields.get(name, low)
        if isinstance(value, bool) or not isinstance(value, int) or not low <= value <= high:
            raise TopologyError(f"{where}: {name} must be a number from {low} to {high}, not {value!r}")
    try:
        for name in ("resources", "system_reserved", "kube_reserved"):
            for amount in fields.get(name, {}).values():
                milli(amount)
        for name in ("shutdown_grace_period", "shutdown_grace_period_critical_pods"):
            duration(fields.get(name, "0s"))
        thresholds(*(fields.get(name, {}) for name in list(TABLES)[3:]))
    except (QuantityError, ThresholdError, ValueError, TypeError) as error:
        raise TopologyError(f"{where}: {error}") from None


def _quantity(where: str, name: str, value: object) -> str:
    try:
        if milli(str(value)) > 0:
            return str(value)
        problem = "must be more than zero"
    except QuantityError as error:
        problem = str(error)
    raise TopologyError(f"{where}: {name} {value!r}: {problem}")


def pod_network(nodes: int) -> str:
    """Return the smallest Pod CIDR containing 10.244.0.0/16 that has a /24 for each node (--cluster-cidr).

    >>> [pod_network(count) for count in (4, 256, 257, 5000)]
    ['10.244.0.0/16', '10.244.0.0/16', '10.244.0.0/15', '10.224.0.0/11']
    """
    prefix = min(16, 24 - (nodes - 1).bit_length())
    return str(ip_network(f"{POD_NETWORK}/{prefix}", strict=False))
