"""CertificateSubjectRestriction admission: no certificates for `system:masters` (`certificates/subjectrestriction`)."""

from __future__ import annotations

import base64
from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.base.pki.request import parse
from k8slab.kube.apiserver.admission.plugin import Plugin, refuse
from k8slab.kube.apiserver.admission.signers import REQUESTS

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

SIGNER = "kubernetes.io/kube-apiserver-client"
MASTERS = "system:masters"


class CertificateSubjectRestriction(Plugin):
    """Admission plugin for client certificate signing requests."""

    name = "CertificateSubjectRestriction"
    resources = REQUESTS

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Reject requests whose subject is in the superuser group `system:masters`."""
        if call.subresource or obj.spec is None or obj.spec.signerName != SIGNER:
            return
        try:
            wanted = parse(base64.b64decode(obj.spec.request or "").decode("utf-8", "replace"))
        except ValueError as error:
            raise refuse(call, obj, f"failed to parse CSR: {error}") from None
        if MASTERS in wanted.organizations:
            decision = rules.MASTERS_CERTIFICATE.on(rules.sent(obj))
            raise refuse(call, obj, f"use of {SIGNER} signer with {MASTERS} group is not allowed", because=decision)
