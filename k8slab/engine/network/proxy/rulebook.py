"""The rules shared by all running proxies, derived from Services and EndpointSlices with a short delay.

Rules are computed only when a request needs them. All running proxies have the same rules; a stopped proxy keeps its
last ones.
"""

from __future__ import annotations

from collections import deque
from typing import Any

from k8slab.base.sim.clock import MILLISECOND, Clock
from k8slab.engine.network.proxy.rules import Name, Rules
from k8slab.engine.network.view import SERVICE_NAME
from k8slab.kube.api.scheme import SCHEME
from k8slab.kube.apiserver.registry.endpoint import storage_prefix
from k8slab.kube.etcd.store import Event, Store

DELAY = 30 * MILLISECOND
"""Microseconds from a write until the nodes' rules follow: the watch event, plus one run of iptables-restore or nft.

A real proxy also waits a second between runs (`minSyncPeriod`). In a lab that would make the command after `kubectl
expose` fail, because it runs a tenth of a second later, without a user's typing time.
"""
SERVICES, SLICES = (storage_prefix(SCHEME.resource(each)) for each in ("services", "endpointslices"))


class Rulebook:
    """The rules of all running proxies.

    Args:
        store: the store that holds Services and EndpointSlices.
        clock: the lab's clock.
    """

    def __init__(self, store: Store, clock: Clock) -> None:
        self._clock = clock
        self._services: dict[Name, Any] = {}
        self._slices: dict[Name, dict[str, Any]] = {}
        self._owners: dict[Name, Name] = {}
        self._changed: dict[Name, None] = {}
        self._coming: deque[tuple[int, str, Any]] = deque()
        self._rules = Rules()
        for prefix in (SERVICES, SLICES):
            for found in store.range(prefix):
                self._learn(found.key, found.value)
            store.watch(prefix, self._hear)

    @property
    def rules(self) -> Rules:
        """The current rules of a running proxy."""
        self._catch_up()
        if self._changed:
            known = {
                name: (self._services.get(name), self._slices.get(name, {}).values()) for name in sorted(self._changed)
            }
            self._changed = {}
            self._rules = self._rules.changed(known)
        return self._rules

    @property
    def behind(self) -> int:
        """Microseconds until the rules reflect all writes so far."""
        self._catch_up()
        return self._coming[-1][0] - self._clock.now if self._coming else 0

    def _hear(self, event: Event) -> None:
        """Queue a write, which takes effect in the rules after `DELAY`."""
        self._catch_up()
        self._coming.append((self._clock.now + DELAY, event.kv.key, event.kv.value))

    def _catch_up(self) -> None:
        coming, now = self._coming, self._clock.now
        while coming and coming[0][0] <= now:
            _, key, value = coming.popleft()
            self._learn(key, value)

    def _learn(self, key: str, value: Any) -> None:
        if key.startswith(SERVICES):
            namespace, _, name = key.removeprefix(SERVICES).partition("/")
            self._put(self._services, (namespace, name), value)
            self._changed[namespace, name] = None
            return
        namespace, _, name = key.removeprefix(SLICES).partition("/")
        owner = (namespace, (value.metadata.labels or {}).get(SERVICE_NAME, "")) if value is not None else None
        before = self._owners.get((namespace, name))
        if before is not None and before != owner:
            self._slices[before].pop(name, None)
            self._changed[before] = None
        self._put(self._owners, (namespace, name), owner)
        if owner is not None:
            self._slices.setdefault(owner, {})[name] = value
            self._changed[owner] = None

    @staticmethod
    def _put(known: dict[Name, Any], name: Name, value: Any) -> None:
        if value is None:
            known.pop(name, None)
        else:
            known[name] = value
