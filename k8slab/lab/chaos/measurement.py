"""One run of an experiment under traffic, and its verdict."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from math import ceil
from typing import Any, NamedTuple

from k8slab.diagnosis.behaviour import stored_data
from k8slab.diagnosis.behaviour.requests import stop_loads
from k8slab.diagnosis.graph import Key
from k8slab.diagnosis.near_misses import listed
from k8slab.diagnosis.rules.template import is_ready
from k8slab.errors import K8sLabError
from k8slab.i18n import _
from k8slab.lab.chaos.application import Application
from k8slab.lab.chaos.experiments import DEADLINE, QUIET, Disruption, disrupt, is_quiet
from k8slab.lab.chaos.options import EXPERIMENTS, OUTAGES, Objective
from k8slab.lab.chaos.traffic import Destination
from k8slab.lab.chaos.workloads import POLL, advance, pods_of, workload_graph
from k8slab.network.tally import Loss
from k8slab.sim.clock import SECOND
from k8slab.views.chaos import duration
from k8slab.views.charts.model import Chart
from k8slab.views.charts.requests import load_chart

#: The kinds of failures, from the most to the least serious.
DATA, UNREPLICATED, CHECK, BLOCKED, UNFINISHED, REQUESTS = range(6)
#: The seconds of traffic before the disruption.
WARM_UP = 5


class Failure(NamedTuple):
    """A missed objective: its kind, the workload at fault if that is known, and what was observed."""

    kind: int
    key: Key | None
    text: str
    losses: tuple[Loss, ...] = ()
    diagnosed: str = ""


@dataclass
class Outcome:
    """The result of a run.

    Attributes:
        untested: Why the run cannot count as passed, or "".
        lost: The lost requests of the destination that did worst. ``downtime`` and ``chart`` are about the same one.
        began: The lab time of the disruption, in seconds.
        seconds: The lab time that the run covers.
    """

    run: Disruption
    untested: str = ""
    failures: list[Failure] = field(default_factory=list)
    lost: int | None = None
    downtime: float | None = None
    chart: Chart | None = None
    began: float = 0
    seconds: float = 0
    journal: Any = None

    @property
    def passed(self) -> bool | None:
        """Whether the run met its objectives, or None if that is unknown."""
        return False if self.failures else None if self.untested else True

    @property
    def severity(self) -> tuple[int, bool, int]:
        """A sort key that is highest for the worst run."""
        return -min((one.kind for one in self.failures), default=REQUESTS + 1), self.passed is None, self.lost or 0


def measure(fork: Any, app: Application, run: Disruption) -> Outcome:
    """Disrupt a fork under traffic, and compare the result with the objectives."""
    loads = {
        one: one.start(fork, app.options.rps, run.experiment not in EXPERIMENTS) for one in _destinations(app, run)
    }
    advance(fork, WARM_UP)
    outcome = Outcome(run, began=fork.now)
    for one in disrupt(fork, app, run):
        outcome.failures.append(
            Failure(BLOCKED if one.blocks_drain else UNFINISHED, one.key, one.text, (), _diagnosed(fork, one.key))
        )
    advance(fork, QUIET)
    end = fork.now + (0 if outcome.failures else DEADLINE)
    while fork.now < end and not all(is_quiet(fork, load) for load in loads.values()):
        advance(fork, POLL)
    stop_loads(fork)
    outcome.seconds = fork.now - app.lab.now
    _judge_requests(fork, app, outcome, loads)
    _judge_data(fork, app, outcome)
    if app.options.check and not outcome.failures and (reason := _check(fork, app)):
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


def _diagnosed(fork: Any, key: Key) -> str:
    found = fork._help.find(fork, key)
    own = (one for one in (found.findings if found else ()) if key in one.affected)
    return next((f"{one.explanation} {one.assumption}".strip() for one in own), "")


def _judge_requests(fork: Any, app: Application, outcome: Outcome, loads: dict[Destination, Any]) -> None:
    if not loads:
        outcome.untested = _("No request could be sent during this run.")
        return
    failures = {one: list(_request_failures(fork, app, outcome, one, load)) for one, load in loads.items()}
    ranked = sorted(
        loads,
        key=lambda one: (not failures[one], all(each.key is None for each in failures[one]), -loads[one].result().lost),
    )
    outcome.failures += [each for one in ranked for each in failures[one]]
    worst = loads[ranked[0]]
    outcome.lost, outcome.downtime = worst.result().lost, _downtime(outcome, worst.result().losses)
    outcome.chart = load_chart(worst.result(), ranked[0].name, worst.ended)


def _request_failures(
    fork: Any, app: Application, outcome: Outcome, destination: Destination, load: Any
) -> Iterator[Failure]:
    """Judge one destination. A back end's objective covers the errors that it causes, but not a server's own."""
    run, losses = outcome.run, load.result().losses
    involved = [key for key in run.workloads if key in destination.needs] or run.workloads
    own = {
        key: _own_losses(app, run, key, losses) if involved[1:] else losses
        for key in involved
        if key in destination.servers
    }
    for key, each in own.items():
        if text := _missed(outcome, app.objective(run.experiment, key), destination, each):
            yield Failure(REQUESTS, key, text, each)
    texts = [_missed(outcome, app.objective(run.experiment, key), destination, losses) for key in involved]
    if all(texts):
        yield Failure(REQUESTS, None, texts[0], losses)
    elif not is_quiet(fork, load):
        yield Failure(REQUESTS, None, _("The errors of `{name}` did not end.").format(name=destination.name), losses)


def _own_losses(app: Application, run: Disruption, key: Key, losses: Sequence[Loss]) -> tuple[Loss, ...]:
    """Return the losses that a back end cannot explain: at a Pod that stops or starts, or for lack of any Pod."""
    survivors = {place_of(pod) for pod in app.pods[key] if pod not in run.pods}
    prefix = f"pod/{key.namespace}/{key.name}"
    return tuple(
        one
        for one in losses
        if not one.why.startswith("status")
        and (one.place not in survivors if one.place.startswith(prefix) else not survivors)
    )


def place_of(pod: Any) -> str:
    """Return the name under which a load counts the requests to a Pod."""
    return f"pod/{pod.metadata.namespace}/{pod.metadata.name}"


def _downtime(outcome: Outcome, losses: Sequence[Loss]) -> float:
    """Return the seconds from the first lost request, or from the failure of a node, to the last lost request."""
    if not losses:
        return 0.0
    first = outcome.began * SECOND if outcome.run.experiment in OUTAGES else min(one.first for one in losses)
    return max(ceil((max(one.last for one in losses) - first) * 10 / SECOND), 1) / 10


def _missed(outcome: Outcome, objective: Objective, destination: Destination, losses: Sequence[Loss]) -> str:
    lost, downtime = sum(one.requests for one in losses), _downtime(outcome, losses)
    if lost > objective.lost:
        text = _("`{name}` lost {lost} of its requests, and the objective allows {limit}.")
        return text.format(name=destination.name, lost=f"{lost:,}", limit=f"{objective.lost:,}")
    if downtime > objective.downtime:
        text = _("The errors of `{name}` ended after {time}, and the objective allows {limit}.")
        return text.format(name=destination.name, time=duration(downtime), limit=duration(objective.downtime))
    return ""


def _judge_data(fork: Any, app: Application, outcome: Outcome) -> None:
    graph, run = workload_graph(fork), outcome.run
    for key in (one for one in app.pods if app.objective(run.experiment, one).keep_data):
        name, records, files = app.name(key), app.records.get(key), app.files[key]
        pods = [pod for pod in pods_of(graph, key) if is_ready(pod)]
        if (records or files) and key in graph.objects and len(pods) < (len(app.pods[key]) if records else 1):
            outcome.untested = _("The data of `{name}` could not be read, because a Pod is not ready.").format(
                name=name
            )
        elif records and records - app.databases[key].read(fork, pods):
            outcome.failures.append(
                Failure(DATA, key, _("`{name}` lost a record that was written before.").format(name=name))
            )
        elif files and (paths := stored_data.missing(files, fork.cluster, pods)):
            outcome.failures.append(
                Failure(DATA, key, _("`{name}` lost the data in {paths}.").format(name=name, paths=listed(paths)))
            )
        elif key in run.workloads and key in app.databases:
            _judge_database(app, outcome, key)


def _judge_database(app: Application, outcome: Outcome, key: Key) -> None:
    """Withhold the pass from a database whose answers do not show that its data is available."""
    name, records, claims = app.name(key), app.records[key], app.claims(key)
    if records and min(records.values()) < len(app.pods[key]):
        text = _("A record that is written to one replica of `{name}` cannot be read from the others.")
        outcome.failures.append(Failure(UNREPLICATED, key, text.format(name=name)))
    elif len(set(claims)) < len(claims):
        text = _("The replicas of `{name}` share one volume. The damage that this does to a database is not simulated.")
        outcome.untested = text.format(name=name)
    elif not records and key not in app.followers and not app.options.check:
        text = _("The lab could not write a test record to `{name}`. Test its data with your own `check`.")
        outcome.untested = text.format(name=name)


def _check(fork: Any, app: Application) -> str:
    """Run the user's check, and return the reason why it fails, or ""."""
    try:
        found = app.options.check(fork)
    except (K8sLabError, AssertionError) as error:
        found = str(error) or False
    if isinstance(found, str):
        return found
    return "" if found is None or found else _("The check of the data failed.")
