"""A cluster as plain records, which say what there is and what was, not how this program works (format 2).

ARCHITECTURE.md describes the records. The frozen engine of the first release runs this module too, with its own
classes: whoever changes it for a new shape of `Cluster` gives that engine a copy of its own (`frozen`).
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from k8slab.cluster.persistence.machines import dump_disks, dump_machine

Record = dict[str, Any]

#: Inputs that say what is outside of the API, or explain it; requests have left their objects.
TOLD = ("fault", "image", "metric", "extension", "trust")


def dump(cluster: Any) -> Iterator[Record]:
    """The records of a cluster, in the order in which they are read again; called with its gate held."""
    cluster.gate.account()
    yield {"kind": "cluster", "setup": cluster.setup, **clock(cluster)}
    yield from history(cluster, 0)
    yield from surroundings(cluster)


def clock(cluster: Any) -> Record:
    """Where its clock, its calendar and its store stand."""
    now, store = cluster.clock, cluster.store
    # A cluster of the first release, which is written down as well, knows nothing of this.
    known = getattr(store, "numbering", None)
    numbering = {} if known is None else {"numbering": known.dump()}
    return {
        "now": now.now,
        "epoch": now.epoch,
        "calendar": [list(each) for each in now._epochs],
        "revision": store.revision,
        "compacted": store.compacted,
        **numbering,
    }


def surroundings(cluster: Any) -> Iterator[Record]:
    """All that is not in the API: keys, inputs, faults, the cloud, machines, disks."""
    yield {"kind": "keys", **_keys(cluster)}
    for time, kind, data in [*getattr(cluster, "told", ()), *cluster.journal]:
        if kind in TOLD:
            yield {"kind": "input", "time": time, "input": kind, "data": data}
    faults = cluster.faults
    broken = {"failed": [*faults.failed_nodes], "crashed": [*faults.crashed], "paused": [*faults.paused]}
    links = getattr(cluster.cni, "links", None)
    yield {"kind": "faults", **broken, **({"links": links.dump()} if links is not None else {})}
    etcd, masters = getattr(cluster, "etcd", None), getattr(cluster, "masters", None)
    if etcd is not None and (
        masters is not None
        or etcd.store.consensus is not None
        or cluster.folders.is_moved
        or cluster.lessor.leases
        or cluster.lessor.accounts
    ):
        servers = [] if masters is None else [*masters.servers]
        yield {"kind": "etcd", "servers": servers, **etcd.dump(), **cluster.folders.dump(), **cluster.lessor.dump()}
    control_plane = getattr(cluster, "control_plane", None)
    if hasattr(control_plane, "dump") and (files := control_plane.dump()):
        yield {"kind": "apiserver", **files}
    if cluster.provider is not None:
        yield _cloud(cluster.provider)
    for name, kubelet in cluster.kubelets.items():
        yield {"kind": "machine", "name": name, **dump_machine(kubelet)}
    yield from dump_disks(cluster)
    if hasattr(cluster, "senders"):
        for load in cluster.senders.dump():
            yield {"kind": "load", **load}


def history(cluster: Any, after: int) -> Iterator[Record]:
    """Every write after a revision; with 0 all that the store remembers, and what was there before that."""
    store, trace = cluster.store, cluster.trace
    if not after:
        yield from floor(cluster)
    first = max(after, store.compacted, 1) + 1
    renewals: dict[int, Any] = {}
    for revision, entry in enumerate(store.entries(first), first):
        if hasattr(entry, "kv"):
            yield _write(trace, revision, entry.kv)
        else:
            renewals.setdefault(id(entry), entry)
    for renewal in renewals.values():
        yield _renewal(renewal, first)


def floor(cluster: Any) -> Iterator[Record]:
    """What there was at the revision before which everything is forgotten; nothing where all is known."""
    compacted = cluster.store.compacted
    if compacted:
        for kv in cluster.store.range("/", revision=compacted):
            yield _write(cluster.trace, kv.mod_revision, kv)


def _write(trace: Any, revision: int, kv: Any) -> Record:
    """A write; one without an object is a deletion."""
    record = {"kind": "write", "revision": revision, "key": kv.key}
    made = trace.write(revision)
    if made is not None:
        record |= {"time": made.time, "by": made.actor, "verb": made.verb, "because": made.causes, "note": made.note}
    if kv.version:
        record |= {"created": kv.create_revision, "version": kv.version, "object": kv.value}
    return record


def _renewal(renewal: Any, first: int) -> Record:
    """How an object was written again and again with nothing but a new time, from one of its versions on."""
    before = renewal.number_of(first - 1)
    actor, verb, note = renewal.mark
    return {
        "kind": "renewal",
        "key": renewal.base.key,
        "of": renewal.make.__name__,
        "base": renewal.version(before).mod_revision,
        "first": renewal.time_of(before + 1),
        "period": renewal.period,
        "by": actor,
        "verb": verb,
        "note": note,
        "revisions": renewal.revisions[before:],
    }


def _keys(cluster: Any) -> Record:
    """What the cluster signs with. Numbers are hexadecimal: JSON readers lose digits of long ones."""
    from k8slab.pki import rsa  # of the program that runs: an older one, perhaps

    authority, tokens = cluster.authority, cluster.server.tokens
    primes: list[str] = []
    # A key that signed nothing yet follows from the seed again; working one out takes longer than all the rest.
    if tokens._issued or getattr(tokens, "_kept", None):
        # Never the one that a server others reach has brought: a saved lab is passed on.
        key = tokens.seeds if hasattr(tokens, "seeds") else rsa.generate(tokens._seed)
        primes = [f"{key.p:x}", f"{key.q:x}"]
    return {
        "authority": f"{authority.key.secret:x}",
        "begins": authority.not_before,
        "ends": authority.not_after,
        "issued": [*authority.issued],
        "tokens": primes,
        "signed": [*tokens._issued],
    }


def _cloud(cloud: Any) -> Record:
    return {
        "kind": "cloud",
        "machines": cloud.machines,
        "balancers": cloud.balancers,
        "routes": cloud.routes,
        "failing": cloud.failing,
        "quotas": cloud.quotas,
    }
