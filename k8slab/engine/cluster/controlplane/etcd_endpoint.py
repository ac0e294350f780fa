"""The cluster's etcd as `etcdctl` sees it. The API server's keys can be read and deleted, and other keys written.

Values have the API server's storage format: `k8s`, a zero byte, and the object in Protocol Buffers (custom objects in
JSON). So a Secret's text is readable in them.
"""

from __future__ import annotations

import hashlib
import json
from base64 import b64decode
from collections.abc import Iterable, Mapping
from typing import Any, Protocol

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.engine.cluster.controlplane.encryption import Vault
from k8slab.engine.cluster.controlplane.etcd_backup import take
from k8slab.engine.cluster.parts import System
from k8slab.errors import ApiError
from k8slab.kube.api.codec import to_dict
from k8slab.kube.apiserver.compaction import compacted
from k8slab.kube.apiserver.meta import stamp
from k8slab.kube.etcd.leases import NO_LEASE, Lessor
from k8slab.kube.etcd.members import Members
from k8slab.kube.etcd.store import FutureRevisionError, KeyValue
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Site

with lazy_imports(globals()):
    from k8slab.base.pki import certificates
    from k8slab.base.pki.serving import serving
    from k8slab.engine.cluster.controlplane import etcd_membership
    from k8slab.kube.etcd import accounts, requests
    from k8slab.kube.etcd.transactions import transact

FOLDER = "/etc/kubernetes/pki/etcd/"
READ_ONLY = "k8slab: this etcd stores the lab's objects: use kubectl to change them"
CHANGING = frozenset(
    "put del txn compact defrag disarm move_leader account "
    "member_add member_remove member_update member_promote".split()
)
QUOTA = 2 * 1024**3
"""The database size quota in bytes (`--quota-backend-bytes`)."""
SIZE = 1800
"""Approximate size in bytes of an object with its history."""


class Cluster(System, Protocol):
    """A cluster with its etcd."""

    etcd: Members
    lessor: Lessor
    control_plane: Any


