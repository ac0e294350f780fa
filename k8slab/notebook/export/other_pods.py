"""The Pods outside an exported namespace, reduced to their number and the sum of their requests on each node.

The board fills a node's bars from its Pods. So it gets as many nameless Pods as the node has others. The first of them
requests the sum, and the rest request nothing.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from itertools import count
from operator import itemgetter
from typing import NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.explain.views.board.cells import Requests
from k8slab.explain.views.state import FAILED, SUCCEEDED, pod_state
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.etcd.store import Event, KeyValue
from k8slab.notebook.export.namespace import is_within
from k8slab.widgets.encoder import PODS

#: Changes within this time are recorded as one, because each step of a sum would be the requests of one Pod.
_BURST = SECOND
_UNCOUNTED = "kube-system"
_RUNNING = core.PodStatus(phase="Running", conditions=(core.PodCondition(type="Ready", status="True"),))

Change = tuple[int, Event]


class _Share(NamedTuple):
    """What a Pod takes of its node, in millicores and bytes."""

    cpu: int = 0
    memory: int = 0


class OtherPods:
    """The nameless Pods that stand for those outside a ``namespace``."""

    def __init__(self, namespace: str) -> None:
        self._namespace, self._requests = namespace, Requests()
        #: The real Pods of each node, by their keys in the store.
        self._shares: dict[str, dict[str, _Share]] = defaultdict(dict)
        #: The nameless Pods of each node, and the sum that the first of them requests.
        self._shown: dict[str, list[KeyValue]] = defaultdict(list)
        self._sums: dict[str, _Share] = {}
        self._initial: dict[str, core.Pod] = {}
        self._serials = count()

    def begin(self, pods: Iterable[KeyValue]) -> None:
        """Take the cluster's Pods at the first moment."""
        for kv in pods:
            if not self._includes(kv.key):
                self._take(kv, None)
        for node, shares in self._shares.items():
            self._sums[node] = self._sum(node)
            for key in shares:
                # The snapshot finds its Pods by their keys in the store, which it does not record.
                self._initial[key] = self._add(node, key).value

    def at_start(self, pod: core.Pod) -> core.Pod | None:
        """Return the nameless Pod in the place of a real one in the first snapshot, or None if it is on no node."""
        return self._initial.get(f"{PODS}{pod.metadata.namespace}/{pod.metadata.name}")

    def summed(self, changes: Iterable[Change]) -> list[Change]:
        """Return changes in which those of the nameless Pods replace those of the other namespaces' Pods."""
        kept: list[Change] = []
        nodes: dict[str, None] = {}
        first = last = 0
        for time, event in changes:
            if self._includes(event.kv.key):
                kept.append((time, event))
                continue
            if time - first > _BURST:
                kept += [(last, one) for node in nodes for one in self._update(node)]
                nodes = {}
            if changed := self._take(event.kv, event.prev):
                first, last = first if nodes else time, time
                nodes[changed] = None
        kept += [(last, one) for node in nodes for one in self._update(node)]
        return sorted(kept, key=itemgetter(0))

    def _includes(self, key: str) -> bool:
        return not key.startswith(PODS) or is_within(key.removeprefix(PODS).partition("/")[0], self._namespace)

    def _take(self, kv: KeyValue, previous: KeyValue | None) -> str:
        """Take a version of a real Pod, and return the name of its node if that changes the node's bars."""
        pod = kv.value or (previous and previous.value)
        node: str = (pod and pod.spec and pod.spec.nodeName) or ""
        if not node:
            return ""
        shares = self._shares[node]
        before = shares.pop(kv.key, None)
        if kv.value is not None:
            shares[kv.key] = _Share() if pod_state(pod)[0] in (SUCCEEDED, FAILED) else _Share(*self._requests.of(pod))
        return "" if shares.get(kv.key) == before else node

    def _sum(self, node: str) -> _Share:
        shares = self._shares[node].values()
        return _Share(sum(one.cpu for one in shares), sum(one.memory for one in shares))

    def _update(self, node: str) -> Iterator[Event]:
        """Yield the changes that give a node's nameless Pods the number and the sum of the real ones."""
        shown, wanted, total = self._shown[node], len(self._shares[node]), self._sum(node)
        while len(shown) > wanted:
            yield _deletion(shown.pop())
        has_changed, self._sums[node] = total != self._sums.get(node), total
        if shown and has_changed:  # The board takes a Pod's requests only when it first sees the Pod.
            yield _deletion(shown[0])
            shown[0] = self._nameless(node, total)
            yield Event("PUT", shown[0], None)
        while len(shown) < wanted:
            yield Event("PUT", self._add(node), None)

    def _add(self, node: str, key: str = "") -> KeyValue:
        shown = self._shown[node]
        shown.append(self._nameless(node, _Share() if shown else self._sums[node], key))
        return shown[-1]

    def _nameless(self, node: str, share: _Share, key: str = "") -> KeyValue:
        requests = core.ResourceRequirements(requests={"cpu": f"{share.cpu}m", "memory": str(share.memory)})
        spec = core.PodSpec(nodeName=node, containers=(core.Container(name="", resources=requests),))
        # The board's summary counts neither kube-system nor a Pod without a namespace.
        metadata = ObjectMeta(name="", namespace="" if self._namespace == _UNCOUNTED else _UNCOUNTED)
        pod = core.Pod(metadata=metadata, spec=spec, status=_RUNNING)
        return KeyValue(key or f"{PODS}/{next(self._serials)}", pod, 0, 0, 1)


def _deletion(kv: KeyValue) -> Event:
    return Event("DELETE", KeyValue(kv.key, None, 0, 0, 0), kv)
