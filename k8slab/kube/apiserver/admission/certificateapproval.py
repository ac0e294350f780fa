"""CertificateApproval: approving a CSR requires permission for its signer (`certificates/approval`)."""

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


class CertificateApproval(Plugin):
    """Admission plugin that guards the `approval` subresource of CertificateSigningRequests."""

    name = "CertificateApproval"
    resources = REQUESTS
    operations = frozenset({"UPDATE"})

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Reject the approval unless the user may approve for the stored request's signer."""
        signer = (old.spec.signerName if old.spec is not None else None) or ""
        if call.subresource == "approval" and not may_act_for(call, "approve", signer):
            decision = rules.NOT_FOR_SIGNER.on(old, user=call.user.name, verb="approve")
            raise refuse(
                call, obj, f"user not permitted to approve requests with signerName {quote(signer)}", because=decision
            )
