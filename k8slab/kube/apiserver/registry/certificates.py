"""The CertificateSigningRequest strategy: it records the requester, and approval and signing use subresources.

Follows `pkg/registry/certificates/certificates/strategy.go`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.kube.apiserver.registry.strategy import Strategy
from k8slab.kube.rules.validation import certificates

with lazy_imports(globals()):
    from k8slab.kube.api.certificates_v1 import CertificateSigningRequestSpec, CertificateSigningRequestStatus

if TYPE_CHECKING:
    from k8slab.errors import FieldError
    from k8slab.kube.apiserver.interfaces import Context

DECISIONS = (certificates.APPROVED, certificates.DENIED)


class CertificateSigningRequestStrategy(Strategy):
    """The registry strategy for CertificateSigningRequests."""

    def prepare_create(self, obj: Any, call: Context) -> Any:
        """Record the requesting user in the spec."""
        user, spec = call.user, obj.spec or CertificateSigningRequestSpec()
        return obj.replace(
            spec=spec.replace(
                username=user.name or None,
                uid=user.uid or None,
                groups=user.groups or None,
                extra=user.extra or None,
            )
        )

    def prepare_update(self, obj: Any, old: Any, call: Context) -> Any:
        """Keep the spec and status. Only the approval subresource may change the conditions."""
        if call.subresource != "approval":
            return obj.replace(spec=old.spec, status=old.status)
        before = old.status or CertificateSigningRequestStatus()
        wanted = obj.status or CertificateSigningRequestStatus()
        failed = [each for each in before.conditions or () if each.type == certificates.FAILED]
        kept = [each for each in wanted.conditions or () if each.type != certificates.FAILED]
        status = before.replace(conditions=_timed((*kept, *failed), before, call) or None)
        return obj.replace(spec=old.spec, status=status)

    def prepare_status(self, obj: Any, old: Any, call: Context) -> Any:
        """Accept a status update, except for changes to the Approved and Denied conditions."""
        before, wanted = old.status or CertificateSigningRequestStatus(), obj.status
        if wanted is None:
            wanted = CertificateSigningRequestStatus()
        if _decisions(wanted) == _decisions(before):
            decided = iter([each for each in before.conditions or () if each.type in DECISIONS])
            conditions = [next(decided) if each.type in DECISIONS else each for each in wanted.conditions or ()]
            wanted = wanted.replace(conditions=tuple(conditions) or None)
        status = wanted.replace(conditions=_timed(wanted.conditions or (), before, call) or None)
        return obj.replace(spec=old.spec, status=status)

    def validate_update(self, obj: Any, old: Any, call: Context) -> list[FieldError]:
        """Check an update, or an approval."""
        if call.subresource != "approval":
            return super().validate_update(obj, old, call)
        errors: list[FieldError] = []
        certificates.approval(obj, old, errors)
        return errors


def _decisions(status: Any) -> list[str]:
    return [each.type for each in status.conditions or () if each.type in DECISIONS]


def _timed(conditions: tuple[Any, ...], before: Any, call: Context) -> tuple[Any, ...]:
    """Return the conditions with missing timestamps filled in."""
    since = {
        (each.type, each.status): each.lastTransitionTime for each in before.conditions or () if each.lastTransitionTime
    }
    return tuple(
        each.replace(
            lastUpdateTime=each.lastUpdateTime or call.now,
            lastTransitionTime=each.lastTransitionTime or since.get((each.type, each.status), call.now),
        )
        for each in conditions
    )
