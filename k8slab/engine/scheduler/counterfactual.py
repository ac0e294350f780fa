"""What-if analysis: what would have to change for a Pod to be scheduled to a given node."""

# i18n: engine-module

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import Struct

from k8slab.engine.scheduler.cycle import Cycle
from k8slab.engine.scheduler.decisions import Attempt
from k8slab.engine.scheduler.explanation import Score, again
from k8slab.engine.scheduler.framework import PluginError
from k8slab.engine.scheduler.rejections import advice
from k8slab.engine.scheduler.runtime import counting, run_filter

if TYPE_CHECKING:
    from k8slab.engine.scheduler.scheduler import Scheduler


class Obstacle(Struct):
    """A filter plugin that rejects the node, with its reasons and advice ("" if there is none)."""

    plugin: str
    reasons: tuple[str, ...]
    advice: str


class Rival(Struct):
    """A Score plugin that favours the best other node. With `weight` as that plugin's weight, this node would win.

    `weight` is None if changing this plugin's weight alone is not enough.
    """

    plugin: str
    own: Score
    other: Score
    weight: int | None


class Counterfactual(Struct):
    """The analysis of one node for one attempt: the filters that reject it (`obstacles`), and its score without them.

    `total` is the node's score and `best` is that of `best_node`, the best other node. Both are None if there is no
    other feasible node.
    """

    namespace: str
    pod: str
    node: str
    chosen: str
    obstacles: list[Obstacle]
    total: int | None
    best: int | None
    best_node: str
    rivals: list[Rival]

    @property
    def text(self) -> str:
        """The analysis as readable sentences."""
        return "\n".join(_sentences(self))


def counterfactual(scheduler: Scheduler, attempt: Attempt, node: str) -> Counterfactual:
    """Analyse what would have placed an attempt's Pod on `node`. Raises LookupError for an unknown node."""
    cycle, _ = again(scheduler, attempt)
    slots = {info.name: slot for slot, info in enumerate(cycle.state.cache.nodes)}
    if node not in slots:
        raise LookupError(f"there was no node {node!r} at that time: choose from {', '.join(slots)}")
    metadata = attempt.pod.metadata
    found = Counterfactual(metadata.namespace, metadata.name, node, attempt.node, [], None, None, "", [])
    found.obstacles = _obstacles(cycle, slots[node])
    _compare(found, cycle, slots[node])
    return found


def _obstacles(cycle: Cycle, slot: int) -> list[Obstacle]:
    state, info = cycle.state, cycle.state.cache.nodes[slot]
    if cycle.rejection is not None:
        status = cycle.rejection
        return [Obstacle(status.plugin, status.reasons, advice(state, info, status))]
    found, nominated = [], cycle.nominated(info.name)
    if cycle.narrowed is not None and slot not in cycle.narrowed and cycle.absent is not None:
        found.append(Obstacle(", ".join(sorted(cycle.rejectors)), cycle.absent.reasons, ""))
    for plugin in cycle.framework.points["Filter"]:
        if plugin.name in state.skip_filter:
            continue
        try:
            with counting(state, info, nominated) as trial:
                status = run_filter(plugin, state, state.pod, trial)
            if nominated and (status is None or status.is_success):
                status = run_filter(plugin, state, state.pod, info)
        except Exception as error:
            found.append(Obstacle(plugin.name, (str(error),), ""))
            continue
        if status is not None and not status.is_success:
            status = status.by(plugin.name)
            found.append(Obstacle(plugin.name, status.reasons, advice(state, info, status, nominated)))
    return found


