"""A cache of booted clusters: the same set-up and seed always give the same cluster.

A process may request the same cluster repeatedly, for an exercise's checks or for rerun cells. The first two are
booted. The second is kept as a template (`Mould`), and later requests get copies of it. A process that forks
(`k8slab.classroom.grader`) also preloads clusters for its children, and may persist its templates in the disk cache
(`disk.py`).
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports

with lazy_imports(globals()):
    import pickle

    from k8slab.base.sim.deep_copy import Mould

if TYPE_CHECKING:
    from k8slab.engine.cluster.cache.disk import Shelf
    from k8slab.engine.cluster.cluster import Cluster

#: Preloaded clusters and prepared labs by cache key. Each is handed out once.
_READY: dict[str, list[Any]] = {}
#: The templates of recent cache keys, least recently used first. A key that was requested only once maps to None.
_MOULDS: dict[str, Mould | None] = {}
MAX_MOULDS, MAX_NODES = 16, 30
"""The limits on cached keys and on the nodes of a cached cluster. A template takes at least half a megabyte."""
#: Whether to keep a template from the first request on, for callers that expect repeats.
FORESEEING = False
#: The optional disk cache for templates.
SHELF: Shelf | None = None
#: The number of requests for each cache key since the last call to `asked`.
_ASKED: Counter[str] = Counter()


def order(arguments: Mapping[str, Any], usual: Mapping[str, Any]) -> str | None:
    """Return the cache key for a cluster's non-default arguments, or None if they are not plain data."""
    # Compare reprs, because True equals 1 but is not a valid node count.
    chosen = {name: value for name, value in arguments.items() if repr(value) != repr(usual.get(name))}
    try:
        return json.dumps(chosen, sort_keys=True, allow_nan=False)
    except (TypeError, ValueError):
        return None


def take(order: str | None) -> Any:
    """Return a preloaded cluster or lab for a cache key, or a copy of its template, or None."""
    if order is None:
        return None
    _ASKED[order] += 1
    found = _READY.get(order)
    return found.pop() if found else copied(order)


def copied(order: str | None) -> Any:
    """Return a copy of the template for a cache key, or None if there is none."""
    if order is None:
        return None
    mould = _MOULDS.get(order) or _on_shelf(order)
    if mould is None:
        return None
    # The template moves to the end, so that the cache evicts those that are not in use.
    _keep(order, mould)
    return mould.cast()


def _on_shelf(order: str) -> Mould | None:
    """Load the template for a cache key from the disk cache, or return None."""
    content = SHELF.find(order) if SHELF else None
    if content is None:
        return None
    mould: Mould = pickle.loads(content)
    return mould


def remember(order: str | None, made: Any) -> None:
    """Record a newly booted cluster or prepared lab. The second one for a key is kept as a template."""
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
        # A template that cannot be pickled is simply rebuilt next time.
        with suppress(pickle.PicklingError, AttributeError, TypeError):
            SHELF.keep(order, pickle.dumps(mould, pickle.HIGHEST_PROTOCOL))


def _keep(order: str, mould: Mould | None) -> None:
    _MOULDS.pop(order, None)
    _MOULDS[order] = mould
    while len(_MOULDS) > MAX_MOULDS:
        del _MOULDS[next(iter(_MOULDS))]


def lay_in(order: str, made: Any) -> None:
    """Preload a new cluster or a prepared lab."""
    _READY.setdefault(order, []).append(made)


def count(order: str) -> int:
    """Return the number of preloaded clusters for a cache key."""
    return len(_READY.get(order, ()))


def make_room(wanted: int, limit: int) -> None:
    """Drop the oldest preloaded clusters until ``wanted`` more fit within ``limit``."""
    while _READY and sum(map(len, _READY.values())) + wanted > limit:
        del _READY[next(iter(_READY))]


def asked() -> dict[str, int]:
    """Return the number of requests for each cache key since the last call."""
    found = dict(_ASKED)
    _ASKED.clear()
    return found


@contextmanager
def unasked() -> Iterator[None]:
    """Exclude the requests in this block from the counts, because their results are preloaded anyway."""
    before = Counter(_ASKED)
    try:
        yield
    finally:
        _ASKED.clear()
        _ASKED.update(before)
