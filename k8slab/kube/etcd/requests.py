"""The parts of etcd's key-value API that the cluster's etcd and an application's etcd share."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from k8slab.kube.etcd.leases import Leases, attach

OPEN = "\0"
"""The range end that means "no upper bound"."""
NO_KEY = "Error: etcdserver: key not found"


def holds(key: str, asked: Mapping[str, Any]) -> bool:
    """Return whether a key matches a request's key, prefix or range."""
    if asked.get("prefix"):
        return key.startswith(asked["key"])
    if end := asked.get("end"):
        return bool(asked["key"] <= key and (end == OPEN or key < end))
    return bool(key == asked["key"])


def leased(leases: Leases, asked: dict[str, Any]) -> bool:
    """Attach a written key to the requested lease, unless the request keeps the current one.

    Return False if the lease does not exist.
    """
    return "lease" in asked.get("keeps", ()) or attach(leases, asked["key"], asked.get("lease", ""))


def with_leases(kvs: list[dict[str, Any]], leases: Leases) -> list[dict[str, Any]]:
    """Return the key-value pairs with the numeric lease ID added to each leased pair."""
    owners = {key: int(name, 16) for name, lease in leases.items() for key in lease["keys"]}
    return [{**kv, "lease": owners[kv["key"]]} if kv["key"] in owners else kv for kv in kvs]


def refusal(why: str) -> str:
    """Return the `etcdctl` error for an unreadable revision; ``why`` is `compacted` or `a future revision`."""
    words = f"etcdserver: mvcc: required revision {'has been' if why == 'compacted' else 'is'} {why}"
    return (
        '{"level":"warn","logger":"etcd-client","msg":"retrying of unary invoker failed","attempt":0,'
        f'"error":"rpc error: code = OutOfRange desc = {words}"}}\nError: {words}'
    )


def version(tag: str) -> str:
    """Return the etcd version in an image tag, or a default if the tag has none."""
    return tag.removeprefix("v").partition("-")[0] if re.match(r"v?\d", tag) else "3.6.6"


def facts(name: str, address: str, revision: int, release: str, size: int) -> dict[str, Any]:
    """Return the status fields that a member reports."""
    return {"name": name, "address": address, "revision": revision, "release": release, "size": size}
