"""Authorization checks for certificate signers (`plugin/pkg/admission/certificates/util.go`)."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.kube.apiserver.authorization import Attributes

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

GROUP = "certificates.k8s.io"
REQUESTS = frozenset({(GROUP, "certificatesigningrequests")})


def may_act_for(call: Context, verb: str, signer: str) -> bool:
    """Return whether the user may `approve`, `sign` or `attest` for the signer or its whole domain."""
    return _allowed(call, verb, signer) or _allowed(call, verb, f"{signer.partition('/')[0]}/*")


def _allowed(call: Context, verb: str, name: str) -> bool:
    wanted = Attributes(user=call.user, verb=verb, group=GROUP, version="*", resource="signers", name=name)
    return call.authorizer.authorize(wanted).allowed
