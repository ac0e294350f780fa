"""The processes of a cluster, and the number of replicas of each.

Replicas of a component compete for a Lease in kube-system. The first has the component's name, and the others add a
number: `kube-scheduler`, `kube-scheduler-2`.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from k8slab.engine.cluster.topology import TopologyError

API_SERVER, SCHEDULER, MANAGER = "kube-apiserver", "kube-scheduler", "kube-controller-manager"
ETCD = "etcd"
CLOUD_MANAGER, DRIVERS, KUBELET = "cloud-controller-manager", "csi-drivers", "kubelet"
METRICS = "metrics-server"
COMPONENTS = (API_SERVER, SCHEDULER, MANAGER, DRIVERS, METRICS, KUBELET)
"""The default components; ``components=`` selects a subset. The API server and its etcd always run."""
WITH_CLOUD = (*COMPONENTS, CLOUD_MANAGER)
"""The components of a cluster with ``cloud=True``."""
REPLICATED = (MANAGER, CLOUD_MANAGER, SCHEDULER)
"""Components that elect a leader."""
MAX_REPLICAS = 9


def chosen_parts(components: Sequence[str] | None, cloud: bool) -> Sequence[str]:
    """Return the components to run. Raise TopologyError for an unknown one."""
    if components is None:
        return WITH_CLOUD if cloud else COMPONENTS
    unknown = [name for name in components if name not in WITH_CLOUD]
    if unknown:
        raise TopologyError(f"there is no component {unknown[0]!r}: choose from {', '.join(WITH_CLOUD)}")
    return components


def checked_replicas(replicas: Mapping[str, int] | None, parts: Sequence[str], masters: int = 1) -> dict[str, int]:
    """Return the replica count of each leader-elected component, by default one per control plane node.

    Raise TopologyError for an invalid count.

    >>> checked_replicas({"kube-scheduler": 2}, COMPONENTS)
    {'kube-controller-manager': 1, 'kube-scheduler': 2}
    """
    for name, count in (replicas or {}).items():
        if name not in REPLICATED:
            raise TopologyError(f"replicas: {name!r} does not use leader election: choose from {', '.join(REPLICATED)}")
        if name not in parts:
            raise TopologyError(f"replicas: this cluster has no {name}")
        if isinstance(count, bool) or not isinstance(count, int) or not 1 <= count <= MAX_REPLICAS:
            raise TopologyError(f"replicas: {name} must be a number from 1 to {MAX_REPLICAS}, not {count!r}")
    return {name: (replicas or {}).get(name, max(masters, 1)) for name in REPLICATED if name in parts}


def instances(name: str, count: int, nodes: Sequence[str] = ()) -> list[tuple[str, str]]:
    """Return the name and node of each replica of a component.

    >>> instances("kube-scheduler", 2)
    [('kube-scheduler', 'control-plane-1'), ('kube-scheduler-2', 'control-plane-2')]
    """
    hosts = [*nodes[:count], *(f"control-plane-{number + 1}" for number in range(len(nodes), count))]
    return [(name if number == 1 else f"{name}-{number}", host) for number, host in enumerate(hosts, 1)]
