"""The runs of `lab.stress`: one without a disturbance, then one on a new fork for each disturbance."""

# i18n: engine-errors

from __future__ import annotations

import io
from collections.abc import Callable, Sequence
from contextlib import redirect_stdout, suppress
from typing import Any

from k8slab.base.i18n import _, translate_engine
from k8slab.base.sim.clock import MINUTE, SECOND
from k8slab.base.sim.deep_copy import Mould, OwnWayError
from k8slab.engine.cluster.extensions.disturbances import LAG, MAX_WRITES, MISSED, REPEAT, Disturbance, Interceptor
from k8slab.engine.cluster.readiness import Stillness
from k8slab.errors import CommandError, K8sLabError
from k8slab.kube.client.calls import learner_frames, place_of, summary_of
from k8slab.kube.client.shared_state import SharedState
from k8slab.notebook.lab.stress import plan
from k8slab.notebook.lab.stress.comparison import Outcome
from k8slab.notebook.lab.stress.report import UNDISTURBED, Failure, Row, StressReport
from k8slab.notebook.lab.stress.wording import action, sentence
from k8slab.widgets.progress import Progress

#: A run ends when nothing has changed for `SHORT`. If its result is wrong, it is repeated with `LONG`, which outlasts
#: the five-minute timeouts of Kubernetes' controllers.
SHORT, LONG = 15 * SECOND, 6 * MINUTE
#: The longest wait for rest, as a multiple of the quiet time.
PATIENCE = 5


class Run:
    """One run of the scenario.

    Attributes:
        problem: What went wrong, as the end of a sentence, or "".
        is_final: Whether waiting longer cannot change the problem.
        is_skipped: Whether the scenario could not finish while the disturbance kept the component behind.
    """

    def __init__(self, lab: Any, components: Sequence[str], disturbance: Disturbance | None) -> None:
        self.lab, self.disturbance = lab, disturbance
        self.start, self.revision = lab.cluster.clock.now, lab.cluster.store.revision
        self.interceptors = lab.cluster.extensions.start_stress_test(components, disturbance).interceptors
        self._first_entry = len(lab.cluster.journal)
        self.steps: list[int] = []
        self.problem = self.traceback = ""
        self.is_final = self.is_skipped = self.is_endless = False
        self.outcome: Outcome | None = None

    def play(self, scenario: Callable[[Any], object], quiet: int) -> None:
        """Run the scenario, wait until the cluster is at rest, and look for problems of the components."""
        cluster, chosen = self.lab.cluster, self.disturbance
        try:
            scenario(self.lab)
        except Exception as error:
            self.is_final = True
            self.problem = self._bug() or self._failing_request()
            if not self.problem:
                self.is_skipped = chosen is not None and chosen.kind in (LAG, MISSED)
                self.problem = _("the scenario stops with {error}").format(error=_described(error))
            return
        inputs = cluster.journal.entries[self._first_entry :]
        self.steps = sorted({one.time for one in inputs if one.kind != "advance" and one.time > self.start})
        if chosen is not None and chosen.at + chosen.duration > cluster.clock.now:
            cluster.gate.advance(chosen.at + chosen.duration)
        cluster.run_until(Stillness(cluster, quiet).reached, PATIENCE * quiet)
        self.problem = self._bug() or self._restlessness(quiet) or self._failing_request()

    def _bug(self) -> str:
        for seen in self.interceptors.values():
            monitor = seen.component.monitor
            if monitor.bug:
                self.is_final, self.is_endless, self.traceback = True, bool(monitor.endless), monitor.traceback
                text = translate_engine(monitor.bug)
                return text if monitor.endless else _("there is an error in {error}").format(error=text)
        return ""

    def _restlessness(self, quiet: int) -> str:
        for seen in self.interceptors.values():
            # A run does not wait for Leases to come to rest, so their writes count only towards `MAX_WRITES`.
            last = next((write for write in reversed(seen.writes) if write.changed and write.kind != "Lease"), None)
            is_paused = seen.counted_writes >= MAX_WRITES
            if is_paused or (last is not None and last.time > self.lab.cluster.clock.now - quiet):
                self.is_final = is_paused
                text = _("{name} never comes to rest: after {n} writes it is still {write}")
                write = action(seen.writes[-1] if is_paused else last)
                return text.format(name=seen.component.name, n=len(seen.writes), write=write)
        return ""

    def _failing_request(self) -> str:
        for seen in self.interceptors.values():
            loop = seen.component.loop
            for failure in reversed(loop.errors):
                # A retry or two can still be the effect of the disturbance.
                if loop.queue.failures(failure.key) > 5:
                    text = _("{name} never comes to rest: {request} keeps failing with {error}")
                    error = failure.message.removeprefix(f'controller "{seen.component.name}": ')
                    return text.format(name=seen.component.name, request=failure.key, error=error)
        return ""

    def check(self, check: Callable[[Any], object]) -> None:
        """Call the user's check, and record its complaint."""
        try:
            answer = check(self.lab)
        except (AssertionError, K8sLabError) as error:
            self.problem = str(error) or _("the check fails with {error}").format(error=_described(error))
        except Exception as error:
            self.problem = _("the check fails with {error}").format(error=_described(error))
        else:
            if isinstance(answer, str) and answer:
                self.problem = answer
            elif answer is not None and not answer:
                self.problem = _("the check returns {answer}").format(answer=repr(answer))

    def record_outcome(self) -> None:
        """Record the cluster's objects for a comparison."""
        writes = [write for seen in self.interceptors.values() for write in seen.writes]
        self.outcome = Outcome(self.lab.cluster, self.revision, writes)

    def close(self) -> None:
        """Reset the variables that the components share with the notebook, and let the components print again."""
        for seen in reversed(self.interceptors.values()):
            seen.shared.restore()
            seen.component.monitor.quiet = False


