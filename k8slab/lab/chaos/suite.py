"""The steps of `lab.chaos`: prepare the application, run each experiment on forks, and look for fixes."""

# i18n: engine-errors

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from k8slab.errors import CommandError
from k8slab.i18n import _, translate_engine
from k8slab.lab.chaos.application import Application
from k8slab.lab.chaos.experiments import Disruption, disruptions, zones
from k8slab.lab.chaos.fixes import suggest
from k8slab.lab.chaos.measurement import Outcome, measure
from k8slab.lab.chaos.options import ALL, DATABASES, EXPERIMENTS, ZONE_FAILURE, Options, names_of
from k8slab.lab.chaos.report import ChaosReport
from k8slab.lab.sweep import MAX_RUNS, run_on_fork
from k8slab.widgets.progress import Progress

Listener = Callable[[int, int, str], object]


def run_chaos(
    lab: Any,
    options: Options,
    fixes: bool,
    progress: Listener | None,
    on_failure: Callable[[Any], object] | None = None,
) -> ChaosReport:
    """Run the experiments. With ``on_failure``, stop at the first run that does not pass, and hand over its fork."""
    with lab.lock:
        app = Application(lab, options)
        if app.obstacle:
            if on_failure:
                on_failure(app.original)
            return ChaosReport(app, {}, {}, None if on_failure else _diagnosis(app, fixes))
        _check_objectives(app)
        suite = _Suite(lab, app, fixes and lab._help.advice(True, False), on_failure)
        with Progress(0, suite.total, describe=lambda done, total: f"{done / total:.0%} {suite.step}") as bar:
            return suite.run(progress or (lambda done, _total, _step: bar.look(done)))


def _diagnosis(app: Application, verify: bool) -> Any:
    policy = app.original._help
    found = policy.advice(True, False) and policy.diagnose(app.original, None, app.options.namespace, verify)
    return found if found and (found.findings or found.notes) else None


def _check_objectives(app: Application) -> None:
    known = {ALL, DATABASES, *(name for key in app.table.workloads for name in names_of(key))}
    for _experiment, name in app.options.objectives:
        if name not in known:
            names = ", ".join(map(app.name, app.pods))
            raise CommandError(f"an objective names {name}, which does not exist: the workloads are {names}")


class _Suite:
    """The runs of one report."""

    def __init__(self, lab: Any, app: Application, fixes: bool, on_failure: Callable[[Any], object] | None) -> None:
        self._lab, self._app, self._fixes, self._on_failure = lab, app, fixes, on_failure
        names = app.options.experiments or [one for one in EXPERIMENTS if one != ZONE_FAILURE or len(zones(app)) > 1]
        self._runs = [run for name in names for run in disruptions(app, name)]
        if len(self._runs) > MAX_RUNS:
            raise CommandError(f"this needs more than {MAX_RUNS:,} runs: choose a target, a namespace or experiments")
        # The search for a fix counts as many steps as its experiment has runs.
        self.total, self.step = len(self._runs) * (1 + fixes), ""

    def run(self, progress: Listener) -> ChaosReport:
        """Do the runs, and then look for a fix for each failed experiment."""
        outcomes: dict[str, list[Outcome]] = {}
        for done, run in enumerate(self._runs):
            self.step = f"{run.experiment} {run.target}"
            progress(done, self.total, self.step)
            outcomes.setdefault(run.experiment, []).append(outcome := self._execute(self._app, run))
            if self._on_failure and not outcome.passed:
                break
        fixes, done = {}, len(self._runs)
        for name, each in outcomes.items():
            if self._fixes and any(one.failures for one in each):
                fixes[name] = suggest(self._app, each, partial(self._repeat, progress, done))
            done += len(each)
        return ChaosReport(self._app, outcomes, fixes)

    def _repeat(self, progress: Listener, done: int, app: Application, run: Disruption) -> Outcome:
        self.step = _("Trying a fix for {experiment}").format(experiment=f"{run.experiment} {run.target}")
        progress(done, self.total, self.step)
        return self._execute(app, run)

    def _execute(self, app: Application, run: Disruption) -> Outcome:
        def experiment(fork: Any) -> Outcome:
            found = Outcome(run, run.obstacle) if run.obstacle else measure(fork, app, run)
            if self._on_failure and not found.passed:
                self._on_failure(fork)
            return found

        done, _output, journal = run_on_fork(self._lab, app.lab, experiment, {})
        text = _("The experiment could not be completed: {error}")
        outcome: Outcome = done.results.get("result") or Outcome(
            run, text.format(error=translate_engine(done.error or ""))
        )
        outcome.journal = journal
        return outcome
