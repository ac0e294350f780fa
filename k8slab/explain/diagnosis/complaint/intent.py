"""Whether a failed request is a mistake. A user may send one on purpose, to test that it is refused."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from k8slab.base.i18n import _
from k8slab.engine.network.user_requests import UserRequest
from k8slab.explain.analysis.behaviour.attempts import Attempt
from k8slab.explain.analysis.findings import PROBLEM, Diagnosis, Finding
from k8slab.explain.analysis.observer import Observer
from k8slab.explain.diagnosis.complaint.response import logged_errors
from k8slab.explain.diagnosis.complaint.routing import is_controller


def unless_intended(
    view: Observer, request: UserRequest, attempts: Sequence[Attempt], causes: list[Finding], cluster: Diagnosis
) -> list[Finding]:
    """Return the causes of a request that the user has not asked about, as notes unless they show a mistake.

    ``cluster`` is the diagnosis without the request.
    """
    attempt = next((one for one in attempts if one.has_failed), attempts[0])
    has_broken = request.is_latest and _shows_broken_server(view, attempt)
    return [
        one if one.level != PROBLEM or _is_mistake(one, cluster, has_broken) else _as_note(view, request, one)
        for one in causes
    ]


def _is_mistake(cause: Finding, cluster: Diagnosis, has_broken: bool) -> bool:
    """Return whether something other than the failure itself shows that nobody has intended a cause."""
    for known in (*cluster.findings, *cluster.notes):
        if (known.key, known.field, known.sentence) == (cause.key, cause.field, cause.sentence):
            return known.level == PROBLEM
    return has_broken


def _shows_broken_server(view: Observer, attempt: Attempt) -> bool:
    """Return whether a response says that a server has failed. Any other failure may be a deliberate refusal."""
    leg = attempt.legs[-1]
    if attempt.is_loop:
        return True
    if attempt.status < 500 or leg.hop.action == "deny":
        return False
    # An application may send such a status on purpose, as `/status/500` and a maintenance page do.
    is_own_status = leg.server is not None and leg.answer.status >= 500 and not is_controller(view, leg)
    return not is_own_status or bool(logged_errors(leg.answer))


def _as_note(view: Observer, request: UserRequest, cause: Finding) -> Finding:
    """Return a cause as a note. A note shows no fix, so its text names the URL that works or the way to a fix."""
    if request.is_ping:
        return cause.note()
    if cause.fix is not None and cause.fix.verified:
        advice = cause.fix.description
    else:
        command = f'lab.diagnose("{request.url}")' if view.has_cells else f"diagnose {request.url}"
        advice = _("If the request should work, run `{command}`.").format(command=command)
    return replace(cause, details=(*cause.details, advice)).note()
