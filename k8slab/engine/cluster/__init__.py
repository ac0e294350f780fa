"""A whole cluster: the composition of all components, its gate, history and faults."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster

__all__ = ["Cluster"]


def __getattr__(name: str) -> Any:
    # The import is lazy, so that importing one submodule does not load every component.
    if name == "Cluster":
        from k8slab.engine.cluster.cluster import Cluster

        return Cluster
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
