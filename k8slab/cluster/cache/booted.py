"""A cache of booted clusters: the same set-up and seed always give the same cluster.

A process that asks for the same cluster again and again (checks of an exercise, cells that are run again) boots two of
them; from the second a mould is kept, and whoever asks from then on gets a copy. A process that forks (`k8slab.grader`)
lays clusters in besides, with which each fork begins; its moulds may outlive it on a `disk.py`.
"""

from __future__ import annotations

import json
import pickle
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from typing import TYPE_CHECKING, Any

from k8slab.lazy import lazy_imports

with lazy_imports(globals()):
    from k8slab.sim.twins import Mould

if TYPE_CHECKING:
    from k8slab.cluster.cache.disk import Shelf
    from k8slab.cluster.cluster import Cluster

#: New clusters by their order, and labs that exercises prepare; each is given away once.
_READY: dict[str, list[Any]] = {}
#: What the last few orders that came again are copied from, the oldest first; None for those that came once.
_MOULDS: dict[str, Mould | None] = {}
MAX_MOULDS, MAX_NODES = 16, 30
"""So many orders are remembered, of clusters of so many nodes at most: a mould takes half a megabyte and more."""
#: Whether a mould is kept from the first cluster of an order on: for who knows that others will want the same.
FORESEEING = False
#: Where moulds are looked for and kept besides, if anywhere.
SHELF: Shelf | None = None
#: How many of each order this process has asked for since somebody began to count.
_ASKED: Counter[str] = Counter()


def order(arguments: Mapping[str, Any], usual: Mapping[str, Any]) -> str | None:
    """A cluster's arguments as text, without those that are as usual; None where they are not plain data."""
    # True is no number of masters, though it equals 1.
    chosen = {name: value for name, value in arguments.items() if repr(value) != repr(usual.get(name))}
    try:
        return json.dumps(chosen, sort_keys=True, allow_nan=False)
    except (TypeError, ValueError):
        return None


def take(order: str | None) -> Any:
    """A new cluster (or whatever was laid in) of this order, where one is in stock or can be copied; else None."""
    if order is None:
        return None
    _ASKED[order] += 1
    found = _READY.get(order)
    return found.pop() if found else copied(order)


def copied(order: str | None) -> Any:
    """A copy of the clusters of this order that booted, where a mould was kept; else None."""
    if order is None:
        return None
    mould = _MOULDS.get(order) or _on_shelf(order)
    return None if mould is None else mould.cast()


def _on_shelf(order: str) -> Mould | None:
    """The mould that an earlier process kept of this order."""
    content = SHELF.find(order) if SHELF else None
    if content is None:
        return None
    mould: Mould = pickle.loads(content)
    _keep(order, mould)
    return mould


def remember(order: str | None, made: Any) -> None:
    """Take note of a cluster that had to boot, or of a lab that was prepared; of the second one a mould is kept."""
    cluster: Cluster = getattr(made, "cluster", made)
    if order is None or len(cluster.kubelets) > MAX_NODES:
        return
    mould = None
    if FORESEEING or order in _MOULDS:
        # A prepared lab may hold something that cannot be copied.
        with suppress(TypeError):
            mould = Mould(made)
    _keep(order, mould)
    if mould and SHELF:
        # What cannot be kept is made again.
        with suppress(pickle.PicklingError, AttributeError, TypeError):
            SHELF.keep(order, pickle.dumps(mould, pickle.HIGHEST_PROTOCOL))


def _keep(order: str, mould: Mould | None) -> None:
    _MOULDS.pop(order, None)
    _MOULDS[order] = mould
    while len(_MOULDS) > MAX_MOULDS:
        del _MOULDS[next(iter(_MOULDS))]


def lay_in(order: str, made: Any) -> None:
    """Put a new cluster, or a prepared lab, into stock."""
    _READY.setdefault(order, []).append(made)


def count(order: str) -> int:
    """How many clusters of this order are in stock."""
    return len(_READY.get(order, ()))


def make_room(wanted: int, limit: int) -> None:
    """Give up the oldest clusters until so many more make no more than ``limit``."""
    while _READY and sum(map(len, _READY.values())) + wanted > limit:
        del _READY[next(iter(_READY))]


def asked() -> dict[str, int]:
    """How many clusters of each order were asked for since the last call."""
    found = dict(_ASKED)
    _ASKED.clear()
    return found


@contextmanager
def unasked() -> Iterator[None]:
    """Do not count what is asked for within: it goes into something that is kept in stock itself."""
    before = Counter(_ASKED)
    try:
        yield
    finally:
        _ASKED.clear()
        _ASKED.update(before)
