"""CertificateSigning admission: signing a CSR requires permission for its signer (`certificates/signing`)."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import quote
from k8slab.kube.apiserver.admission.plugin import Plugin, refuse
from k8slab.kube.apiserver.admission.signers import REQUESTS, may_act_for

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context


class CertificateSigning(Plugin):
    """Admission plugin for the status subresource of CertificateSigningRequests."""

    name = "CertificateSigning"
    resources = REQUESTS
    operations = frozenset({"UPDATE"})

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Reject changes to the certificate or conditions unless the user may sign for the signer."""
        if call.subresource != "status" or _answer(obj) == _answer(old):
            return
        signer = (old.spec.signerName if old.spec is not None else None) or ""
        if not may_act_for(call, "sign", signer):
            decision = rules.NOT_FOR_SIGNER.on(old, user=call.user.name, verb="sign")
            raise refuse(
                call, obj, f"user not permitted to sign requests with signerName {quote(signer)}", because=decision
            )


def _answer(request: Any) -> tuple[Any, Any]:
    status = request.status
    return (status.certificate or None, status.conditions or ()) if status is not None else (None, ())
