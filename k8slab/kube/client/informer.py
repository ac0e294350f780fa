"""Informers: a local cache of one resource, kept current by list and watch, with indexes and handlers.

Follows client-go/tools/cache (reflector, shared informer, indexer). The cache holds references to the store's immutable
objects, so nothing is copied.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable
from typing import Any

from msgspec import Struct

from k8slab.errors import ApiError
from k8slab.kube.api.scheme import NoMatch
from k8slab.kube.client.client import Client

FIRST_BACKOFF = 800_000
LAST_BACKOFF = 30_000_000
"""Bounds of the backoff between list attempts, in microseconds (client-go reflector)."""

Key = tuple[str, str]
Objects = list[Any]
Keys = list[Key]
Values = list[Hashable]
Handler = Callable[..., None]


class Handlers(Struct):
    """A listener's event handlers: bound methods called with (obj), (old, new) and (obj)."""

    on_add: Handler | None = None
    on_update: Handler | None = None
    on_delete: Handler | None = None


class Index:
    """An index of objects by the values that an index function returns for them."""

    __slots__ = ("_by_value", "values_of")

    def __init__(self, values_of: Callable[[Any], Iterable[Hashable]]) -> None:
        self.values_of = values_of
        self._by_value: dict[Hashable, dict[Key, Any]] = {}

    def change(self, key: Key, old: Any, new: Any) -> None:
        """Replace `old` with `new` in the index. Either may be None."""
        before = tuple(self.values_of(old)) if old is not None else ()
        after = tuple(self.values_of(new)) if new is not None else ()
        for value in before:
            if value not in after:
                self._remove(value, key)
        for value in after:
            self._by_value.setdefault(value, {})[key] = new

    def find(self, value: Hashable) -> list[Any]:
        """Return the objects indexed under a value, in insertion order."""
        found = self._by_value.get(value)
        return list(found.values()) if found else []

    def values(self) -> list[Hashable]:
        """Return all indexed values."""
        return list(self._by_value)

    def clear(self) -> None:
        """Remove all objects."""
        self._by_value.clear()

    def _remove(self, value: Hashable, key: Key) -> None:
        objects = self._by_value[value]
        del objects[key]
        if not objects:
            del self._by_value[value]


