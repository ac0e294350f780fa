"""The subject and expiry of a certificate, and verification of its signature against a CA."""

from __future__ import annotations

import base64
import re
from datetime import UTC, datetime
from functools import lru_cache

from k8slab.base.pki import der
from k8slab.base.pki.request import attributes, blocks
from k8slab.base.pki.x509 import COMMON_NAME, ORGANIZATION, Authority, fingerprint

VERSION = 0xA0
"""The tag of the version field, which version 1 certificates omit."""


def certificate_in(text: str) -> bytes:
    """Return the first certificate in PEM text as DER. Raises ValueError if there is none."""
    found = next((data for kind, data in blocks(text) if kind == "CERTIFICATE"), None)
    if found is None:
        raise ValueError("failed to find any PEM data in certificate input")
    return found


def holder(certificate: bytes) -> tuple[str, tuple[str, ...]]:
    """Return the common name and the organizations of a certificate's subject. Raises DERError."""
    parts = der.read(certificate).parts[0].parts
    subject = parts[4 + (parts[0].tag == VERSION)]
    return "".join(attributes(subject, COMMON_NAME)[-1:]), tuple(attributes(subject, ORGANIZATION))


@lru_cache(maxsize=64)
def expires_at(text: str) -> int | None:
    """Return when the certificate in a PEM text or a kubeconfig expires, in Unix seconds; None if there is none."""
    try:
        embedded = re.search(r"client-certificate-data: *(\S+)", text)
        parts = der.read(certificate_in(base64.b64decode(embedded[1]).decode() if embedded else text)).parts[0].parts
        end = parts[3 + (parts[0].tag == VERSION)].parts[1].content.decode()
        form = "%y%m%d%H%M%SZ" if len(end) == 13 else "%Y%m%d%H%M%SZ"
        return int(datetime.strptime(end, form).replace(tzinfo=UTC).timestamp())
    except (ValueError, IndexError):
        return None


def has_expired(text: str, unix_us: int) -> bool:
    """Return whether the certificate in PEM text has expired at the given time."""
    end = expires_at(text)
    return end is not None and unix_us > end * 1_000_000


def matches_host(names: list[str], host: str) -> bool:
    """Return whether one of a certificate's names, which may be wildcards, matches a host name."""
    return any(name in (host, "*." + host.partition(".")[2]) for name in names)


def credential_id(certificate: bytes) -> str:
    """Return the credential ID that the API server reports for a client certificate's user."""
    return f"X509SHA256={fingerprint(certificate)}"


@lru_cache(maxsize=256)
def is_signed(authority: str, text: str) -> bool:
    """Return whether a certificate was signed with the key of a CA certificate. Both are in PEM."""
    from k8slab.base.pki import certificates

    try:
        # `certificates.read` accepts more kinds of PEM blocks, so it could verify another one than the callers use.
        found, issuer = (certificates.parse(certificate_in(one)) for one in (text, authority))
    except ValueError:
        return False
    return found is not None and issuer is not None and certificates.is_signed_by(found, issuer.spki)


def acknowledge(authority: Authority, text: str) -> bool:
    """Register a certificate that was signed directly with the CA's key, as root can do on a control plane node.

    Only registered certificates are trusted, because the CA's key can be derived from the lab's seed. Returns whether
    this CA signed the certificate.
    """
    if not is_signed(authority.certificate, text):
        return False
    authority.issued[fingerprint(certificate_in(text))] = None
    return True
