"""Backups of etcd: all objects as they were at a revision, and a cluster that goes back to them.

What was made since the backup is gone from the API while its containers still run, and what was deleted is wanted
again. The lab's store goes on growing, so that the lab still knows what was in between; clients see etcd's own numbers
(`etcd.numbering`), which go back to those of the backup. Whoever has seen larger ones then hears nothing, until it
starts anew. `etcdutl snapshot restore --bump-revision N --mark-compacted`, which the Kubernetes documentation asks for,
makes everybody list anew.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any, Protocol

from k8slab.api.documents import map_at
from k8slab.apiserver.meta import stamp
from k8slab.apiserver.watchcache import BOOKMARK_PERIOD
from k8slab.cluster.controlplane.apiserver_files import on_machine
from k8slab.cluster.controlplane.flags import flags_of
from k8slab.cluster.parts import System
from k8slab.etcd.store import Store
from k8slab.lazy import lazy_imports
from k8slab.raft.quorum import majority

with lazy_imports(globals()):
    from k8slab.etcd.numbering import Numbering

DATA = "/var/lib/etcd"
#: Where containerd shows what lies in the container alone.
LAYER = "/run/containerd/io.containerd.runtime.v2.task/k8s.io/etcd/rootfs"
FILE = "member/snap/db"
IN_USE = ""
"""What is in that file while the API serves the data of its directory."""
RENEWED = ("/registry/leases/", "/registry/minions/")


class Restorable(System, Protocol):
    """A cluster with its etcd."""

    etcd: Any
    folders: Any
    history: Any
    masters: Any


def take(store: Store) -> str:
    """All objects as text."""
    from k8slab.cluster.persistence.encoding import encode_record  # keeping knows the whole cluster
    from k8slab.cluster.persistence.packing import pack

    return pack(encode_record({"key": kv.key, "object": kv.value}) for kv in store.range("/"))


def check(text: str) -> None:
    """Raises FormatError for a text that is no backup."""
    from k8slab.cluster.persistence.formats import FormatError
    from k8slab.cluster.persistence.packing import unpack

    if not all(record.keys() >= {"key", "object"} for record in unpack(text)):
        raise FormatError("it contains no etcd data")


def put_back(cluster: Restorable, text: str) -> dict[int, int]:
    """Have the store hold what a backup does. Returns the revisions that it took, and what they were in the backup.

    Whoever serves the API has to be down meanwhile. Raises FormatError for a text that is no backup.
    """
    from k8slab.cluster.persistence.history_restore import decoded
    from k8slab.cluster.persistence.packing import unpack

    wanted = {record["key"]: decoded(record["object"]) for record in unpack(text)} if text else {}
    store, trace = cluster.store, cluster.trace
    changed: dict[int, int] = {}
    consensus, store.consensus = store.consensus, None
    try:
        with trace.acting("etcd", note="restored from a backup"):
            for key in sorted({kv.key for kv in store.range("/")} | wanted.keys()):
                value = wanted.get(key)
                if _put_back(store, trace, key, value) and hasattr(value, "metadata"):
                    changed[store.settled_revision] = int(value.metadata.resourceVersion or 0)
    finally:
        store.consensus = consensus
    cluster.etcd.begin_anew()
    return changed


def _put_back(store: Store, trace: Any, key: str, value: Any) -> bool:
    now = store.get(key)
    if now is not None and value is not None and key.startswith(RENEWED):
        value = _as_renewed(now.value, value)
    if value is None:
        event = store.delete(key, stamp=stamp)
        trace.record(event.kv.mod_revision if event else store.revision, key, "delete")
    elif now is None or now.value != value:
        trace.record(store.put(key, value, stamp=stamp).mod_revision, key, "update" if now else "create")
    else:
        return False
    return True


def _as_renewed(now: Any, value: Any) -> Any:
    """What a machine or a leader that lives makes of an old sign of its life at once."""
    if now.kind == "Lease":
        return now
    metadata = value.metadata.replace(resourceVersion=now.metadata.resourceVersion)
    return value.replace(metadata=metadata, status=now.status)


class Folders:
    """The data directories from which etcd's members run: who starts from another one has what is in that.

    With several masters a majority has to be restored; who begins alone belongs to a cluster that is not there yet,
    unless the backup was restored for one member (`starts_alone`).

    Attributes:
        current: where the data are that the API serves.
        apart: masters whose etcd runs from another directory.
        joined: the directories of members that joined later, where these differ from `current`.
        is_empty: a directory without any data was chosen: the API server has to make everything anew.
    """

    def __init__(self, cluster: Restorable) -> None:
        self._cluster = cluster
        self.current = DATA
        self.apart: dict[str, str] = {}
        self.joined: dict[str, str] = {}
        self.is_empty = False
        self._resumed: set[str] = set()

    def starts_alone(self, host: str, folder: str, is_forced: bool) -> bool:
        """Tell whether an etcd that starts from a directory founds a new cluster with itself as the only member."""
        etcd, kubelets = self._cluster.etcd, self._cluster.kubelets
        others = {*etcd.group.disks, *etcd.lost} - {host}
        if host in self._resumed or not others:
            self._resumed.discard(host)  # its process only goes on in a lab that was opened from its state
            return False
        named = self._restored(host, folder).get("members")
        if named is None:
            return is_forced and host in etcd.group.disks
        # A restore that names no members may be one of several, as long as the other nodes can still be restored.
        are_others_down = all(each in etcd.lost or not kubelets[each].powered for each in others)
        return is_forced or named == 1 or (not named and are_others_down)

    def _restored(self, host: str, folder: str) -> dict[str, Any]:
        """Return the database in a directory that the API does not serve yet; empty if there is none."""
        try:
            return map_at(json.loads(self._cluster.kubelets[host].files.get(f"{folder}/{FILE}") or "{}"))
        except ValueError:
            return {}

    def open(self, host: str, folder: str) -> None:
        """A master's etcd begins with what is in a directory of its machine."""
        files, etcd = self._cluster.kubelets[host].files, self._cluster.etcd
        members = [*etcd.group.disks, *etcd.lost]
        if host in etcd.joining:
            self.joined[host] = folder
        usual, found = self.joined.get(host, self.current), self._restored(host, folder)
        waits_at = folder if folder != usual else f"{folder}/{FILE}"
        # A member that is restored after the majority, or that is added, gets its data from the leader.
        follows = self.apart.get(host, waits_at) != waits_at or host in etcd.joining
        is_replaced = bool(found) and (len(members) == 1 or ("members" in found and not follows))
        if folder == usual and not is_replaced:
            self.apart.pop(host, None)
            if found:
                files[f"{folder}/{FILE}"] = IN_USE
            return
        self.apart[host] = waits_at
        etcd.crash(host)
        together = [each for each in members if self.apart.get(each) == waits_at]
        if len(together) < majority(len(members)):
            return
        store = self._cluster.store
        if folder != usual:
            files[f"{usual}/{FILE}"] = json.dumps({"db": take(store), "revision": store.number()})
        others = (each for each in members if each not in together)
        self.apart = {each: self.apart.get(each, self.joined.get(each, self.current)) for each in others}
        self.current, self.joined = folder, {}
        for each in together:
            if self._restored(each, folder):
                self._cluster.kubelets[each].files[f"{folder}/{FILE}"] = IN_USE
        self.is_empty = "db" not in found
        if self._cluster.masters is not None:
            self._cluster.server.hang_up()  # the watches of API servers that went on meanwhile
        self._count_back(found, put_back(self._cluster, found.get("db", "")))
        for each in together:
            etcd.start(each)

    def _count_back(self, found: dict[str, Any], changed: dict[int, int]) -> None:
        """Go on with the revisions of the directory; `changed` are those that it took to put everything back."""
        cluster, store = self._cluster, self._cluster.store
        numbering = store.numbering or Numbering()
        kept = {revision: numbering.of_object(before) for revision, before in changed.items() if before}
        posted = numbering.of(cluster.history.revision_at(cluster.clock.now - BOOKMARK_PERIOD))
        numbering.restore(store.revision, found.get("revision", 1), kept, posted, found.get("bump", 0))
        store.numbering = numbering

    @property
    def is_moved(self) -> bool:
        """Whether not all is in kubeadm's directory."""
        return self.current != DATA or bool(self.apart)

    def dump(self) -> dict[str, Any]:
        """As plain data."""
        return {"folder": self.current, "apart": self.apart, **({"joined": self.joined} if self.joined else {})}

    def resume(self, record: dict[str, Any]) -> None:
        """Stand where `dump` says."""
        self.current, self.apart = record.get("folder", DATA), dict(record.get("apart", {}))
        self.joined, self._resumed = dict(record.get("joined", {})), set(record.get("running", ()))


def data_folder(pod: Any, argv: Sequence[str]) -> str:
    """The directory of the machine in which an etcd keeps its data.

    What no volume covers lies in the container's own layer, not in the machine's directory of that name.
    """
    inside = flags_of(argv).get("data-dir", "default.etcd").rstrip("/")
    if all(volume.hostPath is None for volume in pod.spec.volumes or ()):
        return inside  # the manifests of earlier releases have no volumes, and their data lies on the machine
    return on_machine(pod, inside) or f"{LAYER}/{inside.strip('/')}"
