"""Loading of the dump or kubeconfig that is passed to `Lab.from_cluster` or `Lab.watch`."""

from __future__ import annotations

import sys
from contextlib import closing
from pathlib import Path
from typing import TYPE_CHECKING, Any

from k8slab.base.i18n import _
from k8slab.base.sim.gc_tuning import undisturbed
from k8slab.engine.cluster.cluster import Cluster
from k8slab.notebook.lab.naming import missing_extra
from k8slab.notebook.lab.real_cluster.inventory import RealClusterError
from k8slab.notebook.lab.real_cluster.source import from_dump, is_kubeconfig, read_all
from k8slab.notebook.lab.real_cluster.twin import build

if TYPE_CHECKING:
    from k8slab.notebook.lab.real_cluster.connection import Connection


def twin_of(source: Any, context: str | None, namespace: str | None, seed: int) -> tuple[Cluster, str]:
    """Return a simulated copy of a real cluster from a dump or through a kubeconfig, and the namespace to start in."""
    with undisturbed():
        files = read_all(source)
        if not is_kubeconfig(documents := files[0][0]):
            if context or namespace:
                raise RealClusterError(_("This is a dump. The arguments context and namespace are for a kubeconfig."))
            return build(from_dump(documents), seed), "default"
        with closing(_connect(files, context, namespace)) as connection:
            return build(connection.inventory(), seed, connection.date), connection.namespace or "default"


def connect(kubeconfig: Any, context: str | None, namespace: str | None) -> Connection:
    """Connect to the cluster that a kubeconfig names."""
    files = read_all(kubeconfig)
    if not is_kubeconfig(files[0][0]):
        raise RealClusterError(_("Lab.watch() needs a kubeconfig. To open a dump, use Lab.from_cluster()."))
    return _connect(files, context, namespace)


def _connect(files: list[tuple[list[Any], Path | None]], context: str | None, namespace: str | None) -> Connection:
    if sys.platform == "emscripten":
        raise RealClusterError(
            _(
                "A browser cannot connect to a cluster. Save the output of `kubectl get nodes,all -A -o yaml`, "
                "upload the file, and pass it to Lab.from_cluster()."
            )
        )
    try:
        from k8slab.notebook.lab.real_cluster.connection import Connection
    except ImportError:
        raise missing_extra("a connection to a real cluster", "cluster") from None
    connection = Connection([(documents[0], path) for documents, path in files], context)
    connection.choose_scope(namespace)
    return connection
