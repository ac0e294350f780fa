"""The `Lab` protocol: the members of `k8slab.notebook.lab.Lab` that an export needs.

The class itself is in a higher layer.
"""

# ruff: noqa: D102 (the members are documented where Lab defines them)

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Protocol

from k8slab.explain.analysis.observer import Subject
from k8slab.notebook.terminal import parts

if TYPE_CHECKING:
    from collections.abc import Sequence

    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.engine.cluster.registry import Registry
    from k8slab.explain.analysis.findings import Finding


class Lab(parts.Lab, Subject, Protocol):
    """The interface of a lab as an export reads it."""

    @property
    def hints_enabled(self) -> bool: ...

    @property
    def images(self) -> Registry: ...

    def _fork_with(self, replayed: Cluster) -> Lab: ...

    def _present_causes(self, obj: Any) -> Sequence[Finding]: ...
