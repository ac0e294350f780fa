"""The version of Kubernetes that `Lab()` starts with, which a scenario, a lesson or an exercise can set."""

from __future__ import annotations

import builtins
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from k8slab.base.kubernetes_version import GIT_VERSION

_SCENARIO_VERSION: ContextVar[str] = ContextVar("scenario_version", default="")


def default_version() -> str:
    """Return the version of the running scenario, or else that of the notebook's lesson or exercise, or the lab's."""
    # IPython defines this built-in while a cell runs.
    shell = getattr(builtins, "get_ipython", lambda: None)()
    return _SCENARIO_VERSION.get() or getattr(shell, "k8slab_kubernetes", GIT_VERSION)


@contextmanager
def starting_at(version: str) -> Iterator[None]:
    """Make a version the default within the block."""
    token = _SCENARIO_VERSION.set(version)
    try:
        yield
    finally:
        _SCENARIO_VERSION.reset(token)
