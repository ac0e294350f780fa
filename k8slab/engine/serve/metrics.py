"""GET /metrics: the API server's metrics, under the names that kube-apiserver and etcd dashboards use.

Names and labels follow `apiserver/pkg/endpoints/metrics`, `storage/etcd3/metrics` and etcd's own. Label values come
from what is served, never from client input, so requests for unknown paths, verbs and resources create no new series.
"""

from __future__ import annotations

import mmap
import os
import time
from collections.abc import Iterable
from typing import TYPE_CHECKING

from k8slab.engine.serve.auditing import verb_of
from k8slab.engine.serve.componentmetrics import (
    ETCD,
    KUBELET,
    SCHEDULER,
    families_of_components,
    families_of_kubelet,
    families_of_manager,
    families_of_scheduler,
)
from k8slab.engine.serve.file_limit import most_files
from k8slab.errors import ApiError
from k8slab.kube.api.request import APPLY_PATCH
from k8slab.kube.apiserver.discovery import version_info
from k8slab.kube.apiserver.exposition import Family, Histogram, text
from k8slab.kube.apiserver.routes import CONNECT, Place, locate
from k8slab.kube.apiserver.storage_metrics import stored

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.engine.serve.committer import Committer
    from k8slab.engine.serve.exchange import Exchange

SECONDS = (0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60)
WHAT = ("group", "version", "resource", "subresource", "scope", "component")
VERBS = {
    "get": "GET", "list": "LIST", "watch": "WATCH", "create": "POST", "update": "PUT", "patch": "PATCH",
    "delete": "DELETE", "deletecollection": "DELETECOLLECTION",
}  # fmt: skip
METHODS = frozenset(("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS", "CONNECT"))
#: The non-resource paths that have their own series.
PATHS = frozenset(
    ("/healthz", "/livez", "/readyz", "/metrics", "/version", "/api", "/apis", "/openapi/v2", "/openapi/v3")
)
LONG = frozenset(("WATCH", "CONNECT"))


class Metrics:
    """The server's metrics: request counters, and gauges read from the cluster.

    Args:
        cluster: the served cluster.
        committer: the cluster's disk writer, if it is persisted.
    """

    def __init__(self, cluster: Cluster, committer: Committer | None = None) -> None:
        self._cluster, self._committer = cluster, committer
        self._scheme = cluster.server.scheme
        self._started = time.time()
        labels = ("verb", "dry_run", *WHAT)
        about = "Completed requests, by verb, dry run, resource and HTTP status code."
        self.requests = Family("apiserver_request_total", about, "counter", (*labels, "code"))
        about = "Request latency in seconds, excluding long-running requests."
        self.durations = Histogram("apiserver_request_duration_seconds", about, SECONDS, labels)
        about = "Requests in flight, by kind, excluding long-running requests."
        self.inflight = Family("apiserver_current_inflight_requests", about, "gauge", ("request_kind",))
        about = "Active watches, sessions and log streams."
        self.long = Family("apiserver_longrunning_requests", about, "gauge", ("verb", *WHAT))
        about = "Events sent to watching clients."
        self.events = Family("apiserver_watch_events_total", about, "counter", ("group", "version", "resource"))
        about = "Requests rejected because too many were in flight."
        self.terminated = Family("apiserver_request_terminations_total", about, "counter", ("verb", *WHAT, "code"))
        for kind in ("mutating", "readOnly"):
            self.inflight.set(0, kind)

    def begin(self, exchange: Exchange) -> Meter:
        """Start measuring a request."""
        return Meter(self, exchange)

    def labels(self, exchange: Exchange) -> tuple[str, ...]:
        """Return a request's metric labels: verb, group, version, resource, subresource, scope, component."""
        try:
            place = locate(exchange.path)
        except ApiError:
            place = None
        if place is None:
            path = exchange.path.rstrip("/")
            verb = exchange.method if exchange.method in METHODS else "other"
            return (verb, "", "", "", path if path in PATHS else "", "", "apiserver")
        served = self._scheme.served(place.group, place.version, place.resource)
        if served is None:
            return ("other" if exchange.method not in METHODS else exchange.method, "", "", "", "", "", "apiserver")
        known = not place.subresource or served.subresource(place.subresource) is not None
        scope = "resource" if place.name else "namespace" if place.namespace else "cluster"
        what = (served.group, served.version, served.plural, place.subresource if known else "", scope, "apiserver")
        return (_verb(exchange, place), *what)

    def text(self) -> str:
        """Return the API server's metrics page."""
        return text(
            (
                self.requests, self.durations, self.inflight, self.long, self.events, self.terminated,
                *self._storage(), *self.etcd(), *self._process(), *families_of_components(self._cluster),
            )
        )  # fmt: skip

    def component(self, name: str, node: str) -> str:
        """Return another component's metrics page, for the API server's proxy."""
        if name == ETCD:
            return text(self.etcd())
        if name == KUBELET:
            return text(families_of_kubelet(self._cluster, node))
        families = families_of_scheduler if name == SCHEDULER else families_of_manager
        return text(families(self._cluster))

    def _storage(self) -> Iterable[Family]:
        about = "Size of the database on disk in bytes, or 0 without a data directory."
        size = Family("apiserver_storage_size_bytes", about, "gauge", ("storage_cluster_id",))
        size.set(self._size(), "etcd-0")
        return *stored(self._cluster.server), size

    def _size(self) -> int:
        """Return the size of the database on disk in bytes."""
        if self._committer is None:
            return 0
        names = ("cluster.db", "cluster.db-wal")
        paths = [self._committer.keeper.directory.path / name for name in names]
        return sum(path.stat().st_size for path in paths if path.exists())

    def etcd(self) -> Iterable[Family | Histogram]:
        """Yield etcd's metrics."""
        store = self._cluster.store
        yield gauge("etcd_server_has_leader", "1 if there is a leader.", 1)
        yield gauge("etcd_debugging_mvcc_current_revision", "The store's revision.", store.revision)
        yield gauge("etcd_debugging_mvcc_compact_revision", "The revision of the last compaction.", store.compacted)
        yield gauge("etcd_debugging_mvcc_keys_total", "Keys in the store.", store.count("/"))
        about = "Size of the database on disk in bytes."
        yield gauge("etcd_mvcc_db_total_size_in_bytes", about, self._size())
        if self._committer is not None:
            yield self._committer.fsyncs

    def _process(self) -> Iterable[Family]:
        about = "User and system CPU time, in seconds."
        yield gauge("process_cpu_seconds_total", about, round(time.process_time(), 2), "counter")
        yield gauge("process_start_time_seconds", "When the server started, in Unix seconds.", self._started)
        yield gauge("process_max_fds", "Maximum number of open file descriptors.", most_files())
        if os.path.isdir("/proc/self/fd"):
            yield gauge("process_open_fds", "Number of open file descriptors.", len(os.listdir("/proc/self/fd")))
            virtual, resident = _memory()
            yield gauge("process_virtual_memory_bytes", "Bytes of address space.", virtual)
            yield gauge("process_resident_memory_bytes", "Bytes in memory.", resident)
        yield _build(self._cluster.server.version)


