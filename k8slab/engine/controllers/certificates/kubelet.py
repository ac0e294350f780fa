"""Validation of kubelets' certificate requests (`pkg/apis/certificates/helpers.go`)."""

from __future__ import annotations

import base64
from typing import Any

from k8slab.base.lazy import lazy_imports

with lazy_imports(globals()):
    from k8slab.base.pki import request as pki
    from k8slab.base.pki.request import CertificateRequest

API_CLIENT = "kubernetes.io/kube-apiserver-client"
KUBELET_CLIENT = "kubernetes.io/kube-apiserver-client-kubelet"
KUBELET_SERVING = "kubernetes.io/kubelet-serving"
LEGACY_UNKNOWN = "kubernetes.io/legacy-unknown"

SIGNING = ("digital signature", "key encipherment")


def parsed(request: Any) -> CertificateRequest:
    """Parse the PEM request in a CertificateSigningRequest. Raise ValueError if it is invalid."""
    return pki.parse(base64.b64decode(request.spec.request).decode("utf-8", "replace"))


def conditions(request: Any) -> dict[str, Any]:
    """Return a request's true conditions, by type."""
    found = (request.status.conditions or ()) if request.status is not None else ()
    return {each.type: each for each in found if each.status == "True"}


def serving_problem(wanted: CertificateRequest, usages: tuple[str, ...]) -> str:
    """Return why a request is not a valid kubelet serving certificate, or an empty string if it is."""
    if wanted.organizations != ("system:nodes",):
        return "subject organization is not system:nodes"
    if not wanted.dns_names and not wanted.ip_addresses:
        return "DNS or IP subjectAltName is required"
    if wanted.email_addresses:
        return "Email subjectAltNames are not allowed"
    if wanted.uris:
        return "URI subjectAltNames are not allowed"
    problem = _usages_problem(usages, "server auth")
    return problem or _name_problem(wanted)


def client_problem(wanted: CertificateRequest, usages: tuple[str, ...]) -> str:
    """Return why a request is not a valid kubelet client certificate, or an empty string if it is."""
    if wanted.organizations != ("system:nodes",):
        return "subject organization is not system:nodes"
    names = (
        ("DNS", wanted.dns_names),
        ("Email", wanted.email_addresses),
        ("IP", wanted.ip_addresses),
        ("URI", wanted.uris),
    )
    for kind, found in names:
        if found:
            return f"{kind} subjectAltNames are not allowed"
    return _name_problem(wanted) or _usages_problem(usages, "client auth")


def _name_problem(wanted: CertificateRequest) -> str:
    is_node = wanted.common_name.startswith("system:node:")
    return "" if is_node else "subject common name does not begin with system:node: "


def _usages_problem(usages: tuple[str, ...], purpose: str) -> str:
    given = sorted(set(usages))
    full = sorted((*SIGNING, purpose))
    if given in (full, sorted((SIGNING[0], purpose))):
        return ""
    return f"usages did not match [{' '.join(full)}]"