class Informer:
    """An indexed cache of one resource's objects that notifies its handlers of changes.

    Args:
        client: the client used to list and watch.
        clock: the lab's clock.
        resource: the resource name, such as `pods` or `deployments.apps`.
        namespace: the namespace to watch, or None for all namespaces.
        field_selector: a filter on fields, such as `spec.nodeName=worker-1`.
        label_selector: a filter on labels.
        steady: if true, renewals that only change timestamps do not reach the handlers. Reads still include them.
    """

    def __init__(
        self,
        client: Client,
        clock: Any,
        resource: str,
        namespace: str | None = None,
        field_selector: str = "",
        label_selector: str = "",
        steady: bool = False,
    ) -> None:
        self.steady = steady
        self.client = client
        self.clock = clock
        self.trace = client.trace
        self.resource = resource
        self.namespace = namespace
        self.field_selector = field_selector
        self.label_selector = label_selector
        self.synced = False
        self.running = False
        self.revision = 0
        self._objects: dict[Key, Any] = {}
        self._indexes: dict[str, Any] = {}
        self._handlers: list[Handlers] = []
        self._watch: Any = None
        self._past: tuple[Any, int] | None = None
        """The last broken watch and the time it broke. It supplies the received renewals until a new watch starts."""
        self._timer: Any = None
        self._failures = 0

    def start(self) -> None:
        """List, and watch from there. If the API server does not answer, try again later."""
        if not self.running:
            self.running = True
            self._list_and_watch()

    def stop(self) -> None:
        """Stop watching and clear the cache. Handlers and index functions are kept for the next start."""
        self.running = False
        self.synced = False
        self._past = None
        self._disconnect()
        self._objects.clear()
        for index in self._indexes.values():
            index.clear()

    def get(self, namespace: str | None, name: str) -> Any:
        """Return a cached object, or None. `namespace` is None or "" for cluster-scoped resources."""
        found = self._objects.get((namespace or "", name))
        return found if found is None or not self.steady else self.newest(found)

    def items(self) -> Objects:
        """Return all cached objects."""
        found = list(self._objects.values())
        return found if not self.steady else [self.newest(obj) for obj in found]

    def names(self) -> Keys:
        """Return the namespace (or "") and name of every cached object."""
        return list(self._objects)

    def held(self, namespace: str | None, name: str) -> Any:
        """Return the object as of its last watch event, without later renewals, or None if it is not cached."""
        return self._objects.get((namespace or "", name))

    def newest(self, obj: Any, time: int | None = None) -> Any:
        """Return a cached object with the renewals received by lab time `time` (default: now)."""
        watch, time = self._last_watch(time)
        return obj if watch is None else watch.newest(obj, time)

    def arrival(self, obj: Any, time: int) -> int | None:
        """Return when the last renewal of a cached object arrived, up to lab time `time`, or None."""
        watch, until = self._last_watch(time)
        return None if watch is None else watch.arrival(obj, until)

    def _last_watch(self, time: int | None) -> tuple[Any, Any]:
        """Return the current or last watch, and the time up to which it delivered events."""
        if self._watch is not None or self._past is None:
            return self._watch, time
        watch, until = self._past
        return watch, until if time is None else min(time, until)

    def pace(self, obj: Any) -> Any:
        """Return the active renewal of a cached object (it has a `closed` attribute), or None."""
        return None if self._watch is None else self._watch.pace(obj)

    def __len__(self) -> int:
        return len(self._objects)

    def list(self, namespace: str) -> Objects:
        """Return the cached objects of one namespace."""
        if "namespace" not in self._indexes:
            self.add_index("namespace", by_namespace)
        return self.by_index("namespace", namespace)

    def add_index(self, name: str, values_of: Callable[[Any], Iterable[Hashable]]) -> None:
        """Add an index. `values_of` is a bound method or plain function that returns an object's index values."""
        if name in self._indexes:
            return
        index = self._indexes[name] = Index(values_of)
        for key, obj in self._objects.items():
            index.change(key, None, obj)

    def add_view(self, name: str, view: Any) -> Any:
        """Register a view to keep up to date, and return the view registered under `name`.

        A view has the methods `change(key, old, new)` and `clear()`.
        """
        known = self._indexes.get(name)
        if known is not None:
            return known
        self._indexes[name] = view
        for key, obj in self._objects.items():
            view.change(key, None, obj)
        return view

    def by_index(self, name: str, value: Hashable) -> Objects:
        """Return the objects that have `value` in the named index."""
        found = self._indexes[name].find(value)
        return found if not self.steady else [self.newest(obj) for obj in found]

    def index_values(self, name: str) -> Values:
        """Return all values of the named index."""
        return self._indexes[name].values()

    def add_handler(
        self, on_add: Handler | None = None, on_update: Handler | None = None, on_delete: Handler | None = None
    ) -> None:
        """Register bound methods as event handlers.

        They receive (obj), (old, new) and (obj). Objects already in the cache are reported to `on_add` at once.
        """
        handlers = Handlers(on_add, on_update, on_delete)
        self._handlers.append(handlers)
        if on_add is not None:
            for obj in self.items():
                self._notify_handlers((on_add,), revision_of(obj), obj)

    def repeat(self, event: Any) -> None:
        """Notify the handlers of a watch event again. An update has the same object as its old and new version."""
        if self.running:
            name = {"ADDED": "on_add", "MODIFIED": "on_update", "DELETED": "on_delete"}[event.type]
            objects = [event.object] * (2 if event.type == "MODIFIED" else 1)
            self._notify_handlers([getattr(each, name) for each in self._handlers], event.revision, *objects)

    # --- list and watch

    def _list_and_watch(self) -> None:
        self._timer = None
        ahead = self._past[0].resumption(self.revision) if self._past is not None else 0
        try:
            if ahead:
                return self._resume(ahead)
            found = self.client.list(self.resource, self.namespace, self.label_selector, self.field_selector)
            self._watch = self._watched(found.resourceVersion)
        except (ApiError, NoMatch):
            # After NoMatch, the CustomResourceDefinition may still be created or re-created.
            self._retry()
            return
        self._failures, self._past = 0, None
        self.revision = int(found.resourceVersion)
        self._replace(found.items)
        self.synced = True

    def _watched(self, version: str) -> Any:
        """Start a watch from a resourceVersion."""
        return self.client.watch(
            self.resource,
            self._on_event,
            self.namespace,
            self.label_selector,
            self.field_selector,
            resource_version=version,
            steady=self.steady,
        )

    def _resume(self, revision: int) -> None:
        """Resume watching from the last seen revision, although the API server's revision is lower.

        This happens after etcd is restored from a backup. As with a real reflector, the informer misses the restore and
        all changes until etcd reaches the old revision again. A restarted component lists again.
        """
        self._watch = self._watched(str(revision))
        self._failures, self._past, self.revision = 0, None, revision

    def _retry(self) -> None:
        if self._watch is not None:
            self._past = (self._watch, self.clock.now)
        self._disconnect()
        delay = min(FIRST_BACKOFF << min(self._failures, 10), LAST_BACKOFF)
        self._failures += 1
        self._timer = self.clock.call_after(delay, self._list_and_watch)

    def _disconnect(self) -> None:
        self.clock.cancel(self._timer)
        self._timer = None
        if self._watch is not None:
            self._watch.stop()
            self._watch = None

    def _on_event(self, event: Any) -> None:
        if not self.running:
            return
        kind = event.type
        if kind == "ERROR":
            self._retry()
            return
        self.revision = event.revision
        if kind == "BOOKMARK":
            return
        if kind == "DELETED":
            self._forget(event.object, event.revision)
        else:
            self._put(event.object, event.revision)

    def _replace(self, items: Iterable[Any]) -> None:
        fresh = {key_of(obj): obj for obj in items}
        for key, old in list(self._objects.items()):
            new = fresh.get(key)
            if new is None or new.metadata.uid != old.metadata.uid:
                self._forget(old, self.revision)
        for new in fresh.values():
            self._put(new, revision_of(new))

    def _put(self, new: Any, revision: int) -> None:
        key = key_of(new)
        old = self._objects.get(key)
        if old is new or (old is not None and old.metadata.resourceVersion == new.metadata.resourceVersion):
            return
        self._objects[key] = new
        for index in self._indexes.values():
            index.change(key, old, new)
        if old is None:
            self._notify_handlers([each.on_add for each in self._handlers], revision, new)
        else:
            self._notify_handlers([each.on_update for each in self._handlers], revision, old, new)

    def _forget(self, obj: Any, revision: int) -> None:
        key = key_of(obj)
        old = self._objects.pop(key, None)
        if old is None:
            return
        for index in self._indexes.values():
            index.change(key, old, None)
        self._notify_handlers([each.on_delete for each in self._handlers], revision, obj)

    def _notify_handlers(self, handlers: Iterable[Handler | None], revision: int, *args: Any) -> None:
        # This is the hottest path, so it inlines `with trace.acting(...)` around each handler.
        trace, actor, causes = self.trace, self.client.user_agent, (revision,)
        before = (trace.actor, trace.causes, trace.note, trace.decision)
        try:
            for handler in handlers:
                if handler is not None:
                    trace.actor, trace.causes, trace.note, trace.decision = actor, causes, "", None
                    handler(*args)
        finally:
            trace.actor, trace.causes, trace.note, trace.decision = before