class Stress:
    """One call of `Lab.stress`, whose arguments it takes."""

    def __init__(
        self,
        lab: Any,
        scenario: Callable[[Any], object],
        check: Callable[[Any], object] | None,
        components: Sequence[str],
    ) -> None:
        self._lab, self._scenario, self._check = lab, scenario, check
        self._components = [lab.cluster.extensions.component_name(name) for name in components]
        self._fork: Callable[[], Any] = lab.fork().fork
        # A learner's object may have its own __deepcopy__, which only the slower `fork` honors.
        with suppress(OwnWayError):
            self._fork = Mould(lab).cast
        self._undisturbed: dict[int, Run] = {}
        self._waits: tuple[int, ...] = (SHORT, LONG)

    def report(self, max_runs: int) -> StressReport:
        """Run the test. Each kind of disturbance stops at its first failure."""
        first = self._run_undisturbed()
        if first.problem:
            return StressReport(first.lab, first.interceptors, [Row(UNDISTURBED, 1, 1, 0, self._failure(first))])
        planned = plan.plan(first.interceptors, first.steps)
        chosen = plan.limited(planned, max_runs)
        rows: list[Row] = []
        done, is_endless = 0, False
        with Progress(0, sum(map(len, chosen.values())), describe=_progress) as progress:
            for kind, disturbances in chosen.items():
                runs = skipped = 0
                failure = None
                # An endless loop takes a second of real time in every run.
                for disturbance in () if is_endless else disturbances:
                    run, runs = self._judge(disturbance), runs + 1
                    progress.look(done + runs)
                    skipped += run.is_skipped
                    if run.problem and not run.is_skipped:
                        failure, is_endless = self._failure(self._smallest(run)), run.is_endless
                        break
                done += len(disturbances)
                rows.append(Row(kind, len(planned[kind]), runs, skipped, failure))
        return StressReport(self._undisturbed[self._waits[0]].lab, first.interceptors, rows)

    def _run_undisturbed(self) -> Run:
        """Run the scenario without a disturbance, and decide whether the short wait is long enough for it."""
        before = len(self._lab.cluster.journal), self._lab.cluster.clock.now
        first = self._undisturbed[LONG] = self._run(None, LONG)
        if before != (len(self._lab.cluster.journal), self._lab.cluster.clock.now):
            raise CommandError("the scenario changed the original lab: it must use only the lab that it is given")
        if not first.interceptors and not first.problem:
            raise CommandError(
                "this lab runs no controller or scheduler of yours: add one with @lab.controller(...), "
                'or name a built-in controller as in components=["replicaset"]'
            )
        if first.problem:
            # The same problem without the long wait gives a lab that is easier to step through.
            short = None if first.is_final else self._run(None, SHORT)
            return short if short is not None and short.problem == first.problem else first
        short = self._undisturbed[SHORT] = self._run(None, SHORT)
        if short.problem or _write_counts(short) != _write_counts(first):
            self._waits = (LONG,)
        if self._check is None and (problem := self._run(None, self._waits[0]).problem):
            text = _("a second run has another result, so the code depends on chance or on the real time: {problem}")
            first.problem = text.format(problem=problem)
        return first

    def _judge(self, disturbance: Disturbance) -> Run:
        """Run a disturbance, and confirm a problem with the long wait."""
        run = self._run(disturbance, self._waits[0])
        if not run.problem or run.is_final or len(self._waits) == 1:
            return run
        longer = self._run(disturbance, LONG)
        return run if longer.problem == run.problem else longer

    def _smallest(self, run: Run) -> Run:
        """Return a failing run in which only one event is repeated, if there is one, or else the given run."""
        if run.disturbance.kind != REPEAT:
            return run
        events = self._recorded(run.disturbance).events
        runs = map(self._judge, list(plan.single_events(run.disturbance, events))[:20])
        return next((one for one in runs if one.problem), run)

    def _run(self, disturbance: Disturbance | None, quiet: int) -> Run:
        lab = self._fork()
        with lab.lock, redirect_stdout(io.StringIO()):
            # Starting an instance can already change global variables.
            shared = [SharedState(one.target) for one in lab.cluster.extensions.brought]
            run = Run(lab, self._components, disturbance)
            try:
                run.play(self._scenario, quiet)
                if not run.problem and self._check is not None:
                    run.check(self._check)
                elif not run.problem:
                    run.record_outcome()
                    expected = self._undisturbed.get(quiet)
                    run.problem = run.outcome.difference(expected.outcome) if expected else ""
            finally:
                run.close()
                for one in shared:
                    one.restore()
        return run

    def _recorded(self, disturbance: Disturbance) -> Interceptor:
        seen: Interceptor = self._undisturbed[LONG].interceptors[disturbance.component]
        return seen

    def _failure(self, run: Run) -> Failure:
        chosen = run.disturbance
        text = sentence(run.problem, chosen, self._recorded(chosen) if chosen else None)
        return Failure(text, run.lab, chosen, run.interceptors, run.traceback)


def _write_counts(run: Run) -> list[int]:
    return [sum(write.changed and not write.is_renewal for write in seen.writes) for seen in run.interceptors.values()]


def _described(error: Exception) -> str:
    return summary_of(error) + place_of(learner_frames(error))


def _progress(done: int, total: int) -> str:
    return _("{done} of {total} disturbed runs").format(done=done, total=total)