class Meter:
    """A recorder of one HTTP request's metrics, such as its duration and status code."""

    def __init__(self, metrics: Metrics, exchange: Exchange) -> None:
        self._metrics, self._exchange = metrics, exchange
        self._labels = metrics.labels(exchange)
        self._began = time.perf_counter()
        self.is_long = self._labels[0] in LONG or (
            self._labels[4] == "log" and exchange.query.get("follow") in ("true", "1")
        )
        self.kind = "readOnly" if exchange.method in ("GET", "HEAD") else "mutating"
        self._count(1)

    def told(self, events: int) -> None:
        """Count watch events that were sent."""
        self._metrics.events.add(events, *self._labels[1:4])

    def terminated(self, code: int) -> None:
        """Count a request that the server rejected to protect itself."""
        self._metrics.terminated.add(1, *self._labels, str(code))

    def end(self, code: int) -> None:
        """Record the end of the request. `code` is 0 if the client disconnected."""
        self._count(-1)
        verb, *what = self._labels
        dry_run = "All" if self._exchange.query.get("dryRun") == "All" else ""
        self._metrics.requests.add(1, verb, dry_run, *what, str(code or 0))
        if not self.is_long:
            self._metrics.durations.observe(time.perf_counter() - self._began, verb, dry_run, *what)

    def _count(self, amount: int) -> None:
        if self.is_long:
            self._metrics.long.add(amount, *self._labels)
        else:
            self._metrics.inflight.add(amount, self.kind)


def gauge(name: str, about: str, value: float, kind: str = "gauge") -> Family:
    """Return a metric family with a single value."""
    made = Family(name, about, kind)
    made.set(value)
    return made


def _verb(exchange: Exchange, place: Place) -> str:
    if place.subresource in CONNECT - {"log"}:
        return "CONNECT"
    if exchange.method == "PATCH" and exchange.header("content-type").startswith(APPLY_PATCH):
        return "APPLY"
    return VERBS.get(verb_of(exchange, place), "other")


def _build(version: str) -> Family:
    info = version_info(version)
    fields = {
        "build_date": info["buildDate"], "compiler": info["compiler"], "git_commit": info["gitCommit"],
        "git_tree_state": info["gitTreeState"], "git_version": info["gitVersion"],
        "go_version": info["goVersion"], "major": info["major"], "minor": info["minor"],
        "platform": info["platform"],
    }  # fmt: skip
    made = Family("kubernetes_build_info", "Always 1; the labels give the Kubernetes version.", "gauge", tuple(fields))
    made.set(1, *fields.values())
    return made


def _memory() -> tuple[int, int]:
    with open("/proc/self/statm", encoding="ascii") as file:
        virtual, resident, *_ = file.read().split()
    return int(virtual) * mmap.PAGESIZE, int(resident) * mmap.PAGESIZE
