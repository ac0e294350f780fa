"""PrioritySort: the more important Pod first, then the one that waits longer."""

from __future__ import annotations

from k8slab.engine.scheduler.cache import Cache
from k8slab.engine.scheduler.plugins.priority_sort import PrioritySort
from k8slab.engine.scheduler.queuedpod import QueuedPod
from tests.engine.scheduler.objects import pod


def queued(name, priority, now):
    return QueuedPod(Cache().interner.info(pod(name, priority=priority)), now)


def test_priority_goes_before_time():
    early, late, important = queued("early", 0, 1), queued("late", 0, 2), queued("important", 5, 3)
    less = PrioritySort().less
    assert less(important, early) and less(early, late)
    assert not less(early, important) and not less(early, early)
