"""The files in etcd's data directory."""

from __future__ import annotations

from typing import Any

from k8slab.engine.cluster.controlplane.etcd_backup import DATA, FILE
from k8slab.engine.cluster.controlplane.etcd_endpoint import described

LOG = f"{DATA}/member/wal/0000000000000000-0000000000000000.wal"
RESTORED = f"{DATA}/{FILE}"
"""The file that a restore to the default directory writes."""


class WriteAheadLog:
    """etcd's write-ahead log file, which reveals the stored values, encrypted or not.

    The contents are generated when the file is read.
    """

    def __init__(self, cluster: Any) -> None:
        self.cluster = cluster

    def __str__(self) -> str:
        vault = self.cluster.control_plane.vault
        found = (described(each, False, vault) for each in self.cluster.store.range("/registry/"))
        return "".join(f"{each['key']}\x12{each['value']}\0\n" for each in found)
