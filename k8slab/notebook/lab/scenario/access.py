"""The access of a scenario file to the real computer. The file is untrusted unless the user says otherwise."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, nullcontext

from k8slab.base.i18n import _
from k8slab.errors import K8sLabError
from k8slab.notebook.terminal.untrusted_access import AccessError, UntrustedAccess


class ScenarioError(K8sLabError):
    """A scenario is invalid, or one of its expectations failed. The message gives the location."""


class UntrustedScenarioError(ScenarioError):
    """An untrusted scenario has tried to use a file, URL or program that it may not use."""


@contextmanager
def limited(access: UntrustedAccess | None, place: str) -> Iterator[None]:
    """Apply a scenario's limits, if it has any, to a block. Raises UntrustedScenarioError, which names ``place``."""
    try:
        with nullcontext() if access is None else access.enforced():
            yield
    except AccessError as error:
        text = _("{place}: {problem} If you trust the scenario, add --trust to the command, or trust=True in Python.")
        raise UntrustedScenarioError(text.format(place=place, problem=error)) from None
