"""The Argo Rollouts controller, which runs a Rollout's Pods and performs canary and blue-green updates.

It follows `argo-rollouts/rollout/canary.go`, `bluegreen.go` and `pause.go`.
If the lab cannot evaluate a metric or an experiment, the update pauses as it does for an inconclusive result.
"""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import parse_duration
from k8slab.base.sim.not_simulated import EVENT_REASON
from k8slab.base.sim.timestamps import parse_rfc3339, rfc3339
from k8slab.kube.client import Result
from k8slab.programs.plugins.addons.operator_base import Operator
from k8slab.programs.plugins.addons.rollouts.analysis import RUNNING, Analysis
from k8slab.programs.plugins.addons.rollouts.replicasets import HASH, SETS, Data, Versions
from k8slab.programs.plugins.addons.settings import ARGO
from k8slab.programs.runtime.api_client import ClientInput, Work

RESOURCE = "rollouts.argoproj.io"
KEPT = ("stableRS", "conditions", "blueGreen")
"""The status fields that are kept when the version changes."""
PAUSE = ("controllerPause", "pauseConditions")
RETIREMENT = 30
"""Seconds for which the old Pods keep running after the Service has switched away from them."""
MEASURING = Result(requeue_after=2 * SECOND)
"""The requeue interval while an analysis is running."""
DECIDE = (
    "{why}. The update is paused. To continue it, run: kubectl patch rollout {name} -n {namespace} "
    """--subresource=status --type=merge -p '{{"status":{{"pauseConditions":null}}}}'. """
    """To abort it, use the patch '{{"status":{{"abort":true}}}}' instead."""
)


def argorollouts(task: ClientInput) -> Work:
    """Return the Rollouts controller's work, which runs for as long as its container does."""
    return Work(stays=Rollouts(task), reads=(ARGO,))


class Rollouts(Operator):
    """The operator that maintains a ReplicaSet for each version of a Rollout.

    Args:
        task: the controller's task.
    """

    def __init__(self, task: ClientInput) -> None:
        super().__init__(task, "rollouts-controller", {RESOURCE: self._rollout}, owned=(SETS,))

    def _rollout(self, obj: Any) -> Result | None:
        run = Run(self, obj)
        strategy = obj.spec.get("strategy") or {}
        result = (
            run.exchange(strategy["blueGreen"] or {})
            if "blueGreen" in strategy
            else run.step(strategy.get("canary") or {})
        )
        self.report(obj, run.told())
        return result


