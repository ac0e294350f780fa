"""NodeName: a Pod that names its node fits nowhere else."""

from __future__ import annotations

from k8slab.engine.scheduler.cache import Cache
from k8slab.engine.scheduler.framework import SKIP, CycleState
from k8slab.engine.scheduler.plugins.node_name import REJECTED, NodeName
from tests.engine.scheduler.objects import node_info, pod


def judged(made):
    cache = Cache()
    state = CycleState(cache.interner.info(made), cache)
    plugin = NodeName()
    return plugin.pre_filter(state, made, ()), plugin.filter(state, made, node_info("4", "8Gi"))


def test_only_the_named_node_passes():
    assert judged(pod("p")) == (SKIP, None)
    assert judged(pod("p", nodeName="n")) == (None, None)
    assert judged(pod("p", nodeName="other")) == (None, REJECTED)