class Datastore:
    """The etcd member of one control plane node, which serves `etcdctl` requests.

    Args:
        cluster: the cluster that the member belongs to.
        host: the control plane node's name.
        paths: the HTTP status of each path on its probe port.
        image: the member's image, whose tag is its version.
        addresses: the IP addresses of all control plane nodes, by name.
    """

    def __init__(
        self, cluster: Cluster, host: str, paths: Mapping[str, int], image: str, addresses: Mapping[str, str]
    ) -> None:
        self.cluster, self.host, self.paths, self.image = cluster, host, dict(paths), image
        self.addresses = dict(addresses)

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Serve a request. etcd requests need TLS and a client certificate."""
        if request.protocol == "http":
            return Answer(self.paths.get(request.route, 404), '{"health":"true"}' if request.route == "/health" else "")
        if request.protocol != "etcd":
            return Answer(OTHER)
        asked = json.loads(request.body)
        if not request.tls or not all(asked["certificates"]) or any(map(_is_foreign, asked["certificates"][:2])):
            return Answer(OTHER)
        verb = asked["argv"][0]
        reply = self._facts()
        if verb != "status" and self.host not in self.cluster.etcd.serving:
            reply["late"] = True  # a member without a leader holds requests until their clients time out
        elif verb in ("put", "del", "txn") and request.unheard:
            reply["late"] = True
        elif verb != "status":
            reply |= getattr(self, f"_{verb.replace('-', '_')}", self._unknown)(asked)
            if changes(request.body):
                reply["took"] = self.cluster.etcd.write_time()
            reply["revision"] = self.cluster.store.number()
        return Answer(200, json.dumps({"out": json.dumps(reply), "err": "", "code": 0}))

    def _facts(self) -> dict[str, Any]:
        """Return the status of this member and the list of all members."""
        etcd, store = self.cluster.etcd, self.cluster.store
        members = [
            {
                "id": self._id(name),
                "name": name,
                "address": f"https://{address}",
                "learner": name in etcd.learners,
                "is_started": name not in etcd.lost and name not in etcd.joining,
            }
            for name, address in sorted(self.addresses.items())
            if name not in etcd.gone
        ]
        used = store.count("/") * SIZE
        known = requests.facts(
            self.host, f"https://{self.addresses[self.host]}", store.number(),
            requests.version(self.image.rpartition(":")[2]), QUOTA if self.host in etcd.full else used,
        )  # fmt: skip
        leader = etcd.leader if self.host in etcd.serving else ""
        term, index, applied = etcd.place(self.host)
        alarms = [self._id(name) for name in etcd.alarms]
        return known | {
            "used": QUOTA if etcd.full.get(self.host) is False else used,
            "id": self._id(self.host), "cluster": cluster_id(map(self._id, self.addresses)),
            "leader": self._id(leader) if leader else 0, "term": term, "index": index,
            "applied": applied, "members": members, "alarms": alarms,
        }  # fmt: skip

    def _id(self, name: str) -> int:
        return member_id(f"https://{self.addresses[name]}:2380")

    def _unknown(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        return {"refused": not_simulated(f"Error: k8slab: {asked['argv'][0]!r} is not simulated for this etcd")}

    def _get(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        cluster, revision = self.cluster, self._meant(asked.get("rev"))
        floor = max(cluster.etcd.compacted, compacted(cluster.store, cluster.trace, cluster.clock.now))
        if revision and revision < floor:
            return {"refused": requests.refusal("compacted")}
        try:
            found = self._range(asked, revision)
        except FutureRevisionError:
            return {"refused": requests.refusal("a future revision")}
        limit = asked["limit"]
        kvs = found[:limit] if limit else found
        described = [self._described(each, asked["keys"]) for each in kvs]
        return {"count": len(found), "kvs": requests.with_leases(described, cluster.lessor.leases)}

    def _meant(self, rev: Any) -> int:
        """Translate a client's revision number to the store's revision."""
        number, numbering = int(rev or 0), self.cluster.store.numbering
        return number if numbering is None else numbering.meant(number)

    def _described(self, found: KeyValue, bare: bool) -> dict[str, Any]:
        """Return a key-value pair as a client sees it."""
        numbering, known = self.cluster.store.numbering, described(found, bare, self.cluster.control_plane.vault)
        if numbering is not None:
            known |= {name: numbering.of_object(known[name]) for name in ("create", "mod")}
        return known

    def _range(self, asked: Mapping[str, Any], revision: int = 0) -> list[KeyValue]:
        """Return the keys that a request selects: a single key, a prefix or a range."""
        store, key = self.cluster.store, asked["key"]
        if asked.get("prefix"):
            return store.range(key, revision)
        if asked.get("end"):
            return [each for each in store.range("", revision) if requests.holds(each.key, asked)]
        one = store.get(key, revision)
        return [one] if one is not None else []

    def _put(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        if asked["key"].startswith("/registry/"):
            return {"refused": not_simulated(READ_ONLY)}
        before = [self._described(each, False) for each in self._range(asked)]
        value = asked["value"]
        if "value" in asked.get("keeps", ()):
            if not before:
                return {"refused": requests.NO_KEY}
            value = before[0]["value"]
        if asked.get("lease") and asked["lease"] not in self.cluster.lessor.leases:
            return {"refused": f"Error: {NO_LEASE}"}
        kv = self._write(self.cluster.store.put, asked["key"], value)
        requests.leased(self.cluster.lessor.leases, dict(asked))
        return {"refused": kv} if isinstance(kv, str) else {"before": before}

    def _txn(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        """Run a transaction. Each write gets its own revision, whereas in real etcd they share one."""
        answers = {"get": self._get, "put": self._put, "del": self._del}
        number = self.cluster.store.number
        return transact(dict(asked), lambda verb, more: {**answers[verb](more), "revision": number()})

    def _del(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        found = self._range(asked)
        before = [self._described(each, False) for each in found]
        for each in found:
            own = each.key.startswith("/registry/")
            refused = self._write(self.cluster.store.delete, each.key, None, stamp if own else None)
            if isinstance(refused, str):
                return {"refused": refused}
        return {"deleted": len(found), "before": before}

    def _write(self, write: Any, key: str, *rest: Any) -> Any:
        """Write a key. Return the result, or the error message if the write is rejected."""
        store, trace = self.cluster.store, self.cluster.trace
        try:
            done = write(key, *rest)
        except ApiError as error:
            return f"Error: {error.message}"
        with trace.acting("etcdctl"):
            trace.record(store.revision, key, "delete" if write == store.delete else "update")
        return done

    def _lease(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        return self.cluster.lessor.serve(dict(asked))

    def _account(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        return accounts.serve(self.cluster.lessor.accounts, dict(asked))

    def _hash(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        """Return a hash that is equal for equal histories."""
        store, rev = self.cluster.store, int(asked["rev"])
        if rev > store.number():
            return {"refused": requests.refusal("a future revision")}
        at = rev or store.number()
        return {"hash": _hash(f"{cluster_id(map(self._id, self.addresses))} {at}".encode()) >> 32, "at": at}

    def _member_add(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        return etcd_membership.add_member(self, asked)

    def _member_remove(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        return etcd_membership.remove_member(self, asked)

    def _member_update(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        return {"member": asked["id"]} if self.named(asked["id"]) else {"refused": etcd_membership.NO_MEMBER}

    def _member_promote(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        return etcd_membership.promote_member(self, asked)

    def identity(self, name: str) -> str:
        """Return the member ID of a control plane node, as `etcdctl` prints it."""
        return f"{self._id(name):x}"

    def named(self, member: str) -> str:
        """Return the control plane node whose member has this ID, or an empty string."""
        gone = self.cluster.etcd.gone
        return next((name for name in self.addresses if self.identity(name) == member and name not in gone), "")

    def _member_list(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        return {}  # every reply already includes the member list from _facts

    def _watch(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        """Return the changes of the selected keys since a revision (-1: none yet)."""
        store = self.cluster.store
        since = self._meant(asked["since"]) if asked["since"] > 0 else asked["since"]
        if 0 <= since < self.cluster.etcd.compacted - 1:
            return {"refused": requests.refusal("compacted")}
        events = []
        for event in store.events(since + 1) if since >= 0 else ():
            if requests.holds(event.kv.key, asked):
                gone = {"create": 0, "version": 0, "value": ""} if event.type == "DELETE" else {}
                before = self._described(event.prev, False) if event.prev is not None else None
                events.append({"type": event.type, "kv": self._described(event.kv, False) | gone, "before": before})
        return {"events": events}

    def _snapshot(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        return {"db": take(self.cluster.store), "count": self.cluster.store.count("")}

    def _compact(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        revision, etcd = self._meant(asked["rev"]), self.cluster.etcd
        if revision > self.cluster.store.revision:
            return {"refused": requests.refusal("a future revision")}
        if revision <= etcd.compacted:
            return {"refused": requests.refusal("compacted")}
        etcd.compact(revision)
        return {}

    def _defrag(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        self.cluster.etcd.defragment(self.host)
        return {}

    def _disarm(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        self.cluster.etcd.disarm()
        return {}

    def _move_leader(self, asked: Mapping[str, Any]) -> dict[str, Any]:
        etcd = self.cluster.etcd
        wanted = self.named(asked["to"])
        if etcd.leader != self.host:
            return {"refused": "Error: no leader endpoint found at given endpoints"}
        if wanted not in etcd.serving:
            return {"refused": "Error: etcdserver: bad leader transferee"}
        etcd.transfer(wanted)
        return {}


def changes(body: str) -> bool:
    """Return whether an `etcdctl` request changes any state."""
    asked = json.loads(body)
    verb = asked["argv"][0]
    return verb in CHANGING or (verb == "lease" and asked["act"] not in ("list", "ttl"))


def member_id(address: str) -> int:
    """Return a member's ID, which is a hash of its peer URL (`membership.NewMember`).

    >>> f"{member_id('http://localhost:2380'):x}"
    '8e9e05c52164694d'
    """
    return _hash(f"{address}etcd-cluster".encode())


def cluster_id(members: Iterable[int]) -> int:
    """Return the cluster ID, which is derived from the IDs of the initial members (`RaftCluster.genID`).

    >>> f"{cluster_id([member_id('http://localhost:2380')]):x}"
    'cdf818194e3a8c32'
    """
    return _hash(b"".join(each.to_bytes(8, "big") for each in sorted(members)))


def _hash(data: bytes) -> int:
    return int.from_bytes(hashlib.sha1(data).digest()[:8], "big")


class Credential:
    """An etcd certificate or key, generated when read.

    Args:
        part: `authority`, `certificate`, `key` or `authority_key`.
        name: the node's name.
        now: the cluster's creation time in Unix seconds.
    """

    def __init__(self, part: str, name: str, now: int) -> None:
        self.part, self.name, self.now = part, name, now

    def __str__(self) -> str:
        seed = seed_of(self.name, self.now)
        return str(getattr(serving(seed, (self.name, "localhost"), self.now, issuer="etcd-ca"), self.part))

    def __eq__(self, other: object) -> bool:
        return type(other) is type(self) and vars(other) == vars(self)

    def __hash__(self) -> int:
        return hash((self.part, self.name, self.now))


def _is_foreign(text: str) -> bool:
    """Return whether a certificate was issued by the cluster CA or front proxy CA, which etcd does not trust."""
    found = certificates.read(text)
    issuer = found.issuer.content if found is not None and found.issuer is not None else b""
    return issuer.endswith((b"kubernetes", b"front-proxy-ca"))


def seed_of(name: str, now: int) -> int:
    """Return the seed of the etcd CA's key on a node."""
    return int.from_bytes(hashlib.sha256(f"etcd {name} {now}".encode()).digest())


