"""Startup, readiness and liveness probes (pkg/kubelet/prober).

A probe runs at the same times as in the kubelet's prober. Programs are deterministic, so a run that cannot have a
different result or any side effect is skipped. The next simulated run is when the program's responses change, or when a
threshold is reached. Failing probes always run, because each failure is an event.
"""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.waits import Wait
from k8slab.engine.kubelet.pod.container import RUNNING, Container
from k8slab.engine.kubelet.prober.run import Outcome, asked, failed, probe
from k8slab.engine.kubelet.processes.standin import imported
from k8slab.kube.api import core_v1 as core

STARTUP, READINESS, LIVENESS = "Startup", "Readiness", "Liveness"
_FAILING = {STARTUP: Wait.STARTUP_FAILING, READINESS: Wait.READINESS_FAILING, LIVENESS: Wait.LIVENESS_FAILING}
#: The waits that a container's probes record.
PROBE_WAITS = (Wait.PROBE_DELAY, *_FAILING.values())


class Probe:
    """One probe of one container. It lives as long as the Pod and is reset for each run of the container.

    Args:
        worker: the Pod's worker; `worker.probe_changed(container, kind, success)` is told of new results.
        container: the container to probe.
        kind: STARTUP, READINESS or LIVENESS.
        spec: the probe.
        base: lab time from which the periods are counted.
    """

    __slots__ = (
        "base",
        "broken",
        "container",
        "held",
        "kind",
        "last",
        "period",
        "result",
        "runs",
        "spec",
        "timer",
        "worker",
    )

    def __init__(self, worker: Any, container: Container, kind: str, spec: core.Probe, base: int) -> None:
        self.worker = worker
        self.container = container
        self.kind = kind
        self.spec = spec
        self.base = base
        self.period = (spec.periodSeconds or 10) * SECOND
        self.timer: Any = None
        self.reset()

    def reset(self) -> None:
        """Reset for a new run of the container. Readiness starts as failed, and liveness as successful."""
        self.stop()
        self.result: bool | None = {STARTUP: None, READINESS: False, LIVENESS: True}[self.kind]
        self.last: bool | None = None
        self.runs = 0
        self.held = False
        #: Whether an injected fault fails this probe until the container restarts.
        self.broken = False

    def stop(self) -> None:
        """Stop probing until `reset` and `begin`."""
        self.worker.clock.cancel(self.timer)
        self.timer = None

    def begin(self) -> None:
        """Start probing at the next period. Liveness and readiness probes begin once the container has started."""
        if self.timer is None and not self.held:
            self._next(self.worker.clock.now)
            self._report_delay()

    def _report_delay(self) -> None:
        """Record the wait for the first run of a probe that keeps the container from being ready."""
        delay = self.spec.initialDelaySeconds or 0
        earliest = self.container.started_at + delay * SECOND
        if self.kind != LIVENESS and earliest > self.worker.clock.now:
            self.worker.wait(Wait.PROBE_DELAY, self.container, self._turn(earliest), probe=self.kind, seconds=delay)

    def _report_result(self, outcome: Outcome, now: int) -> None:
        """Record that the probe begins to fail, and until when it may, or that it succeeds again."""
        if outcome.success:
            self.worker.end_waits(self.container, _FAILING[self.kind])
            return
        limit = self.spec.failureThreshold or 3
        details = {"probe": self.kind, "output": outcome.output[:300], "period": self.period // SECOND}
        # A container that is not ready yet is probed for as long as it runs.
        until = None if self.result is False else self._turn(now + 1) + (limit - 2) * self.period
        if until is None or until > now:
            self.worker.wait(_FAILING[self.kind], self.container, until, failures=limit, **details)

    def trigger(self) -> None:
        """Run the probe now, as the kubelet does for an unready container on each Pod sync."""
        now = self.worker.clock.now
        if self._due(now) and now >= self.container.started_at + (self.spec.initialDelaySeconds or 0) * SECOND:
            self._probe(now)

    def _due(self, now: int) -> bool:
        container = self.container
        if container.state != RUNNING or self.held or self.worker.deaf:
            return False
        return self.kind == STARTUP or container.started

    def _next(self, after: int) -> None:
        """Set the timer for the first run after `after`, honouring the initial delay."""
        earliest = self.container.started_at + (self.spec.initialDelaySeconds or 0) * SECOND
        when = self._turn(max(after + 1, earliest))
        self.worker.clock.cancel(self.timer)
        self.timer = self.worker.clock.call_at(when, self._fire)

    def _turn(self, when: int) -> int:
        return self.base + -(-(when - self.base) // self.period) * self.period

    def turns(self, since: int, until: int) -> range:
        """Return the times at which the prober runs this probe in (`since`, `until`], simulated or not."""
        if not self._due(until):
            return range(0)
        earliest = self.container.started_at + (self.spec.initialDelaySeconds or 0) * SECOND
        return range(self._turn(max(since + 1, earliest)), until + 1, self.period)

    def turns_of_run(self, started: int, until: int) -> range:
        """Return the probe times during a run of the container, which may already have ended."""
        return range(self._turn(started + (self.spec.initialDelaySeconds or 0) * SECOND), until + 1, self.period)

    def _fire(self) -> None:
        self.timer = None
        now = self.worker.clock.now
        if self._due(now):
            self._probe(now)

    def _probe(self, now: int) -> None:
        known = self.container.process.inputs()
        asks = self.container
        if self.broken:
            outcome = failed(self.spec)
        elif imported(self.worker.pod, asks.spec, self.worker.kubelet.images.registry):
            # A placeholder cannot answer the real program's probes, so the imported state decides.
            outcome = Outcome(True, "") if self.kind != READINESS or asks.process.ready(now) else failed(self.spec)
        else:
            asks = asked(self.spec, self.container, self.worker, now)
            outcome = probe(self.spec, self.container, self.worker, now, asks)
        if outcome.unknown:
            text = f"{self.kind} probe errored and resulted in unknown state: {outcome.output}"
            self.worker.event("Warning", "Unhealthy", text, self.container)
            self._next(now)
            return
        if outcome.success == self.last:
            self.runs += 1
        else:
            self.last, self.runs = outcome.success, 1
            if self.kind != LIVENESS:
                self.worker.end_waits(self.container, Wait.PROBE_DELAY)
            self._report_result(outcome, now)
        if not outcome.success:
            self.worker.event("Warning", "Unhealthy", f"{self.kind} probe failed: {outcome.output}", self.container)
        wanted = (self.spec.successThreshold or 1) if outcome.success else (self.spec.failureThreshold or 3)
        changed = self.runs >= wanted and self.result != outcome.success
        if changed:
            self.result = outcome.success
            if self.kind == STARTUP or (self.kind == LIVENESS and not outcome.success):
                self.held = True
                self.stop()
        if not self.held:
            # A command that writes files must run every period, and other containers can change unnoticed.
            if asks is not self.container or self.container.process.inputs() != known:
                self._next(now)
            else:
                self._plan(now, outcome.success, wanted)
        if changed:
            self.worker.probe_changed(self.container, self.kind, outcome.success)

    def _plan(self, now: int, success: bool, wanted: int) -> None:
        queue = self.container.queue
        if not success or self.runs < wanted or self.result != success or (queue is not None and queue.is_slow):
            self._next(now)
            return
        change = self.container.process.next_change(now)
        if change is not None:
            self._next(max(now, change - 1))
        else:
            self.stop()

    def poke(self) -> None:
        """Probe again at the next period, because the container's behaviour was changed externally."""
        if self.container.state == RUNNING and not self.held:
            self._next(self.worker.clock.now)


def probes_of(worker: Any, container: Container, base: int) -> tuple[Probe, ...]:
    """Create the probes that a container's spec defines."""
    spec = container.spec
    pairs = ((STARTUP, spec.startupProbe), (READINESS, spec.readinessProbe), (LIVENESS, spec.livenessProbe))
    return tuple(Probe(worker, container, kind, found, base) for kind, found in pairs if found is not None)
