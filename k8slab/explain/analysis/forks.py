"""Forks for internal use, which no board or replay shows."""

from __future__ import annotations

from typing import TYPE_CHECKING, TypeVar

if TYPE_CHECKING:
    from k8slab.explain.analysis.observer import Subject

AnyLab = TypeVar("AnyLab", bound="Subject")


def internal_fork(lab: AnyLab) -> AnyLab:
    """Return a fork that does not record CPU and memory usage, and neither do its own forks.

    It runs faster and has the same history. To show such a fork, replay its journal.
    """
    fork = lab.fork()
    fork.cluster.usage.stop()
    return fork