STEADY = ("nodes", "leases.coordination.k8s.io")
"""Resources that kubelets renew constantly. Control plane components need no event for each heartbeat."""


class Informers:
    """A component's shared informers, each created on first use.

    Informers for the resources in `steady` do not report renewals (see `Informer`).
    """

    def __init__(self, client: Client, clock: Any, steady: tuple[str, ...] = ()) -> None:
        self.steady = steady
        self.client = client
        self.clock = clock
        self.running = False
        self._informers: dict[tuple[str, str | None, str, str], Informer] = {}

    def of(
        self, resource: str, namespace: str | None = None, field_selector: str = "", label_selector: str = ""
    ) -> Informer:
        """Return the shared informer for a resource, namespace and selectors."""
        key = (resource, namespace, field_selector, label_selector)
        informer = self._informers.get(key)
        if informer is None:
            informer = self._informers[key] = Informer(
                self.client, self.clock, resource, namespace, field_selector, label_selector, resource in self.steady
            )
            if self.running:
                informer.start()
        return informer

    def start(self) -> None:
        """Start all informers in creation order."""
        self.running = True
        for informer in list(self._informers.values()):
            informer.start()

    def drop(self, resource: str) -> None:
        """Stop and remove the informers of a resource that is no longer served."""
        for key in [key for key in self._informers if key[0] == resource]:
            self._informers.pop(key).stop()

    def stop(self) -> None:
        """Stop all informers."""
        self.running = False
        for informer in self._informers.values():
            informer.stop()

    @property
    def synced(self) -> bool:
        """Whether every informer has completed its initial list."""
        return all(informer.synced for informer in self._informers.values())

    def all(self) -> list[Informer]:
        """Return all informers created so far."""
        return list(self._informers.values())


def key_of(obj: Any) -> Key:
    """Return an object's cache key: (namespace or "", name)."""
    metadata = obj.metadata
    return (metadata.namespace or "", metadata.name)


def revision_of(obj: Any) -> int:
    """Return an object's resourceVersion as an integer."""
    return int(obj.metadata.resourceVersion)


def by_namespace(obj: Any) -> tuple[str, ...]:
    """Return an object's namespace as its index value."""
    return (obj.metadata.namespace or "",)
