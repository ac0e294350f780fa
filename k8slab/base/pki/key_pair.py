"""Checks of a certificate and its private key, with the errors of Go's `tls.X509KeyPair`."""

from __future__ import annotations

import re

from k8slab.base.lazy import lazy_imports

with lazy_imports(globals()):
    from k8slab.base.pki import certificates, keyfiles

_SKIPPED = "input after skipping PEM blocks of the following types: [{}]"


def pem_error(certificate: str, key: str) -> str:
    """Return the error if the texts have no PEM blocks of a certificate and a key, or ""."""
    found, keys = (re.findall(r"^-----BEGIN (.+)-----", text, re.MULTILINE) for text in (certificate, key))
    if not found:
        return "tls: failed to find any PEM data in certificate input"
    if len(found) == 1 and found[0].endswith("PRIVATE KEY"):
        return (
            "tls: failed to find certificate PEM data in certificate input, but did find a private key; "
            "PEM inputs may have been switched"
        )
    if "CERTIFICATE" not in found:
        return f'tls: failed to find "CERTIFICATE" PEM block in certificate {_SKIPPED.format(" ".join(found))}'
    if not keys:
        return "tls: failed to find any PEM data in key input"
    if keys == ["CERTIFICATE"]:
        return "tls: found a certificate rather than a key in the PEM for the private key"
    if not any(kind.endswith("PRIVATE KEY") for kind in keys):
        return (
            f'tls: failed to find PEM block with type ending in "PRIVATE KEY" in key {_SKIPPED.format(" ".join(keys))}'
        )
    return ""


def pair_error(certificate: str, key: str) -> str:
    """Return why a certificate and a key are not a pair, or "". A key of a type that the lab cannot read passes."""
    if error := pem_error(certificate, key):
        return error
    if (found := certificates.read(certificate)) is None:
        return "x509: malformed certificate"
    try:
        private = keyfiles.read(key)
        matches = private is None or private.spki == found.spki.raw
    except (ValueError, ArithmeticError, AttributeError, TypeError):  # The key's numbers are invalid.
        return "tls: failed to parse private key"
    return "" if matches else "tls: private key does not match public key"
