"""One run of an experiment under traffic, and its verdict."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from math import ceil, inf
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.i18n import _
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import format_duration
from k8slab.engine.network.load import Load
from k8slab.engine.network.tally import Loss, Tally
from k8slab.errors import K8sLabError
from k8slab.explain.analysis import volumes
from k8slab.explain.analysis.behaviour import stored_data
from k8slab.explain.analysis.behaviour.requests import stop_loads
from k8slab.explain.analysis.graph import Key
from k8slab.explain.analysis.near_misses import listed
from k8slab.explain.analysis.template import is_ready
from k8slab.explain.analysis.workloads import pods_of
from k8slab.explain.chaos.application import Application
from k8slab.explain.chaos.experiments import DEADLINE, QUIET, Disruption, disrupt, is_quiet
from k8slab.explain.chaos.forks import POLL, Lab, advance, workload_graph
from k8slab.explain.chaos.options import EXPERIMENTS, OUTAGES, ROLLOUTS, Objective
from k8slab.explain.chaos.traffic import Destination

if TYPE_CHECKING:
    from k8slab.kube.api.core_v1 import Pod

#: The kinds of failures, from the most to the least serious.
DATA, TWO_SERVERS, UNREPLICATED, TWO_NODES, CHECK, BLOCKED, UNFINISHED, REQUESTS = range(8)
STUCK = BLOCKED, UNFINISHED
#: The seconds of traffic before the disruption.
WARM_UP = 5


class Failure(NamedTuple):
    """A missed objective: its kind, the workload at fault if that is known, and what was observed."""

    kind: int
    key: Key | None
    text: str
    losses: tuple[Loss, ...] = ()
    diagnosed: str = ""
    destination: Destination | None = None


class Damage(NamedTuple):
    """Lost requests, the seconds of downtime, and whether the errors lasted until a failed node returned."""

    lost: int = 0
    downtime: float = 0.0
    is_endless: bool = False


@dataclass
class Outcome:
    """The result of a run.

    Attributes:
        untested: Why the run cannot count as passed, or "".
        tally: The requests of the destination that did worst, which has the name ``destination``.
        unread: The workloads whose data could not be checked.
        own: The losses that each workload has caused itself.
        began: The lab time of the disruption, in seconds. The traffic stopped at ``ended``, in microseconds.
        seconds: The lab time that the run covers.
    """

    run: Disruption
    untested: str = ""
    failures: list[Failure] = field(default_factory=list)
    tally: Tally | None = None
    destination: str = ""
    own: dict[Key, list[tuple[Loss, ...]]] = field(default_factory=dict)
    unread: list[Key] = field(default_factory=list)
    began: float = 0
    ended: int = 0
    seconds: float = 0
    journal: Any = None

    @property
    def passed(self) -> bool | None:
        """Whether the run met its objectives, or None if that is unknown."""
        return False if self.failures else None if self.untested else True

    @property
    def severity(self) -> tuple[int, bool, int]:
        """A sort key that is highest for the worst run."""
        kind = min((one.kind for one in self.failures), default=REQUESTS + 1)
        return -kind, self.passed is None, self.tally.lost if self.tally else 0

    @property
    def figures(self) -> dict[str, float | None]:
        """The lost requests and the downtime of the destination that did worst, or None without traffic."""
        lost, downtime, _is_endless = self.damage(self.tally.losses) if self.tally else (None, None, None)
        return {"lost": lost, "downtime": downtime}

    def damage(self, losses: Sequence[Loss]) -> Damage:
        """Add up losses. The downtime is from the first lost request, or from the failure of a node, to the last."""
        if not losses:
            return Damage()
        is_outage, last = self.run.experiment in OUTAGES, max(one.last for one in losses)
        first = self.began * SECOND if is_outage else min(one.first for one in losses)
        downtime = max(ceil((last - first) * 10 / SECOND), 1) / 10
        return Damage(
            sum(one.requests for one in losses), downtime, is_outage and last > self.ended - QUIET * SECOND / 2
        )


def duration(seconds: float) -> str:
    """Format seconds, with tenths only for short times.

    >>> duration(0.3), duration(354.9)
    ('0.3s', '5m55s')
    """
    return f"{round(seconds, 1):g}s" if seconds < 100 else format_duration(round(seconds) * SECOND)


def measure(fork: Lab, app: Application, run: Disruption) -> Outcome:
    """Disrupt a fork under traffic, and compare the result with the objectives."""
    is_custom = run.experiment not in EXPERIMENTS
    loads = {one: one.start(fork, app.options.rps, is_custom) for one in _destinations(app, run)}
    advance(fork, WARM_UP)
    outcome = Outcome(run, began=fork.now)
    for key, text, blocks_drain in disrupt(fork, app, run):
        own = (one for one in app.find(fork, key).findings if key in one.affected)
        diagnosed = next((f"{one.explanation} {one.assumption}".strip() for one in own), "")
        outcome.failures.append(Failure(BLOCKED if blocks_drain else UNFINISHED, key, text, (), diagnosed))
    advance(fork, QUIET)
    end = fork.now + (0 if outcome.failures else DEADLINE)
    while fork.now < end and not all(is_quiet(fork, load) for load in loads.values() if load.ended is None):
        advance(fork, POLL)
    stop_loads(fork)
    outcome.seconds, outcome.ended = fork.now - app.lab.now, max((one.ended or 0 for one in loads.values()), default=0)
    _judge_requests(fork, app, outcome, loads)
    _judge_data(fork, app, outcome)
    if app.options.check and not outcome.failures and (reason := _check(fork, app.options.check)):
        outcome.failures.append(Failure(CHECK, None, reason))
    outcome.failures.sort(key=lambda one: (one.kind, one.key is None))
    return outcome


def _destinations(app: Application, run: Disruption) -> list[Destination]:
    """Return the destinations that a run can affect, except those whose Ingress controller it would stop."""
    others = (one for one in app.table.workloads.items() if one[0] not in app.pods)
    stopped = {key for key, pods in others if any(pod.spec.nodeName in run.nodes for pod in pods)}
    usable = [one for one in app.destinations if not one.servers & stopped]
    found = [one for one in usable if (one.needs if one.is_entry else one.servers) & {*run.workloads}]
    return found or [one for one in usable if one.is_entry] or usable


def _judge_requests(fork: Lab, app: Application, outcome: Outcome, loads: dict[Destination, Load]) -> None:
    if not loads:
        outcome.untested = _("No request could be sent during this run.")
        return
    failures = {one: list(_request_failures(fork, app, outcome, one, load)) for one, load in loads.items()}
    blamed = {one for one in loads if any(each.key for each in failures[one])}
    ranked = sorted(loads, key=lambda one: (not failures[one], one not in blamed, -loads[one].result().lost))
    outcome.failures += [each for one in ranked for each in failures[one]]
    outcome.tally, outcome.destination = loads[ranked[0]].result(), ranked[0].name


def _request_failures(
    fork: Lab, app: Application, outcome: Outcome, target: Destination, load: Load
) -> Iterator[Failure]:
    """Judge one destination. A back end's objective covers the errors that it causes, but not a server's own."""
    run, losses = outcome.run, load.result().losses
    involved = [key for key in run.workloads if key in target.needs] or run.workloads
    for key in (one for one in involved if one in target.servers):
        own = _own_losses(app, run, key, losses) if involved[1:] else losses
        outcome.own.setdefault(key, []).append(own)
        if text := _missed(outcome.damage(own), app.objective(run.experiment, key), target.name):
            yield Failure(REQUESTS, key, text, own, destination=target)
    texts = [_missed(outcome.damage(losses), app.objective(run.experiment, key), target.name) for key in involved]
    if all(texts):
        yield Failure(REQUESTS, None, texts[0], losses)
    elif run.experiment not in OUTAGES and not is_quiet(fork, load):
        yield Failure(REQUESTS, None, _("The errors of `{name}` did not end.").format(name=target.name), losses)


def _own_losses(app: Application, run: Disruption, key: Key, losses: Sequence[Loss]) -> tuple[Loss, ...]:
    """Return the losses that a back end cannot explain: at a Pod that stops or starts, or for lack of any Pod."""
    survivors = {place_of(pod) for pod in app.pods[key] if pod not in run.pods}
    prefix, own = f"pod/{key.namespace}/{key.name}", (one for one in losses if not one.why.startswith("status"))
    return tuple(one for one in own if (one.place not in survivors if one.place.startswith(prefix) else not survivors))


def place_of(pod: Pod) -> str:
    """Return the name under which a load counts the requests to a Pod."""
    return f"pod/{pod.metadata.namespace}/{pod.metadata.name}"


def _missed(damage: Damage, objective: Objective, name: str) -> str:
    if damage.is_endless and min(objective.lost, objective.downtime) < inf:
        text = _("The errors of `{name}` lasted as long as the node was off, which was {time}.")
        return text.format(name=name, time=duration(damage.downtime))
    if damage.lost > objective.lost:
        text = _("`{name}` lost {lost} of its requests, and the objective allows {limit}.")
        return text.format(name=name, lost=f"{damage.lost:,}", limit=f"{objective.lost:,}")
    if damage.downtime > objective.downtime:
        text = _("The errors of `{name}` ended after {time}, and the objective allows {limit}.")
        return text.format(name=name, time=duration(damage.downtime), limit=duration(objective.downtime))
    return ""


def _judge_data(fork: Lab, app: Application, outcome: Outcome) -> None:
    graph, run = workload_graph(fork), outcome.run
    for key in (one for one in app.pods if app.objective(run.experiment, one).keep_data):
        records = app.records.get(key)
        files = app.files[key]
        paths: list[str] = []
        pods = [pod for pod in pods_of(graph, key) if is_ready(pod)]
        kind: int | None = DATA
        if (records or files) and key in graph.objects and len(pods) < (len(app.pods[key]) if records else 1):
            kind, text = None, _("The data of `{name}` could not be read, because a Pod is not ready.")
        elif records and records - app.databases[key].read(fork, pods):
            text = _("`{name}` lost a record that was written before.")
        elif files and (paths := stored_data.missing(files, fork.cluster, pods)):
            text = _("`{name}` lost the data in {paths}.")
        else:
            kind, text = _hidden_damage(app, run, key) if key in run.workloads else (None, "")
        text = text.format(name=app.name(key), paths=listed(paths))
        if kind is not None:
            outcome.failures.append(Failure(kind, key, text))
        elif text:
            outcome.untested, outcome.unread = outcome.untested or text, [*outcome.unread, key]


def _hidden_damage(app: Application, run: Disruption, key: Key) -> tuple[int | None, str]:
    """Judge what answers and records cannot show. Return the kind of failure, or None, and a sentence or ""."""
    pods, records = app.pods[key], app.records.get(key)
    if app.shadowed_mount(key):
        return DATA, _("`{name}` would lose its data on a real node.")
    overlaps = run.experiment in ROLLOUTS and _is_single_rolling_replica(app, key)
    if key in app.databases and (mount := app.data_mount(key)) and mount.keeps_data:
        users = [pod for pod in pods if mount in volumes.mounts_of(app.graph, pod)]
        if overlaps or (users[1:] and mount.kind != volumes.HOST):
            return TWO_SERVERS, _("Two servers of `{name}` use one data directory at the same time.")
    if overlaps and single_node_mount(app, key):
        return TWO_SERVERS, _("The old and the new Pod of `{name}` need a volume that only one node can mount.")
    if records and min(records.values()) < len(pods):
        return UNREPLICATED, _("A record that is written to one replica of `{name}` cannot be read from the others.")
    if split_mount(app, key):
        return TWO_NODES, _("`{name}` shares a volume with a Pod on another node, which this volume does not allow.")
    if key in app.databases and not records and key not in app.followers and not app.options.check:
        return None, _("The lab could not write a test record to `{name}`. Test its data with your own `check`.")
    return None, ""


def _is_single_rolling_replica(app: Application, key: Key) -> bool:
    # Even without a surge, a rolling update creates the new Pod while the old one is terminating.
    is_rolling = key.kind == "Deployment" and app.graph.objects[key].spec.strategy.type != "Recreate"
    return is_rolling and len(app.pods[key]) == 1


def single_node_mount(app: Application, key: Key) -> volumes.Mounted | None:
    """Return a workload's writable mount of a disk, or of a claim whose access modes allow only one node."""
    for mount in app.mounts(key):
        claim = app.graph.get("PersistentVolumeClaim", key.namespace, mount.claim)
        is_for_one_node = claim is not None and not any(mode.endswith("Many") for mode in claim.spec.accessModes)
        if mount.is_writable and (mount.kind == volumes.DISK or (mount.kind == volumes.HOST and is_for_one_node)):
            return mount
    return None


def split_mount(app: Application, key: Key) -> volumes.Mounted | None:
    """Return a workload's mount that Pods on two nodes use, although only one node can have its storage."""
    local = (one for one in app.mounts(key) if one.kind in (volumes.HOST, volumes.DISK))
    return next((one for one in local if volumes.on_other_nodes(app.graph, app.pods[key][0], one)), None)


def _check(fork: Lab, check: Callable[[Lab], object]) -> str:
    """Run the user's check, and return the reason why it fails, or ""."""
    try:
        found = check(fork)
    except (K8sLabError, AssertionError) as error:
        found = str(error) or False
    if isinstance(found, str):
        return found
    return "" if found is None or found else _("The check of the data failed.")
