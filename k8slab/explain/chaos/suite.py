"""The runs of the chosen experiments, each on a fork of a prepared application."""

# i18n: engine-errors

from __future__ import annotations

from collections.abc import Callable, Generator, Hashable, Iterable, Iterator, Sequence
from contextlib import redirect_stdout
from dataclasses import replace
from io import StringIO

from k8slab.base.i18n import _, translate_engine
from k8slab.engine.cluster.extensions.components import Library
from k8slab.errors import CommandError, K8sLabError
from k8slab.explain.chaos.application import Application
from k8slab.explain.chaos.experiments import Disruption, disruptions, zones
from k8slab.explain.chaos.forks import Lab
from k8slab.explain.chaos.measurement import Outcome, measure
from k8slab.explain.chaos.options import ALL, DATABASES, EXPERIMENTS, OUTAGES, ZONE_FAILURE, names_of

MAX_RUNS = 1000
#: A function that does some runs, and yields their outcomes in the same order.
Executor = Callable[[Application, Sequence[Disruption]], Iterable[Outcome]]


def execute(app: Application, run: Disruption, on_failure: Callable[[Lab], object] | None = None) -> Outcome:
    """Do one run on a fork. If it does not pass, ``on_failure`` gets that fork."""
    fork = app.fork()
    try:
        with redirect_stdout(StringIO()):
            outcome = Outcome(run, run.obstacle) if run.obstacle else measure(fork, app, run)
    except Exception as error:  # A user's own experiment or check can raise anything.
        reason = translate_engine(str(error)) if isinstance(error, K8sLabError) else f"{type(error).__name__}: {error}"
        outcome = Outcome(run, _("The experiment could not be completed: {error}").format(error=reason))
    outcome.journal = fork.cluster.dump_journal(), Library(fork.cluster.extensions.brought)
    if on_failure and not outcome.passed:
        on_failure(fork)
    return outcome


def in_turn(app: Application, runs: Sequence[Disruption]) -> Iterator[Outcome]:
    """Do runs one after the other."""
    return (execute(app, run) for run in runs)


class Suite:
    """The runs on one application. A zone's failure is not measured again if it equals the failure of a node."""

    def __init__(self, app: Application) -> None:
        self.app, self._outcomes = app, dict[Hashable, Outcome]()

    def check_objectives(self) -> None:
        """Raise CommandError if an objective names a workload that does not exist."""
        known = {ALL, DATABASES, *(name for key in self.app.table.workloads for name in names_of(key))}
        for name in (name for _experiment, name in self.app.options.objectives if name not in known):
            names = ", ".join(map(self.app.name, self.app.pods))
            raise CommandError(f"an objective names {name}, which does not exist: the workloads are {names}")

    def runs(self, names: Iterable[str]) -> list[Disruption]:
        """Return the runs of some experiments, or without names of all that apply. Raises CommandError."""
        usual = (one for one in EXPERIMENTS if one != ZONE_FAILURE or len(zones(self.app)) > 1)
        runs = [run for name in list(names) or usual for run in disruptions(self.app, name)]
        if len(runs) > MAX_RUNS:
            raise CommandError(f"this needs more than {MAX_RUNS:,} runs: choose a target, a namespace or experiments")
        return runs

    def outcomes(self, runs: Sequence[Disruption], executor: Executor = in_turn) -> Generator[Outcome, None, None]:
        """Yield the outcome of each run."""
        new: dict[Hashable, Disruption] = {}
        for run in (one for one in runs if self._identity(one) not in self._outcomes):
            new.setdefault(self._identity(run), run)
        results = iter(executor(self.app, list(new.values())))
        for run in runs:
            if (identity := self._identity(run)) not in self._outcomes:
                self._outcomes[identity] = next(results)
            yield replace(self._outcomes[identity], run=run)

    def _identity(self, run: Disruption) -> Hashable:
        if run.experiment in OUTAGES and run.nodes:
            return run.nodes, *(self.app.objective(run.experiment, key) for key in self.app.pods)
        return run.experiment, run.target, *(pod.metadata.uid for pod in run.pods)
