"""Cache of local plugins' filter results and scores for each node, shared by Pods with equal demands.

A local plugin's result depends only on the Pod's demand and on one node, including the Pods of equal or higher priority
nominated to it. So equal Pods share one table, and after a Pod is placed only its node is evaluated again.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.lazy import lazy_imports
from k8slab.engine.scheduler.diagnosis import Reasons
from k8slab.engine.scheduler.framework import Code, CycleState, PreFilterResult, Status, accused

with lazy_imports(globals()):
    from k8slab.engine.scheduler.dryruns import DryRuns

if TYPE_CHECKING:
    from k8slab.engine.scheduler.nodeinfo import NodeInfo
    from k8slab.engine.scheduler.runtime import Framework

LIMIT = 256
"""Maximum number of tables per profile; the least recently used are evicted first."""

NO_NODES: tuple = ()


class Table:
    """The results of a profile's local plugins for each node slot, computed on demand.

    Attributes:
        fits: 1 if the node passes all local filters.
        hopeful: 1 if the node fails, but removing Pods could help; `hopes` counts these nodes.
        verdicts: the status of the first filter that rejects the node, or None.
        reasons: the number of nodes with each rejection status.
        dry_runs: the cached preemption results for these Pods, if any.
        failed_at: the index of the rejecting filter among all filters.
        totals: weighted sum of the local scores that need no normalisation.
        raw: the raw scores of each local plugin that normalizes.
        nonzero: the plugins in `raw` that gave any node a nonzero score.
    """

    def __init__(self, framework: Framework, state: CycleState) -> None:
        self.framework = framework
        self.nominator = framework.handle.nominator
        self.priority = state.pod_info.priority
        self.order = -1
        self.position = 0
        self.skip_filter: set[str] = set()
        self.skip_score: set[str] = set()
        self.pre_filter: dict[str, Status | PreFilterResult] = {}
        self._prepare(state)
        self.filters = [one for one in framework.local_filters if one[1].name not in self.skip_filter]
        self.scorers = [one for one in framework.local_scorers if one[0].name not in self.skip_score]
        self.raw: dict[str, list[int]] = {}
        self.nonzero: set[str] = set()
        self._clear(0)

    def _prepare(self, state: CycleState) -> None:
        for plugin in self.framework.points["PreFilter"]:
            if plugin.local:
                found = plugin.pre_filter(state, state.pod, NO_NODES)
                if isinstance(found, PreFilterResult):
                    self.pre_filter[plugin.name] = found
                elif found is not None and found.code is Code.SKIP:
                    self.skip_filter.add(plugin.name)
                elif found is not None and not found.is_success:
                    self.pre_filter[plugin.name] = found
        for plugin in self.framework.points["PreScore"]:
            if plugin.local:
                status = plugin.pre_score(state, state.pod, NO_NODES)
                if status is not None and status.code is Code.SKIP:
                    self.skip_score.add(plugin.name)

    def _clear(self, size: int) -> None:
        self.known = bytearray(size)
        self.fits = bytearray(size)
        self.hopeful, self.hopes = bytearray(size), 0
        self.reasons = Reasons()
        self.verdicts: list[Status | None] = [None] * size
        self.failed_at: list[int] = [0] * size
        self.totals: list[int] = [0] * size
        self.raw = {plugin.name: [0] * size for plugin, _, normal in self.scorers if normal}
        self.nonzero.clear()
        self.dry_runs: DryRuns | None = None

    def sync(self, state: CycleState) -> None:
        """Invalidate the results of the nodes that have changed."""
        cache = state.cache
        if self.order != cache.order or self.position < cache.log_start:
            self._clear(len(cache.nodes))
            self.order = cache.order
        elif self.position < cache.log_end:
            known = self.known
            for slot in cache.log[self.position - cache.log_start :]:
                known[slot] = 0
            if self.dry_runs is not None:
                for slot in cache.log[self.position - cache.log_start :]:
                    self.dry_runs.forget(slot)
        self.position = cache.log_end

    def ensure(self, state: CycleState, start: int, stop: int) -> None:
        """Evaluate the nodes from slot `start` up to `stop` that have no cached result."""
        known = self.known
        slot = known.find(0, start, stop)
        while slot >= 0:
            self._judge(state, slot)
            slot = known.find(0, slot + 1, stop)

    def _judge(self, state: CycleState, slot: int) -> None:
        node = state.cache.nodes[slot]
        failure = None
        if node.name in self.nominator.nodes:
            failure = self._filter(state, self._with_nominated(node))
        failure = failure or self._filter(state, node)
        if failure is None:
            self._score(state, slot, node)
        self.failed_at[slot], verdict = failure or (0, None)
        self._replace(slot, verdict)
        self.known[slot] = 1

    def _replace(self, slot: int, verdict: Status | None) -> None:
        before = self.verdicts[slot]
        if before is not None:
            self.reasons.add(before, -1)
        if verdict is not None:
            self.reasons.add(verdict, 1)
        self.verdicts[slot] = verdict
        self.fits[slot] = verdict is None
        hopeful = verdict is not None and verdict.code is Code.UNSCHEDULABLE
        self.hopes += hopeful - self.hopeful[slot]
        self.hopeful[slot] = hopeful

    def _with_nominated(self, node: NodeInfo) -> NodeInfo:
        trial = node.clone()
        for info in self.nominator.at_least(node.name, self.priority):
            trial.add_pod(info)
        return trial

    def _filter(self, state: CycleState, node: NodeInfo) -> tuple[int, Status] | None:
        """Return the index and status of the first filter that rejects the node, or None."""
        pod = state.pod
        for index, plugin in self.filters:
            try:
                status = plugin.filter(state, pod, node)
            except Exception as error:
                raise accused("Filter", plugin.name, error) from error
            if status is not None and status.code is not Code.SUCCESS:
                return index, status.by(plugin.name)
        return None

    def _score(self, state: CycleState, slot: int, node: NodeInfo) -> None:
        pod = state.pod
        total = 0
        for plugin, weight, normal in self.scorers:
            try:
                score = plugin.score(state, pod, node)
            except Exception as error:
                raise accused("Score", plugin.name, error) from error
            if normal:
                self.raw[plugin.name][slot] = score
                if score:
                    self.nonzero.add(plugin.name)
            else:
                total += weight * score
        self.totals[slot] = total


class Tables:
    """The tables of one profile, by demand."""

    def __init__(self, framework: Framework) -> None:
        self.framework = framework
        self._tables: dict[tuple[int, int], Table] = {}

    def get(self, state: CycleState) -> Table:
        """Return the up-to-date table for the cycle's Pod."""
        ident = (state.pod_info.demand.ident, state.pod_info.priority)
        table = self._tables.pop(ident, None)
        if table is None:
            table = Table(self.framework, state)
            while len(self._tables) >= LIMIT:
                del self._tables[next(iter(self._tables))]
        self._tables[ident] = table
        table.sync(state)
        return table

    def clear(self) -> None:
        """Drop all tables."""
        self._tables.clear()
