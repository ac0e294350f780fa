"""Garbage collector tuning for code that allocates many long-lived objects."""

from __future__ import annotations

import gc
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from itertools import count

SELDOM = 50_000
"""Allocations between garbage collections while the clock runs.

With Python's default of 700, collections take a tenth of the run time.
"""
_BOOTS = count()


@contextmanager
def undisturbed(lasting: bool = False) -> Iterator[None]:
    """Disable garbage collection inside the block.

    With ``lasting``, move its objects to the oldest generation, which is rarely scanned.

    Use ``lasting`` only for objects that live until the process exits: Python does not count them when it schedules a
    collection.
    """
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if lasting and not gc.get_freeze_count():
            gc.freeze()
            gc.unfreeze()
        if was_enabled:
            gc.enable()


def booting() -> AbstractContextManager[None]:
    """Disable garbage collection while a cluster boots.

    A process's first boot also imports modules and fills caches, so its objects count as lasting.
    """
    return undisturbed(lasting=next(_BOOTS) == 0)


@contextmanager
def seldom() -> Iterator[None]:
    """Collect garbage less often inside the block.

    Nearly all of a cluster's objects stay alive or are freed by reference counting.
    """
    often, *older = gc.get_threshold()
    gc.set_threshold(max(often, SELDOM) if often else 0, *older)
    try:
        yield
    finally:
        gc.set_threshold(often, *older)
