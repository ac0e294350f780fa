"""The log of etcd: start-up, and problems with its disk, connections or membership."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.timestamps import rfc3339, rfc3339_micro
from k8slab.engine.cluster.controlplane.flags import flags_of
from k8slab.programs.runtime.numbers_text import go_duration

LOST = (
    '{"level":"fatal","msg":"discovery failed","error":"member has already been bootstrapped",'
    '"stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2"}'
)
"""The log line of a member that lost its data while the others still list it."""
REMOVED = (
    '{"level":"warn","msg":"server error","error":"the member has been permanently removed from the cluster"}',
    '{"level":"warn","msg":"data-dir used by this member must be removed"}',
)
"""The log lines of a member that was removed from the cluster."""
SPLIT = "k8slab: the etcd on {} has started a new cluster, and two clusters are not simulated: this member stops"
WAITING = (
    "k8slab: this member waits until a majority of the members start from such a data directory. To start it alone, "
    "name only this member in --initial-cluster of the restore, or start it with --force-new-cluster"
)


def started(argv: Sequence[str], image: str, wall: int) -> tuple[tuple[int, str], ...]:
    """Return etcd's startup log, as lines with their offset from the start time `wall` (Unix microseconds)."""
    flags = flags_of(argv[1:])
    clients = flags.get("listen-client-urls", "http://localhost:2379").split(",")
    peers = flags.get("listen-peer-urls", "http://localhost:2380").split(",")
    own = {"etcd-version": image.rpartition(":")[2].partition("-")[0].lstrip("v"), "name": flags.get("name", "default")}
    own["data-dir"] = flags.get("data-dir", f"{own['name']}.etcd")
    said: list[tuple[int, str, str, dict[str, object]]] = [
        (0, "etcdmain/etcd.go:64", "Running: ", {"args": list(argv)}),
        (5, "embed/etcd.go:138", "configuring peer listeners", {"listen-peer-urls": peers}),
        (5, "embed/etcd.go:146", "configuring client listeners", {"listen-client-urls": clients}),
        (10, "embed/etcd.go:323", "starting an etcd server", {**own}),
        (900, "embed/serve.go:138", "ready to serve client requests", {}),
    ]
    for scheme, _, address in (each.partition("://") for each in clients):
        how = "securely" if scheme == "https" else "insecurely; this is strongly discouraged!"
        said.append((910, "embed/serve.go:283", f"serving client traffic {how}", {"address": address}))
    return tuple(
        (ms * MILLISECOND, _json({"level": "info", "ts": rfc3339_micro(wall + ms * MILLISECOND), "caller": caller,
                                  "msg": message, **more}))
        for ms, caller, message, more in said
    )  # fmt: skip


def slow_write(now: int, key: str, took: int, disk: int) -> str:
    """Return the warning for a slow write that took `took` microseconds, with a disk latency of `disk`.

    Args:
        now: Unix microseconds.
    """
    line = {"level": "warn", "ts": rfc3339(now)}
    if disk >= SECOND:
        return _json(line | {"caller": "wal/wal.go:824", "msg": "slow fdatasync", "took": go_duration(disk),
                             "expected-duration": "1s"})  # fmt: skip
    request = f'txn:<compare:<target:MOD key:"{key}" > success:<request_put:<key:"{key}" >> failure:<>>'
    return _json(line | {"caller": "txn/util.go:93", "msg": "apply request took too long", "took": go_duration(took),
                         "expected-duration": "100ms", "prefix": "", "request": request, "response": ""})  # fmt: skip


def _json(line: Mapping[str, object]) -> str:
    return json.dumps(line, separators=(",", ":"))
