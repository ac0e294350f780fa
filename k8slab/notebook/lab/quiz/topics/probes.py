"""Experiments with probes: how long the kubelet takes to act when one begins to fail."""

# i18n: results

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from random import Random

from k8slab.base.i18n import N_
from k8slab.base.sim.clock import SECOND
from k8slab.explain.analysis.fields import field, matches
from k8slab.explain.analysis.graph import POD_SPECS, Key
from k8slab.explain.analysis.template import is_ready
from k8slab.notebook.lab.quiz.experiment import Cause, Change, Experiment, Result, Unfair, at
from k8slab.notebook.lab.quiz.trial import Trial
from k8slab.notebook.lab.quiz.work import Work

#: The seconds that the kubelet may need to report a result, and the longest wait that is asked about.
_REPORTING, _LONGEST = 2, 900


def of_probes(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Let a readiness probe or a liveness probe fail."""
    for kind in ("readiness", "liveness"):
        found = list(matches(work.pod_spec(key), f"containers[].{kind}Probe", f"{POD_SPECS[key.kind]}."))
        if len(found) != 1:
            continue
        path, probe = found[0]
        period, threshold = at(f"{path}.periodSeconds"), at(f"{path}.failureThreshold")
        changes = [Change(key, period, value) for value in (3, 4, 7, 15, 20, 25)]
        changes += [Change(key, threshold, value) for value in (2, 4, 5, 6, 8)]
        if kind == "readiness":
            failing = "Just after a success, only the readiness probe of one Pod begins to fail, each time immediately."
            question = "After how many seconds is the Pod no longer ready?"
        else:
            failing = "Just after a success, only the liveness probe of one Pod begins to fail, each time immediately."
            question = "After how many seconds does the kubelet begin to stop the container?"
        doubled = Change(key, period, 2 * probe.get("periodSeconds", 10))
        yield Experiment(
            N_("Probes"),
            [key],
            [failing],
            question,
            "The kubelet reacts after about {value} seconds.",
            partial(_reaction, key, kind),
            form="seconds",
            changes=changes,
            causes=[Cause("Name a line that decides this time.", doubled, [(key, threshold)])],
        )


def _reaction(key: Key, kind: str, trial: Trial) -> Result:
    pod = trial.ready(key)[0]
    probe = next(filter(None, (getattr(one, f"{kind}Probe") for one in pod.spec.containers)))
    period, threshold = probe.periodSeconds, probe.failureThreshold
    longest = period * threshold
    if longest > _LONGEST:
        raise Unfair("the probe is too slow")
    trial.advance(probe.initialDelaySeconds or 0)
    trial.since, revision = trial.lab.now, trial.lab.history.revision
    trial.lab.faults.fail_probe(f"{key.namespace}/{pod.metadata.name}", kind)
    trial.advance(longest + 3 * _REPORTING)
    for change in trial.lab.history.changes(revision):
        obj = change.object
        if kind == "readiness":
            has_reacted = field(obj, "metadata.uid") == pod.metadata.uid and not is_ready(obj)
        else:
            has_reacted = field(obj, "reason") == "Killing"
        if has_reacted:
            # The fault begins anywhere in a period, so the measured time may be shorter by up to one period.
            if not longest - period <= change.write.time / SECOND - trial.since <= longest + _REPORTING:
                break
            reasons = (
                f"The probe's `periodSeconds` is {period}, and its `failureThreshold` is {threshold}.",
                f"So the kubelet reacts after {threshold} × {period} seconds.",
                "`initialDelaySeconds` counts only after the container's start.",
            )
            return Result(longest, reasons, span=(longest - max(period // 2, 1), longest + _REPORTING))
    raise Unfair("something other than the probe has decided")
