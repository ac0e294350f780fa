"""The watch cache: routing of changes to the matching watchers.

One `Broadcaster` per stored resource listens to the store. It finds the matching watchers through indexes (by
namespace, by name and, for Pods, by node) instead of testing each one. The clock delivers a change after the API
server's watch latency, and simultaneous changes arrive together. Follows apiserver's `storage/cacher`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import MINUTE, SECOND
from k8slab.errors import ApiError
from k8slab.kube.api.request import ADDED, BOOKMARK, DELETED, ERROR, MODIFIED, WatchEvent
from k8slab.kube.apiserver.meta import stamp

if TYPE_CHECKING:
    from k8slab.base.sim.clock import Clock
    from k8slab.kube.apiserver.selection import Selection
    from k8slab.kube.etcd.store import Event, KeyValue, Store

BOOKMARK_PERIOD = MINUTE
BOOKMARK_BEFORE_TIMEOUT = 2 * SECOND

Bucket = tuple[str, str]
EVERYTHING: Bucket = ("", "")


class Watcher:
    """An open watch. No events are delivered after `stop`."""

    __slots__ = (
        "_batch",
        "_batch_at",
        "_timers",
        "broadcaster",
        "bucket",
        "clock",
        "closed",
        "convert",
        "empty",
        "latency",
        "selection",
        "sink",
        "start_revision",
        "steady",
    )

    def __init__(
        self,
        broadcaster: Broadcaster,
        sink: Callable[[WatchEvent], None],
        bucket: Bucket,
        selection: Selection | None,
        start_revision: int,
    ) -> None:
        self.broadcaster = broadcaster
        self.clock: Clock = broadcaster.clock
        self.latency = broadcaster.latency
        self.sink = sink
        self.bucket = bucket
        self.selection = selection
        self.start_revision = start_revision
        self.convert: Callable[[Any], Any] | None = None
        self.empty: Any = None
        self.closed = False
        self.steady = False
        self._batch: list[WatchEvent] | None = None
        self._batch_at = 0
        self._timers: list[Any] = []

    def stop(self) -> None:
        """End the watch; stopping twice is harmless."""
        if not self.closed:
            self.closed = True
            self.broadcaster.remove(self)
            for timer in self._timers:
                self.clock.cancel(timer)

    def hang_up(self, status: Any) -> None:
        """End the watch with an ERROR event, because the API server has stopped."""
        for timer in self._timers:
            self.clock.cancel(timer)
        self.push(WatchEvent(ERROR, status, 0))

    def push(self, event: WatchEvent) -> None:
        """Schedule an event for delivery after the latency, batched with simultaneous events."""
        batch = self.take(event)
        if batch is not None:
            self.clock.call_after(self.latency, self.deliver, batch)

    def take(self, event: WatchEvent) -> list[WatchEvent] | None:
        """Add an event to the current batch. If this starts a new batch, return it for the caller to schedule."""
        now = self.clock.now
        if self._batch is not None and self._batch_at == now:
            self._batch.append(event)
            return None
        self._batch, self._batch_at = [event], now
        return self._batch

    def deliver(self, batch: list[WatchEvent]) -> None:
        """Hand a batch to the sink."""
        if batch is self._batch:
            self._batch = None
        for event in batch:
            if self.closed:
                return
            if event.type != ERROR:
                event = self._converted(event)
            self.sink(event)

    def due(self) -> list[WatchEvent]:
        """Return the events that are waiting for delivery."""
        return [event if event.type == ERROR else self._converted(event) for event in self._batch or ()]

    def _converted(self, event: WatchEvent) -> WatchEvent:
        """Return the event in the requested API version, or an ERROR event if conversion fails."""
        # A bookmark is created in the version of the request, not in the storage version.
        if self.convert is None or event.type == BOOKMARK:
            return event
        try:
            return WatchEvent(event.type, self.convert(event.object), event.revision)
        except ApiError as error:
            return WatchEvent(ERROR, error.status(), event.revision)

    def resumption(self, revision: int) -> int:
        """Return the revision after which a client at `revision` gets events again, or 0 if there is no gap."""
        numbering = self.broadcaster.store.numbering
        return 0 if numbering is None else numbering.resumption(revision)

    def newest(self, obj: Any, time: int | None = None) -> Any:
        """Return a delivered object with the renewals received by lab time `time` (default: now)."""
        renewal = self._renewal(obj)
        if renewal is None:
            return obj
        number = renewal.number_at((self.clock.now if time is None else time) - self.latency)
        return renewal.version(number).value if number else obj

    def arrival(self, obj: Any, time: int) -> int | None:
        """Return when the last renewal of a delivered object arrived, up to lab time `time`, or None."""
        renewal = self._renewal(obj)
        number = renewal.number_at(time - self.latency) if renewal is not None else 0
        return renewal.time_of(number) + self.latency if number else None

    def pace(self, obj: Any) -> Any:
        """Return the active automatic renewal of a delivered object, or None."""
        renewal = self._renewal(obj)
        return None if renewal is None or renewal.closed else renewal

    def _renewal(self, obj: Any) -> Any:
        metadata, broadcaster = obj.metadata, self.broadcaster
        name = f"{metadata.namespace}/{metadata.name}" if broadcaster.namespaced else metadata.name
        return broadcaster.store.renewal_after(broadcaster.prefix + name, int(metadata.resourceVersion))

    def offer(self, new: Any, old: Any, revision: int) -> None:
        """Deliver a change through the selector: an object is ADDED when it starts to match, DELETED when it stops."""
        matches = self.selection.matches
        is_in = new is not None and matches(new)
        was_in = old is not None and matches(old)
        if is_in:
            self.push(WatchEvent(MODIFIED if was_in else ADDED, new, revision))
        elif was_in:
            self.push(WatchEvent(DELETED, stamp(old, revision, None), revision))

    def bookmark(self, repeat: int = 0, **metadata: Any) -> None:
        """Send a BOOKMARK event with the current revision, and repeat it every `repeat` microseconds."""
        if self.closed:
            return
        revision = self.broadcaster.store.revision
        meta = type(self.empty.metadata)(resourceVersion=str(revision), **metadata)
        self.push(WatchEvent(BOOKMARK, self.empty.replace(metadata=meta), revision))
        if repeat:
            self._timers = [*self._timers[-1:], self.clock.call_after(repeat, self.bookmark, repeat)]

    def keep_posted(self, period: int = BOOKMARK_PERIOD) -> None:
        """Send bookmarks regularly."""
        self._timers.append(self.clock.call_after(period, self.bookmark, period))

    def limit(self, timeout: int, bookmarks: bool) -> None:
        """Close the watch after `timeout` microseconds. With `bookmarks`, send a bookmark shortly before."""
        self._timers.append(self.clock.call_after(timeout, self.stop))
        if bookmarks and timeout > BOOKMARK_BEFORE_TIMEOUT:
            self._timers.append(self.clock.call_after(timeout - BOOKMARK_BEFORE_TIMEOUT, self.bookmark))


class Broadcaster:
    """A dispatcher of the changes under one key prefix to the matching watchers.

    Args:
        store: the source of the changes.
        clock: delivers events, `latency` microseconds after the change.
        prefix: the key prefix of one resource, such as `/registry/pods/`.
        namespaced: keys are `<prefix><namespace>/<name>` rather than `<prefix><name>`.
        by_node: keep Pods indexed by `spec.nodeName`.
    """

    __slots__ = (
        "buckets",
        "by_node",
        "clock",
        "heeding",
        "latency",
        "namespaced",
        "nodes",
        "prefix",
        "store",
        "subscription",
    )

    def __init__(
        self, store: Store, clock: Clock, prefix: str, namespaced: bool, latency: int, by_node: bool = False
    ) -> None:
        self.store = store
        self.clock = clock
        self.prefix = prefix
        self.namespaced = namespaced
        self.latency = latency
        self.by_node = by_node
        self.buckets: dict[Bucket, list[Watcher]] = {}
        self.nodes: dict[str, dict[str, None]] = {}
        if by_node:
            for kv in store.range(prefix):
                self._place(kv.key, None, node_of(kv.value))
        self.heeding = 0
        self.subscription = store.watch(prefix, self.publish, on_renewal=self.publish_renewal)

    def publish(self, event: Event) -> None:
        """Send a store event to the matching watchers."""
        kv, prev = event.kv, event.prev
        new, old = kv.value, prev.value if prev is not None else None
        if self.by_node:
            self._publish_by_node(kv.key, new, old, kv.mod_revision)
        if not self.buckets:
            return
        everyone = self.buckets.get(EVERYTHING)
        if everyone is not None:
            _notify_watchers(everyone, new, old, kv.mod_revision)
        if len(self.buckets) > (everyone is not None):
            self._publish_narrow(kv.key, new, old, kv.mod_revision)

    def publish_renewal(self, event: Event) -> None:
        """Send a renewal to the matching watchers that have not opted out of renewals."""
        kv, concerned = event.kv, []
        namespace, _, name = kv.key[len(self.prefix) :].rpartition("/")
        for bucket in (EVERYTHING, ("namespace", namespace), ("name", name)):
            concerned += [watcher for watcher in self.buckets.get(bucket, ()) if not watcher.steady]
        _notify_watchers(concerned, kv.value, event.prev.value if event.prev is not None else None, kv.mod_revision)

    def _heed(self, more: int) -> None:
        self.heeding += more
        if self.subscription.heeds != (self.heeding > 0):
            self.subscription.heeds = self.heeding > 0
            self.store.listening()

    def _publish_narrow(self, key: str, new: Any, old: Any, revision: int) -> None:
        namespace, _, name = key[len(self.prefix) :].rpartition("/")
        buckets = self.buckets
        if self.namespaced:
            found = buckets.get(("namespace", namespace))
            if found:
                _notify_watchers(found, new, old, revision)
        found = buckets.get(("name", name))
        if found:
            _notify_watchers(found, new, old, revision)

    def _publish_by_node(self, key: str, new: Any, old: Any, revision: int) -> None:
        node = node_of(new) if new is not None else None
        before = node_of(old) if old is not None else None
        if node != before:
            self._place(key, before, node)
            self._tell_node(before, new, old, revision)
        self._tell_node(node, new, old, revision)

    def _tell_node(self, node: str | None, new: Any, old: Any, revision: int) -> None:
        found = self.buckets.get(("node", node)) if node is not None else None
        if found:
            _notify_watchers(found, new, old, revision)

    def _place(self, key: str, before: str | None, node: str | None) -> None:
        if before is not None:
            keys = self.nodes[before]
            keys.pop(key, None)
            if not keys:
                del self.nodes[before]
        if node is not None:
            self.nodes.setdefault(node, {})[key] = None

    def on_node(self, node: str) -> list[KeyValue]:
        """Return the Pods of a node, sorted by key."""
        return [self.store.get(key) for key in sorted(self.nodes.get(node, ()))]

    def newest_on_node(self, node: str) -> Iterator[Any]:
        """Yield the Pods of a node, newest first, for a search that can stop early."""
        for key in reversed(self.nodes.get(node, {})):
            yield self.store.get(key).value

    def deliver(self, batches: list[tuple[Watcher, list[WatchEvent]]]) -> None:
        """Deliver the batches of several watchers from a single timer."""
        for index, (watcher, batch) in enumerate(batches):
            try:
                watcher.deliver(batch)
            except BaseException:
                # One watcher failed, but the remaining ones must still get their events.
                self.clock.call_soon(self.deliver, batches[index + 1 :])
                raise

    def bucket(self, namespace: str | None, selection: Selection | None) -> Bucket:
        """Return the index bucket for a watcher with this namespace and selection."""
        if selection is not None:
            node = selection.exact.get("spec.nodeName")
            if self.by_node and node is not None:
                return ("node", node)
            name = selection.exact.get("metadata.name")
            if name:
                return ("name", name)
        return ("namespace", namespace) if namespace else EVERYTHING

    def add(self, watcher: Watcher) -> None:
        """Register a watcher, and replay the past changes since its start revision."""
        start = watcher.start_revision
        if start <= self.store.revision:
            replay = Replay(self, watcher)
            self.store.watch(self.prefix, replay.publish, start).cancel()
        self.buckets.setdefault(watcher.bucket, []).append(watcher)
        if not watcher.steady:
            self._heed(1)

    def hang_up(self, status: Any) -> None:
        """End all watches with an error status."""
        for watcher in [watcher for watchers in self.buckets.values() for watcher in watchers]:
            self.remove(watcher)
            watcher.hang_up(status)

    def remove(self, watcher: Watcher) -> None:
        """Unregister a watcher."""
        watchers = self.buckets.get(watcher.bucket, [])
        if watcher in watchers:
            watchers.remove(watcher)
            if not watcher.steady:
                self._heed(-1)
        if not watchers:
            self.buckets.pop(watcher.bucket, None)


class Replay:
    """A replay of past changes to one new watcher."""

    __slots__ = ("broadcaster", "watcher")

    def __init__(self, broadcaster: Broadcaster, watcher: Watcher) -> None:
        self.broadcaster, self.watcher = broadcaster, watcher

    def publish(self, event: Event) -> None:
        """Offer a past change, if it concerns the watcher."""
        kv, prev = event.kv, event.prev
        new, old = kv.value, prev.value if prev is not None else None
        if self._concerns(kv.key, new, old):
            _notify_watchers([self.watcher], new, old, kv.mod_revision)

    def _concerns(self, key: str, new: Any, old: Any) -> bool:
        kind, wanted = self.watcher.bucket
        namespace, _, name = key[len(self.broadcaster.prefix) :].rpartition("/")
        if kind == "node":
            return any(obj is not None and node_of(obj) == wanted for obj in (new, old))
        return kind == "" or wanted == (name if kind == "name" else namespace)


def _notify_watchers(watchers: list[Watcher], new: Any, old: Any, revision: int) -> None:
    plain = None
    begun: list[tuple[Watcher, list[WatchEvent]]] = []
    for watcher in watchers:
        if revision < watcher.start_revision:
            continue
        if watcher.selection is not None:
            # Deliveries happen in the order of the watchers.
            _schedule_delivery(begun)
            begun = []
            watcher.offer(new, old, revision)
            continue
        if plain is None:
            if new is None:
                plain = WatchEvent(DELETED, old, revision)
            else:
                plain = WatchEvent(ADDED if old is None else MODIFIED, new, revision)
        batch = watcher.take(plain)
        if batch is not None:
            begun.append((watcher, batch))
    _schedule_delivery(begun)


def _schedule_delivery(begun: list[tuple[Watcher, list[WatchEvent]]]) -> None:
    if len(begun) > 1:
        broadcaster = begun[0][0].broadcaster
        broadcaster.clock.call_after(broadcaster.latency, broadcaster.deliver, begun)
    elif begun:
        watcher, batch = begun[0]
        watcher.clock.call_after(watcher.latency, watcher.deliver, batch)


def node_of(pod: Any) -> str:
    """Return the node that a Pod is bound to, or "" if it is unscheduled."""
    spec = pod.spec
    return (spec.nodeName or "") if spec is not None else ""
