"""TLS server certificates, as programs such as certgen and cert-manager store them in Secrets."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from k8slab.base.pki import der, ecdsa, keys
from k8slab.base.pki.request import DNS
from k8slab.base.pki.x509 import EARLIER, TEN_YEARS, Authority, Template, pem, subject


class Served(NamedTuple):
    """A server's TLS material as PEM: the CA certificate, the server's certificate and key, and the CA's key."""

    authority: str
    certificate: str
    key: str
    authority_key: str = ""


def serving(seed: int, names: Sequence[str], now: int, lifetime: int = TEN_YEARS, issuer: str = "nil1") -> Served:
    """Issue a certificate for DNS names from a newly created CA.

    Args:
        seed: the seed from which the keys are derived.
        names: the server's DNS names; the first is the common name.
        now: Unix seconds.
        lifetime: the validity period in seconds.
        issuer: the CA's common name.
    """
    authority = Authority(ecdsa.generate(seed), issuer, now - EARLIER, now + lifetime)
    key = ecdsa.generate(seed + 1)
    template = Template(
        subject=subject(names[0] if names else ""),
        spki=keys.encode(key.public),
        not_before=now - EARLIER,
        not_after=now + lifetime,
        usages=("digital signature", "key encipherment", "server auth"),
        names=der.sequence(*(der.tlv(DNS, name.encode()) for name in names)),
    )
    issued = pem("CERTIFICATE", authority.issue(template, 2))
    return Served(authority.certificate, issued, private(key), private(authority.key))


def private(key: ecdsa.PrivateKey) -> str:
    """Encode a P-256 private key as PEM (RFC 5915)."""
    point = der.tlv(0xA1, der.bit_string(key.public.encode()))
    curve = der.tlv(0xA0, der.oid(keys.CURVE_OIDS[key.public.curve.name]))
    return pem("EC PRIVATE KEY", der.sequence(der.integer(1), der.octets(key.secret.to_bytes(32, "big")), curve, point))
