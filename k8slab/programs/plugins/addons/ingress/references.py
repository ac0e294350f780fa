"""References of routes to Services and of listeners to Secrets: whether they resolve, with Traefik's messages."""

from __future__ import annotations

from base64 import b64decode
from functools import lru_cache
from typing import Any, NamedTuple

from k8slab.programs.plugins.addons.ingress.attachment import GRANTS, GROUP, Spec
from k8slab.programs.plugins.addons.ingress.routing import Objects

TLS_KEYS = ("tls.crt", "tls.key")


class Condition(NamedTuple):
    """A status condition, without its transition time."""

    type: str
    reason: str
    message: str = ""
    holds: bool = True


def unresolved(reason: str, message: str) -> Condition:
    """Return the condition ResolvedRefs with the status False."""
    return Condition("ResolvedRefs", reason, message, False)


def namespace_of(owner: Any, reference: Spec) -> str:
    """Return the namespace of the object that a route or Gateway refers to."""
    return str(reference.get("namespace") or owner.metadata.namespace)


def backend_problem(known: Objects, route: Any, backend: Spec) -> Condition | None:
    """Return why a route cannot use an entry of `backendRefs`, or None if it can."""
    group, kind = backend.get("group") or "", backend.get("kind", "Service")
    namespace, name = namespace_of(route, backend), backend.get("name") or ""
    failed = f"Cannot load HTTPBackendRef {group or 'core'}/{kind}/{namespace}/{name}"
    if not _is_granted(known, route, backend, kind):
        return unresolved("RefNotPermitted", f"{failed}: missing ReferenceGrant")
    if (group, kind) != ("", "Service"):
        return unresolved("InvalidKind", f"{failed}: unsupported HTTPBackendRef {group}/{kind}/{name}")
    service, failed = known.service(namespace, name), f"Cannot load HTTPBackendRef {namespace}/{name}"
    if service is None:
        return unresolved("BackendNotFound", f'{failed}: getting service: service "{name}" not found')
    if backend.get("port") not in [each.port for each in service.spec.ports or ()]:
        return unresolved("BackendNotFound", f"{failed}: service port not found")
    return None


def certificate_problem(known: Objects, gateway: Any, reference: Spec) -> Condition | None:
    """Return why a listener cannot use an entry of `certificateRefs`, or None if it can."""
    group, kind = reference.get("group") or "", reference.get("kind", "Secret")
    namespace, name = namespace_of(gateway, reference), reference.get("name") or ""
    if (group, kind) != ("", "Secret"):
        return unresolved("InvalidCertificateRef", f"Unsupported TLS CertificateRef group/kind: {group}/{kind}")
    if not _is_granted(known, gateway, reference, kind):
        message = f"Cannot reference CertificateRef {namespace}/{name}: missing ReferenceGrant"
        return unresolved("RefNotPermitted", message)
    why = _secret_error(known.secret(namespace, name), namespace, name)
    return unresolved("InvalidCertificateRef", f"Cannot load CertificateRef {namespace}/{name}: {why}") if why else None


def _secret_error(secret: Any, namespace: str, name: str) -> str:
    """Return why a Secret holds no certificate with its private key, or ""."""
    if secret is None:
        return f'getting secret: secret "{name}" not found'
    data = secret.data or {}
    if missing := ", ".join(key for key in TLS_KEYS if key not in data):
        why = f"secret {namespace}/{name} is missing the following TLS data entries: {missing}"
        return f"getting certificate blocks: {why}"
    why = _key_pair_error(*(data[key] for key in TLS_KEYS))
    return why and f"validating certificate: tls: {why}"


@lru_cache(maxsize=64)
def _key_pair_error(encoded_certificate: str, encoded_key: str) -> str:
    """Return the error of Go's `tls.X509KeyPair`, or "". Each request asks for it, so the result is cached."""
    from k8slab.base.pki import certificates, keyfiles

    certificate_text, key_text = (
        b64decode(each).decode("utf-8", "replace") for each in (encoded_certificate, encoded_key)
    )
    certificate, key = certificates.read(certificate_text), keyfiles.read(key_text)
    if certificate is None:
        return "failed to find any PEM data in certificate input"
    if "PRIVATE KEY-----" not in key_text:
        return "failed to find any PEM data in key input"
    # The lab reads only RSA and ECDSA keys, so it trusts any other.
    return "private key does not match public key" if key is not None and key.spki != certificate.spki.raw else ""


def _is_granted(known: Objects, owner: Any, reference: Spec, kind: str) -> bool:
    """Return whether a route or Gateway may refer to an object. Another namespace needs a ReferenceGrant."""
    home, there = owner.metadata.namespace, namespace_of(owner, reference)
    source, target = (GROUP, owner.kind, home), (reference.get("group") or "", kind)
    for grant in known.objects(GRANTS) if there != home else ():
        sources = [(each.get("group"), each.get("kind"), each.get("namespace")) for each in grant.spec["from"]]
        names = [each.get("name") or "" for each in grant.spec["to"] if (each.get("group"), each.get("kind")) == target]
        if grant.metadata.namespace == there and source in sources and {"", reference.get("name")} & {*names}:
            return True
    return there == home
