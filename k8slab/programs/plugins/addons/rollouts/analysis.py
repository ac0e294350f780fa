"""Analysis for Argo Rollouts: Jobs that test a new version, so that a bad one is rolled back.

This follows `argo-rollouts/analysis/analysis.go` and `metricproviders/job`. Other metric providers are not simulated:
their metrics are inconclusive, so a person decides whether the update continues.
"""

from __future__ import annotations

import json
import math
import re
from typing import Any, NamedTuple

from k8slab.base.sim.duration import parse_duration
from k8slab.base.sim.timestamps import parse_rfc3339
from k8slab.kube.api.ownership import is_controlled_by
from k8slab.programs.plugins.addons.operator_base import Operator
from k8slab.programs.plugins.addons.rollouts.replicasets import HASH, Data

RUNS, JOBS = "analysisruns.argoproj.io", "jobs.batch"
RUNNING, SUCCESSFUL, INCONCLUSIVE, FAILED, ERROR = "Running", "Successful", "Inconclusive", "Failed", "Error"
ARGUMENT = re.compile(r"\{\{\s*args\.([\w.-]+)\s*\}\}")
UNMEASURED = 'Metric "{}" is inconclusive, because k8slab simulates only the provider job'
PROMOTED = "k8slab.io/promoted"
"""The annotation of an inconclusive AnalysisRun after which a person has continued the update."""


class Verdict(NamedTuple):
    """The phase and message of an analysis."""

    phase: str
    message: str = ""

    @property
    def is_bad(self) -> bool:
        """True if the analysis failed, so the version must be rolled back."""
        return self.phase in (FAILED, ERROR)


