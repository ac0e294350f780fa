"""Experiments with the labels by which a workload owns its Pods."""

# i18n: results

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from random import Random

from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.graph import Key
from k8slab.notebook.lab.quiz.experiment import Cause, Change, Experiment, Result, Unfair, at, scaled
from k8slab.notebook.lab.quiz.trial import Trial
from k8slab.notebook.lab.quiz.work import Work

_SELECTOR, _LABELS = "spec.selector.matchLabels", "spec.template.metadata.labels"


def of_labels(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Change a label on some of a workload's Pods, and count the Pods."""
    labels, selector = work.pod_labels(key), field(work[key], _SELECTOR, {})
    if not selector or field(work[key], "spec.selector.matchExpressions"):
        return
    count, replicas = scaled(work, key, rng)
    label, number = rng.choice(list(labels)), rng.randint(2, min(count - 1, 4))
    changes, causes = [], []
    if label not in selector or len(selector) > 1:
        changes.append(Change(key, at(_SELECTOR, label), None if label in selector else labels[label]))
    if label in selector:
        # A selector must not be empty, so the proof gives the workload another label to select.
        other = Change(key, at(_LABELS, "owner"), "x").applied(work.manifests)
        other = Change(key, at(_SELECTOR), {"owner": "x"}).applied(other)
        proof = Change(key, ("spec",), other[key]["spec"])
        causes.append(
            Cause(
                "Apart from the number of replicas, which line explains the additional Pods?",
                proof,
                [(key, at("spec.selector")), (key, at(_LABELS, label))],
                (key, at(_SELECTOR, label)),
            )
        )
    yield Experiment(
        "Labels and selectors",
        [key],
        [f"On {number} of the Pods, you change the value of the label `{label}` to `debug`."],
        "A minute later, how many Pods exist that were created from this Pod template?",
        "A minute later, the number of Pods from this Pod template is {value}.",
        partial(_after_relabelling, key, label, number),
        most=2 * count,
        replicas=replicas,
        changes=changes,
        causes=causes,
    )


def _after_relabelling(key: Key, label: str, number: int, trial: Trial) -> Result:
    before = [pod.metadata.name for pod in trial.pods(key)]
    trial.kubectl(key.namespace, "label", "--overwrite", "pod", *before[:number], f"{label}=debug")
    trial.advance(60)
    existing = {pod.metadata.name for pod in trial.lab.list("pods", key.namespace)}.intersection(before)
    count = len(existing | {pod.metadata.name for pod in trial.pods(key)})
    is_selected = label in trial.get(key).spec.selector.matchLabels
    if count != len(before) + number * is_selected:
        raise Unfair("something other than the selector has decided")
    if is_selected:
        return Result(
            count, ("Those Pods no longer match the selector, so their ReplicaSet replaces them. They keep running.",)
        )
    return Result(count, ("The label is not in the workload's selector, so the workload keeps those Pods.",))