class Run:
    """One reconcile pass over a Rollout.

    Args:
        operator: the controller.
        obj: the Rollout.
    """

    def __init__(self, operator: Operator, obj: Any) -> None:
        self.operator, self.obj, self.versions = operator, obj, Versions(operator, obj)
        self.status: Data = dict(obj.status or {})
        if self.status.get("currentPodHash") != self.versions.current:
            self.status = {key: self.status[key] for key in KEPT if key in self.status}
            self.status |= {"currentPodHash": self.versions.current, "currentStepIndex": 0}

    @property
    def stable(self) -> str:
        """The last fully rolled out version, or "" before the first."""
        return str(self.status.get("stableRS") or "")

    def step(self, canary: Data) -> Result | None:
        """Advance a canary update through as many steps as are possible now."""
        versions, steps, routed = self.versions, canary.get("steps") or [], bool(canary.get("trafficRouting"))
        if self.status.get("abort") and self.stable != versions.current:
            versions.scale(self.stable, versions.wanted)
            versions.scale(versions.current, 0)
            self._point_service_at(canary.get("canaryService"), self.stable)
            return None
        skips = not self.stable or self.stable == versions.current or self.status.get("promoteFull")
        index, waits, there = len(steps) if skips else int(self.status.get("currentStepIndex") or 0), None, True
        background = None if skips or not canary.get("analysis") else self._analysis(canary["analysis"], "")
        start = int((canary.get("analysis") or {}).get("startingStep") or 0)
        while there and waits is None and index < len(steps):
            weights = [each["setWeight"] for each in steps[: index + 1] if "setWeight" in each]
            there = versions.share(int(weights[-1]) if weights else 0, self.stable, routed)
            if there and background is not None and start <= index:
                waits = self._await_decision(background)
            if there and waits is None:
                waits = self._perform(steps[index], index)
            index += there and waits is None
        self.status["currentStepIndex"] = index
        if background is not None and not steps:
            waits = self._await_decision(background)
        if background is not None and (start <= index < len(steps) or not steps):
            measuring = self._judge(background)
            # An update without steps does not wait for a running analysis, because that may never finish.
            if steps or waits or self.status.get("abort"):
                waits = measuring or waits
        if there and waits is None and versions.share(100, self.stable, routed):
            self._complete()
        self._point_service_at(canary.get("stableService"), self.stable or versions.current)
        self._point_service_at(canary.get("canaryService"), versions.current)
        return waits

    def _perform(self, step: Data, index: int) -> Result | None:
        """Perform a canary step whose Pods are ready. Return None once it is complete."""
        if "pause" in step:
            return self._pause("CanaryPauseStep", (step["pause"] or {}).get("duration"))
        if "analysis" in step:
            return self._analyse(step["analysis"], f"-{index}")
        if "experiment" in step:
            why = f"The experiment of step {index} is inconclusive, because k8slab does not run experiments"
            return self._pause("InconclusiveExperiment", None, why)
        if "plugin" in step:
            return self._pause("CanaryPauseStep", None, f"k8slab does not run the plugin of step {index}")
        return None

    def exchange(self, strategy: Data) -> Result | None:
        """Advance a blue-green update. The Service switches to the new version when all its Pods are ready."""
        versions, waits = self.versions, None
        if self.status.get("abort") and self.stable != versions.current:
            self._activate(strategy, self.stable)
            return None
        versions.scale(versions.current, versions.wanted)
        self._point_service_at(strategy.get("previewService"), versions.current)
        is_active = (self.status.get("blueGreen") or {}).get("activeSelector") == versions.current
        if self.stable != versions.current and (is_active or versions.is_ready(versions.current, versions.wanted)):
            asks = self.stable and not self.status.get("promoteFull")
            if asks and not is_active:
                waits = self._before_promotion(strategy)
            is_active = waits is None
            if asks and is_active and strategy.get("postPromotionAnalysis"):
                self._activate(strategy, versions.current)
                waits = self._analyse(strategy["postPromotionAnalysis"], "-post")
            if waits is None:
                self._complete()
                self.status["blueGreen"] = {"activeSelector": versions.current, "scaleDownDelayStartTime": self._now()}
        self._activate(strategy, versions.current if is_active else self.stable)
        return waits or self._retire(strategy.get("scaleDownDelaySeconds"))

    def _before_promotion(self, strategy: Data) -> Result | None:
        """Wait for the analysis and the pause that precede the switch. Return None once both are over."""
        seconds, waits = strategy.get("autoPromotionSeconds"), None
        if strategy.get("prePromotionAnalysis"):
            waits = self._analyse(strategy["prePromotionAnalysis"], "-pre")
        if waits is None and (seconds or strategy.get("autoPromotionEnabled") is False):
            waits = self._pause("BlueGreenPause", seconds)
        return waits

    def _activate(self, strategy: Data, version: str) -> None:
        """Point the active Service at a version. `version` is "" until the first version is ready."""
        self._point_service_at(strategy.get("activeService"), version or self.versions.current)
        if version:
            self.status["blueGreen"] = {**(self.status.get("blueGreen") or {}), "activeSelector": version}

    def told(self) -> Data:
        """Return the status that `kubectl get rollout` shows."""
        versions, counted = self.versions, self.versions.counted()
        new = versions.sets[versions.current]
        reached = self.stable == versions.current and counted["availableReplicas"] >= versions.wanted
        aborted, causes = bool(self.status.get("abort")) and not reached, self.status.get("pauseConditions") or ()
        phase = "Degraded" if aborted else "Paused" if causes else "Healthy" if reached else "Progressing"
        said = str(self.status.get("message"))
        stopped = said if said.startswith(self._aborted()) else self._aborted()
        messages = {"Degraded": stopped, "Progressing": "more replicas need to be updated"}
        message = causes[0]["reason"] if causes and phase == "Paused" else messages.get(phase, "")
        enough = counted["availableReplicas"] >= versions.wanted
        why = "NewReplicaSetAvailable" if reached else "ReplicaSetUpdated"
        conditions = [
            self.operator.condition(
                self.obj, "Available", enough, "AvailableReason", "Rollout has minimum availability"
            ),
            self.operator.condition(self.obj, "Completed", reached, "RolloutCompleted", "RolloutCompleted"),
            self.operator.condition(self.obj, "Healthy", reached, "RolloutHealthy", "Rollout is healthy"),
            self.operator.condition(self.obj, "Progressing", not aborted, why, f'ReplicaSet "{new.metadata.name}"'),
        ]
        labels = (self.obj.spec.get("selector") or {}).get("matchLabels") or {}
        return (
            self.status
            | counted
            | {
                "HPAReplicas": counted["replicas"],
                "updatedReplicas": (new.status.replicas or 0) if new.status is not None else 0,
                "conditions": conditions,
                "phase": phase,
                "message": message,
                "observedGeneration": str(self.obj.metadata.generation),
                "selector": ",".join(f"{name}={labels[name]}" for name in sorted(labels)),
            }
        )

    def _aborted(self) -> str:
        return f"RolloutAborted: Rollout aborted update to revision {self.versions.revision(self.versions.current)}"

    def _now(self) -> str:
        return f"{rfc3339(self.operator.clock.unix_us)[:19]}Z"

    def _left(self, since: str, seconds: int) -> int:
        """Return the microseconds left until a delay after the time `since` has passed."""
        return parse_rfc3339(since) + seconds - self.operator.clock.unix_us

    def _pause(self, reason: str, duration: Any, not_simulated: str = "") -> Result | None:
        """Pause the update. Return None once the duration has passed or the pause was removed from the status.

        `not_simulated` says what the lab cannot evaluate, if that is the cause of the pause.
        """
        causes = self.status.get("pauseConditions") or ()
        if self.status.get("controllerPause") and not causes:
            self.status.pop("controllerPause")
            return None
        if not causes:
            causes = [{"reason": reason, "startTime": self._now()}]
            self.status |= {"controllerPause": True, "pauseConditions": causes}
            self.operator.recorder.event(self.obj, "Normal", "RolloutPaused", f"Rollout is paused ({reason})")
            if not_simulated:
                metadata = self.obj.metadata
                text = DECIDE.format(why=not_simulated, name=metadata.name, namespace=metadata.namespace)
                self.operator.recorder.event(self.obj, "Warning", EVENT_REASON, text)
        if not duration:
            return Result()
        left = self._left(causes[0]["startTime"], parse_duration(duration))
        if left > 0:
            return Result(requeue_after=left)
        del self.status["controllerPause"], self.status["pauseConditions"]
        return None

    def _analysis(self, wanted: Data, suffix: str) -> Analysis:
        current = self.versions.current
        name = f"{self.obj.metadata.name}-{current}-{self.versions.revision(current)}{suffix}"
        return Analysis(self.operator, self.obj, name, wanted, {"Stable": self.stable, "Latest": current})

    def _analyse(self, wanted: Data, suffix: str) -> Result | None:
        """Wait for an analysis. Return None once it has passed, or a person has continued the update."""
        analysis = self._analysis(wanted, suffix)
        return self._judge(analysis) or self._await_decision(analysis)

    def _await_decision(self, analysis: Analysis) -> Result | None:
        """Pause the update if an analysis has a metric that the lab cannot measure, until a person continues it."""
        why = analysis.undecided()
        if not why:
            return None
        waits = self._pause("InconclusiveAnalysisRun", None, why)
        if waits is None:
            analysis.accept()
        return waits

    def _judge(self, analysis: Analysis) -> Result | None:
        """Wait for the Jobs of an analysis, which may abort the update. Return None once they have passed."""
        verdict = analysis.judge()
        if verdict.is_bad:
            self.status |= {"abort": True, "abortedAt": self._now(), "message": f"{self._aborted()}: {verdict.message}"}
            self.status = {key: value for key, value in self.status.items() if key not in PAUSE}
            self.operator.recorder.event(self.obj, "Warning", f"AnalysisRun{verdict.phase}", verdict.message)
        return MEASURING if verdict.is_bad or verdict.phase == RUNNING else None

    def _complete(self) -> None:
        """Mark the current version as stable."""
        versions = self.versions
        for name in ("promoteFull", *PAUSE, "abort", "abortedAt"):
            self.status.pop(name, None)
        if self.stable != versions.current:
            why = "Completed all steps" if self.stable else "Initial deploy"
            new = f"revision {versions.revision(versions.current)} ({versions.current})"
            text = f"Rollout completed update to {new}: {why}"
            self.operator.recorder.event(self.obj, "Normal", "RolloutCompleted", text)
            self.status["stableRS"] = versions.current

    def _point_service_at(self, service: str | None, version: str) -> None:
        """Point a Service's selector at the Pods of one version."""
        space = self.obj.metadata.namespace
        found = self.operator.find("services", space, service) if service else None
        if found is not None and (found.spec.selector or {}).get(HASH) != version:
            self.operator.client.patch("services", found.metadata.name, {"spec": {"selector": {HASH: version}}}, space)

    def _retire(self, delay: int | None) -> Result | None:
        """Scale down the old versions after the scale-down delay."""
        since = (self.status.get("blueGreen") or {}).get("scaleDownDelayStartTime")
        left = self._left(since, (RETIREMENT if delay is None else int(delay)) * SECOND) if since else 0
        if left > 0:
            return Result(requeue_after=left)
        for version in self.versions.sets:
            if version not in (self.stable, self.versions.current):
                self.versions.scale(version, 0)
        return None