def _compare(found: Counterfactual, cycle: Cycle, slot: int) -> None:
    """Score the node along with the feasible ones, as if it were one of them."""
    if cycle.rejection is not None or not [one for one in cycle.feasible if one != slot]:
        return
    if slot not in cycle.feasible:
        # The table has no scores for rejected nodes.
        cycle.table._score(cycle.state, slot, cycle.state.cache.nodes[slot])
        cycle.feasible = sorted([*cycle.feasible, slot])
    cycle.scores, cycle.totals = [], []
    try:
        cycle.score()
    except PluginError:
        return
    place = cycle.feasible.index(slot)
    others = [index for index in range(len(cycle.feasible)) if index != place]
    best = max(others, key=lambda index: cycle.totals[index])
    found.total, found.best = cycle.totals[place], cycle.totals[best]
    found.best_node = cycle.state.cache.nodes[cycle.feasible[best]].name
    if found.total > found.best:
        return
    for one in cycle.scores:
        own, other = (_score(one, index) for index in (place, best))
        weight = _winning_weight(cycle, one, place, others)
        if other.weighted > own.weighted or weight is not None:
            found.rivals.append(Rival(one.plugin, own, other, weight))
    found.rivals.sort(key=lambda rival: rival.own.weighted - rival.other.weighted)


def _score(scores: object, index: int) -> Score:
    normalized = scores.normalized[index]  # type: ignore[attr-defined]
    weight = scores.weight  # type: ignore[attr-defined]
    return Score(scores.raw[index], normalized, weight, normalized * weight)  # type: ignore[attr-defined]


def _winning_weight(cycle: Cycle, scores: object, place: int, others: list[int]) -> int | None:
    """Return the non-negative weight nearest to the current one with which the node wins, or None."""
    normalized: list[int] = scores.normalized  # type: ignore[attr-defined]
    weight: int = scores.weight  # type: ignore[attr-defined]
    low, high = 0, 2**31 - 1
    for other in others:
        lead = normalized[place] - normalized[other]
        behind = cycle.totals[other] - cycle.totals[place]
        if lead > 0:
            low = max(low, weight + behind // lead + 1)
        elif lead < 0:
            high = min(high, weight - (behind // -lead + 1))
        elif behind >= 0:
            return None
    if low > high:
        return None
    return min(max(weight, low), high)


def _sentences(found: Counterfactual) -> list[str]:
    name = f"Pod {found.namespace}/{found.pod}"
    if found.node == found.chosen:
        if found.best is None:
            return [f"{name} was scheduled to {found.node}."]
        rival = f"{found.best_node} scored {found.best}"
        return [f"{name} was scheduled to {found.node} with a score of {found.total}; {rival}."]
    lines = []
    if found.obstacles:
        lines.append(f"For {name} to fit on {found.node}:")
        for one in found.obstacles:
            reason = ", ".join(one.reasons)
            if one.advice:
                lines.append(f"  {one.plugin} rejects it ({reason}): {one.advice}")
            else:
                lines.append(f"  {one.plugin} rejects it ({reason})")
    if found.total is None:
        return lines or [f"No filter rejects {found.node} for {name}."]
    return lines + _comparison(found)


def _comparison(found: Counterfactual) -> list[str]:
    lead = "Then it" if found.obstacles else found.node
    if found.total > found.best:
        return [f"{lead} would win with a score of {found.total}; {found.best_node} scores {found.best}."]
    behind = found.best - found.total
    if not behind:
        return [f"{lead} ties with {found.best_node} (score {found.best}), and ties are broken at random."]
    total, rival, best, needed = found.total, found.best_node, found.best, behind + 1
    if found.obstacles:
        lines = [f"Then it would score {total} and {rival} {best}. It needs {needed} more to win."]
    else:
        lines = [f"{found.node} scores {total} and {rival} {best}. It needs {needed} more to win."]
    for one in found.rivals:
        gap = one.other.weighted - one.own.weighted
        own, other = one.own.weighted, one.other.weighted
        if gap > 0:
            text = f"{one.plugin}: {own} against {other} ({gap} behind)"
        elif gap < 0:
            text = f"{one.plugin}: {own} against {other} ({-gap} ahead)"
        else:
            text = f"{one.plugin}: {own} against {other}"
        if one.weight is not None:
            text = f"{text}; with weight {one.weight} instead of {one.own.weight} it would win"
        lines.append(f"  {text}")
    return lines
