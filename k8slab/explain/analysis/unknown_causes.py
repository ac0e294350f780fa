"""The findings for a failure on a real cluster whose cause is not in its objects, statuses or Events."""

from __future__ import annotations

from dataclasses import replace

from k8slab.base.i18n import _
from k8slab.explain.analysis.commands import fix
from k8slab.explain.analysis.findings import Finding
from k8slab.explain.analysis.observer import Observer

#: The rules name this lesson when they can describe a failure, but not explain it.
UNEXPLAINED = "debugging"


def is_unexplained(finding: Finding) -> bool:
    """Check whether a finding only describes a failure."""
    return finding.lesson == UNEXPLAINED


def cannot_tell(finding: Finding, *commands: str) -> Finding:
    """Return a finding that says that its cause is unknown, with the commands that would show it and no other fix."""
    detail = _("k8slab cannot tell the root cause from what it has read of the cluster.")
    names = _(", ").join(f"`{one}`" for one in commands)
    advice = fix(_("To find the cause, run this on the real cluster: {commands}.").format(commands=names))
    return replace(finding, lesson=UNEXPLAINED, details=(detail, *finding.details), fixes=(advice,))


def only_quoted(view: Observer, finding: Finding, *commands: str) -> Finding:
    """Return a finding that only quotes a message. For a real cluster, add that the cause behind it is unknown.

    ``commands`` show more. By default, they are those of the finding's evidence.
    """
    if view.is_live:
        return finding
    return cannot_tell(finding, *(commands or (one.command for one in finding.evidence)))