class Analysis:
    """One analysis of a Rollout.

    Args:
        operator: the controller.
        rollout: the Rollout under analysis.
        name: the name of its AnalysisRun.
        wanted: its `analysis`, with `templates` and `args`.
        hashes: the Pod template hashes that arguments can refer to as `Stable` and `Latest`.
    """

    def __init__(self, operator: Operator, rollout: Any, name: str, wanted: Data, hashes: dict[str, str]) -> None:
        self._operator, self._rollout, self._wanted, self._hashes = operator, rollout, wanted, hashes
        self._namespace, self._name = rollout.metadata.namespace, name

    def judge(self) -> Verdict:
        """Advance the AnalysisRun, creating it if needed, and return its verdict."""
        if not self._wanted.get("templates"):
            return Verdict(SUCCESSFUL)
        try:
            metrics = self._metrics()
        except LookupError as error:
            return Verdict(ERROR, error.args[0])
        run = self._run() or self._begin(metrics)
        if (run.status or {}).get("phase", RUNNING) != RUNNING:
            return Verdict(run.status["phase"], run.status.get("message", ""))
        results = [self._measure(run, metric) for metric in run.spec["metrics"]]
        phases = [result["phase"] for result in results]
        phase = next(each for each in (FAILED, RUNNING, INCONCLUSIVE, SUCCESSFUL) if each in phases)
        message = results[phases.index(phase)].get("message", "")
        status = {"phase": phase, "metricResults": results} | ({"message": message} if message else {})
        if run.status != status:
            self._operator.client.update(run.with_fields(status=status))
        return Verdict(phase, message)

    def undecided(self) -> str:
        """Return why a person has to decide, or "" if every metric is a Job or a person has already continued."""
        run = self._run()
        if run is not None and PROMOTED in (run.metadata.annotations or {}):
            return ""
        try:
            metrics = self._metrics() if run is None else run.spec["metrics"]
        except LookupError:
            return ""  # `judge` reports the error.
        return next((UNMEASURED.format(each["name"]) for each in metrics if "job" not in each["provider"]), "")

    def accept(self) -> None:
        """Record that a person has continued the update, so that this analysis does not pause it again."""
        run = self._run() or self._begin(self._metrics())
        annotations = {**(run.metadata.annotations or {}), PROMOTED: "true"}
        self._operator.client.update(run.replace(metadata=run.metadata.replace(annotations=annotations)))

    def _run(self) -> Any:
        return self._operator.find(RUNS, self._namespace, self._name)

    def _metrics(self) -> list[Data]:
        """Return the metrics of all templates, with the arguments filled in. Raises LookupError."""
        templates = self._templates()
        given = [each for holder in (*templates, self._wanted) for each in holder.get("args") or ()]
        values = {each["name"]: value for each in given if (value := self._value(each)) is not None}

        def filled(found: re.Match[str]) -> str:
            if found[1] not in values:
                raise LookupError(f"args.{found[1]} was not resolved")
            return json.dumps(str(values[found[1]]))[1:-1]

        metrics = [metric for template in templates for metric in template.get("metrics") or ()]
        if not metrics:
            raise LookupError("no metrics specified")
        known = [each if "job" in each["provider"] else {"name": each["name"], "provider": {}} for each in metrics]
        return list(json.loads(ARGUMENT.sub(filled, json.dumps(known))))

    def _templates(self) -> list[Data]:
        """Return the analysis's templates, and those that they include, each once."""
        found: list[Data] = []
        references = list(self._wanted.get("templates") or ())
        while references:
            template = self._template(references.pop(0))
            if template not in found:
                found.append(template)
                references += template.get("templates") or ()
        return found

    def _template(self, reference: Data) -> Data:
        kind = "ClusterAnalysisTemplate" if reference.get("clusterScope") else "AnalysisTemplate"
        place = None if reference.get("clusterScope") else self._namespace
        found = self._operator.find(f"{kind.lower()}s.argoproj.io", place, reference["templateName"])
        if found is None:
            raise LookupError(f"{kind} '{reference['templateName']}' not found")
        return dict(found.spec or {})

    def _value(self, argument: Data) -> Any:
        version = (argument.get("valueFrom") or {}).get("podTemplateHashValue")
        return self._hashes.get(version) if version else argument.get("value")

    def _begin(self, metrics: list[Data]) -> Any:
        metadata = {"name": self._name, "namespace": self._namespace, "labels": {HASH: self._hashes["Latest"]}}
        run = {"apiVersion": self._rollout.apiVersion, "kind": "AnalysisRun", "metadata": metadata}
        return self._operator.keep(RUNS, run | {"spec": {"metrics": metrics}}, self._rollout)

    def _measure(self, run: Any, metric: Data) -> Data:
        """Return a metric's result from its Jobs, and create the next Job when it is due."""
        if "job" not in metric["provider"]:
            return {"name": metric["name"], "phase": INCONCLUSIVE, "message": UNMEASURED.format(metric["name"])}
        prefix = f"{run.metadata.uid}.{metric['name']}."
        jobs = self._operator.client.list(JOBS, self._namespace).items
        ends = [_end(job) for job in jobs if is_controlled_by(job, run) and job.metadata.name.startswith(prefix)]
        done = [end for end in ends if end is not None]
        failed, limit = sum(end.type == "Failed" for end in done), int(metric.get("failureLimit") or 0)
        result = {"name": metric["name"], "count": len(done), "successful": len(done) - failed, "failed": failed}
        if failed > limit:
            why = f'Metric "{metric["name"]}" assessed Failed due to failed ({failed}) > failureLimit ({limit})'
            return result | {"phase": FAILED, "message": why}
        if len(done) >= (int(metric.get("count") or 0) or (math.inf if metric.get("interval") else 1)):
            return result | {"phase": SUCCESSFUL}
        since = max((end.lastTransitionTime for end in done), default=run.metadata.creationTimestamp)
        due = parse_rfc3339(since) + parse_duration(metric.get("interval" if done else "initialDelay") or 0)
        if len(done) == len(ends) and due <= self._operator.clock.unix_us:
            metadata = {"name": f"{prefix}{len(done) + 1}", "namespace": self._namespace}
            job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata}
            self._operator.keep(JOBS, job | {"spec": metric["provider"]["job"]["spec"]}, run)
        return result | {"phase": RUNNING}


def _end(job: Any) -> Any:
    """Return a Job's Complete or Failed condition, or None while it is running."""
    conditions = (job.status.conditions if job.status is not None else None) or ()
    return next((each for each in conditions if each.type in ("Complete", "Failed") and each.status == "True"), None)