def credentials(name: str, now: int) -> dict[str, Any]:
    """Return the TLS files of etcd and its clients, at kubeadm's paths."""
    parts = {"ca.crt": "authority", "ca.key": "authority_key"}
    for owner in ("server", "peer", "healthcheck-client"):
        parts |= {f"{owner}.crt": "certificate", f"{owner}.key": "key"}
    return {FOLDER + file: Credential(part, name, now) for file, part in parts.items()}


def described(found: KeyValue, bare: bool, vault: Vault) -> dict[str, Any]:
    """Return a key-value pair as etcd stores it, encrypted if configured. With `bare`, omit an object's value."""
    value = found.value if isinstance(found.value, str) else ""
    if not bare and not isinstance(found.value, str):
        plain = written(to_dict(found.value))
        value = vault.sealed(found.key, found.mod_revision, plain).decode("utf-8", "surrogateescape")
    return {"key": found.key, "create": found.create_revision, "mod": found.mod_revision, "version": found.version,
            "value": value}  # fmt: skip


def written(value: dict[str, Any]) -> bytes:
    """Encode an object in the API server's storage format.

    >>> written({"apiVersion": "v1", "kind": "Secret", "data": {"a": "Yg=="}})[:18]
    b'k8s\\x00\\n\\x0c\\n\\x02v1\\x12\\x06Secret'
    """
    kind = _part(1, str(value.get("apiVersion", "")).encode()) + _part(2, str(value.get("kind", "")).encode())
    rest = {name: item for name, item in value.items() if name not in ("apiVersion", "kind")}
    if value.get("kind") == "Secret" and rest.get("data"):
        rest["data"] = {name: b64decode(item).decode("utf-8", "surrogateescape") for name, item in rest["data"].items()}
    return b"k8s\0" + _part(1, kind) + _part(2, _fields(rest)) + _part(3, b"") + _part(4, b"")


def _fields(value: Any) -> bytes:
    if isinstance(value, dict):
        return b"".join(_part(number, _named(name, item)) for number, (name, item) in enumerate(value.items(), 1))
    if isinstance(value, list):
        return b"".join(_part(1, _fields(item)) for item in value)
    return str(value).encode("utf-8", "surrogateescape")


def _named(name: str, value: Any) -> bytes:
    return _part(1, name.encode()) + _part(2, _fields(value))


def _part(number: int, data: bytes) -> bytes:
    """Encode a length-delimited Protocol Buffers field."""
    return _varint(min(number, 15) << 3 | 2) + _varint(len(data)) + data


def _varint(value: int) -> bytes:
    found = b""
    while value > 127:
        found += bytes([value & 127 | 128])
        value >>= 7
    return found + bytes([value])
