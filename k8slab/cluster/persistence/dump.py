"""A cluster as plain records, which say what there is and what was, not how this program works (format 2).

ARCHITECTURE.md describes the records. The frozen engine of the first release runs this module too, with its own
classes: whoever changes it for a new shape of `Cluster` gives that engine a copy of its own (`frozen`).
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import Any

from k8slab.cluster.persistence.machines import dump_disks, dump_machine

Record = dict[str, Any]
LOG = logging.getLogger("k8slab.cluster")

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
    for name, part in parts(cluster).items():
        try:
            yield from list(part())
        except Exception as error:
            LOG.warning("the state of %s is not saved: %r", name, error)


def parts(cluster: Any) -> dict[str, Callable[[], Iterable[Record]]]:
    """Return a function for each part of `surroundings`, by name. An error in one part does not affect the others."""
    return {
        "the keys": lambda: [{"kind": "keys", **_keys(cluster)}],
        "the faults": partial(_faults, cluster),
        "the control plane": partial(_control_plane, cluster),
        "the cloud": lambda: [] if cluster.provider is None else [_cloud(cluster.provider)],
        **{f"node {name}": partial(_machine, name, kubelet) for name, kubelet in cluster.kubelets.items()},
        "the volumes": partial(dump_disks, cluster),
        "the traffic": partial(_traffic, cluster),
    }


def _faults(cluster: Any) -> Iterator[Record]:
    for time, kind, data in [*getattr(cluster, "told", ()), *cluster.journal]:
        if kind in TOLD:
            yield {"kind": "input", "time": time, "input": kind, "data": data}
    faults = cluster.faults
    broken = {"failed": [*faults.failed_nodes], "crashed": [*faults.crashed], "paused": [*faults.paused]}
    links = getattr(cluster.cni, "links", None)
    yield {"kind": "faults", **broken, **({"links": links.dump()} if links is not None else {})}


def _control_plane(cluster: Any) -> Iterator[Record]:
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


def _machine(name: str, kubelet: Any) -> Iterator[Record]:
    yield {"kind": "machine", "name": name, **dump_machine(kubelet)}


def _traffic(cluster: Any) -> Iterator[Record]:
    for load in cluster.senders.dump() if hasattr(cluster, "senders") else ():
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
