"""The findings for a failure on a real cluster whose cause is not in its objects, statuses or Events."""

from __future__ import annotations

from dataclasses import replace

from k8slab.base.i18n import _
from k8slab.explain.analysis.findings import Finding
from k8slab.explain.analysis.observer import Observer

#: The rules name this lesson when they can describe a failure, but not explain it.
UNEXPLAINED = "debugging"


def is_unexplained(finding: Finding) -> bool:
    """Check whether a finding only describes a failure."""
    return finding.lesson == UNEXPLAINED


def cannot_tell(finding: Finding, *commands: str) -> Finding:
    """Return a finding without fixes that says that its cause is unknown, and which commands would show it."""
    text = _("k8slab cannot tell the root cause from what it has read. On the real cluster, look at {commands}.")
    detail = text.format(commands=_(", ").join(f"`{one}`" for one in commands))
    return replace(finding, lesson=UNEXPLAINED, details=(detail, *finding.details), fixes=())


def only_quoted(view: Observer, finding: Finding, *commands: str) -> Finding:
    """Return a finding that only quotes a message. For a real cluster, add that the cause behind it is unknown.

    ``commands`` show more. By default, they are those of the finding's evidence.
    """
    if view.is_live:
        return finding
    return cannot_tell(finding, *(commands or (one.command for one in finding.evidence)))
