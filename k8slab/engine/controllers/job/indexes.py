"""Completion indexes of Indexed Jobs, and their string format in a Job's status.

Follows pkg/controller/job/indexed_job_utils.go.
"""

from __future__ import annotations

from collections.abc import Iterable

from k8slab.kube.api.core_v1 import Pod

ANNOTATION = "batch.kubernetes.io/job-completion-index"
FAILURES_ANNOTATION = "batch.kubernetes.io/job-index-failure-count"
IGNORED_ANNOTATION = "batch.kubernetes.io/job-index-ignored-failure-count"


def index_of(pod: Pod) -> int:
    """Return the Pod's completion index, or -1 if it has none."""
    text = (pod.metadata.annotations or {}).get(ANNOTATION, "")
    return int(text) if text.isdigit() else -1


def parse(text: str | None) -> set[int]:
    """Parse an index list: `0-2,5` gives {0, 1, 2, 5}."""
    found: set[int] = set()
    for part in (text or "").split(","):
        first, dash, last = part.partition("-")
        if first.isdigit():
            found |= set(range(int(first), int(last if dash else first) + 1))
    return found


def show(indexes: Iterable[int]) -> str:
    """Format indexes: {0, 1, 2, 5} gives `0-2,5`, and two consecutive indexes give `3,4`."""
    runs: list[list[int]] = []
    for index in sorted(indexes):
        if runs and index == runs[-1][-1] + 1:
            runs[-1].append(index)
        else:
            runs.append([index])
    return ",".join(_run(run) for run in runs)


def _run(run: list[int]) -> str:
    if len(run) > 2:
        return f"{run[0]}-{run[-1]}"
    return ",".join(str(index) for index in run)


def failures_of(pod: Pod) -> int:
    """Return the number of earlier failures of the Pod's index."""
    return _number(pod, FAILURES_ANNOTATION)


def ignored_of(pod: Pod) -> int:
    """Return the number of the index's earlier failures that the failure policy ignored."""
    return _number(pod, IGNORED_ANNOTATION)


def attempts_of(pod: Pod) -> int:
    """Return the number of earlier attempts of the Pod's index, whether counted or ignored."""
    return failures_of(pod) + ignored_of(pod)


def failure_annotations(before: Pod | None, counts: bool) -> dict[str, str]:
    """Return the failure count annotations for the next Pod of an index.

    Args:
        before: the failed Pod that it replaces, or None.
        counts: whether that failure counts (it does not if the failure policy ignores it).
    """
    failures, ignored = (failures_of(before), ignored_of(before)) if before is not None else (0, 0)
    if before is not None:
        failures, ignored = failures + counts, ignored + (not counts)
    result = {FAILURES_ANNOTATION: str(failures)}
    if ignored:
        result[IGNORED_ANNOTATION] = str(ignored)
    return result


def _number(pod: Pod, annotation: str) -> int:
    text = (pod.metadata.annotations or {}).get(annotation, "0")
    return int(text) if text.isdigit() else 0
