"""The `Lab` protocol: the members of `k8slab.notebook.lab.Lab` that command lines need.

The class itself is in a higher layer.
"""

# ruff: noqa: D102 (the members are documented where Lab defines them)

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Protocol

if TYPE_CHECKING:
    from collections.abc import Mapping
    from contextlib import AbstractContextManager

    from k8slab.base.sim.clock import Clock
    from k8slab.base.sim.user_actions import Origin
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.engine.cluster.history import History
    from k8slab.explain.diagnosis.help_policy import HelpPolicy
    from k8slab.kube.client import Client
    from k8slab.notebook.terminal.background import Background
    from k8slab.notebook.terminal.host_network import Repository
    from k8slab.notebook.terminal.shell_state import Terminal
    from k8slab.notebook.terminal.typed_urls import TypedNames


class Lab(Protocol):
    """The interface of a lab as command lines use it: its cluster, contexts and background commands."""

    cluster: Cluster
    namespace: str
    contexts: Any
    keyboard: Any
    playing: bool
    _downloads: bool
    _is_exam: bool
    _has_cells: bool
    _lesson: Any
    _credential_files: tuple[str, ...]
    _files_folder: str
    _file_digests: Mapping[str, str]
    background: dict[str, Background]

    @property
    def _help(self) -> HelpPolicy: ...

    @property
    def _typed_names(self) -> TypedNames: ...

    @property
    def _repositories(self) -> dict[str, Repository]: ...

    @property
    def client(self) -> Client: ...

    @property
    def clock(self) -> Clock: ...

    @property
    def lock(self) -> AbstractContextManager[object]: ...

    @property
    def history(self) -> History: ...

    def terminal(self, machine: str) -> Terminal: ...

    def _open_view(self, url: str, is_cell: bool) -> str: ...

    def _clicked(self, origin: Origin, name: str, shown: str) -> AbstractContextManager[object]: ...
