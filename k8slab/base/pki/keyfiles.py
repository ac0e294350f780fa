"""Private keys in PEM: RSA and elliptic curves, in PKCS #8 (RFC 5958), PKCS #1 and RFC 5915."""

from __future__ import annotations

from typing import NamedTuple

from k8slab.base.pki import der, ecdsa, keys, rsa
from k8slab.base.pki.request import blocks
from k8slab.base.pki.x509 import pem

RSA_WITH_SHA256 = "1.2.840.113549.1.1.11"


class Key(NamedTuple):
    """An RSA or ECDSA private key. `secret` is a key from `k8slab.base.pki.rsa` or `ecdsa`."""

    secret: rsa.PrivateKey | ecdsa.PrivateKey

    @property
    def is_rsa(self) -> bool:
        """True if this is an RSA key."""
        return isinstance(self.secret, rsa.PrivateKey)

    @property
    def spki(self) -> bytes:
        """The public key, as SubjectPublicKeyInfo."""
        return keys.encode(self.secret.public)

    @property
    def algorithm(self) -> bytes:
        """The signature algorithm identifier, in DER."""
        if self.is_rsa:
            return der.sequence(der.oid(RSA_WITH_SHA256), der.tlv(der.NULL))
        return der.sequence(der.oid(keys.ECDSA_WITH_SHA256))

    def sign(self, data: bytes) -> bytes:
        """Sign data with SHA-256, and return the signature."""
        if isinstance(self.secret, rsa.PrivateKey):
            return rsa.sign(self.secret, data)
        r, s = ecdsa.sign(self.secret, data)
        return der.sequence(der.integer(r), der.integer(s))

    def old(self) -> str:
        """Return the key in its traditional PEM format: `RSA PRIVATE KEY` or `EC PRIVATE KEY`."""
        return pem("RSA PRIVATE KEY" if self.is_rsa else "EC PRIVATE KEY", self._inner(True))

    def text(self) -> str:
        """Return the key as PKCS #8 PEM, as openssl 3 writes it."""
        spki = der.read(self.spki)
        return pem("PRIVATE KEY", der.sequence(der.integer(0), spki.parts[0].raw, der.octets(self._inner(False))))

    def _inner(self, whole: bool) -> bytes:
        secret = self.secret
        if isinstance(secret, rsa.PrivateKey):
            p, q = max(secret.p, secret.q), min(secret.p, secret.q)
            d = pow(rsa.EXPONENT, -1, (p - 1) * (q - 1))
            numbers = (0, p * q, rsa.EXPONENT, d, p, q, d % (p - 1), d % (q - 1), pow(q, -1, p))
            return der.sequence(*map(der.integer, numbers))
        curve = secret.public.curve
        parts = [der.integer(1), der.octets(secret.secret.to_bytes(curve.size, "big"))]
        parts += [der.tlv(0xA0, der.oid(keys.CURVE_OIDS[curve.name]))] if whole else []
        return der.sequence(*parts, der.tlv(0xA1, der.bit_string(secret.public.encode())))


def read(text: str) -> Key | None:
    """Parse the first private key in PEM text. Return None if there is none."""
    for kind, data in blocks(text):
        try:
            parts = der.read(data).parts
            if kind == "RSA PRIVATE KEY":
                return Key(rsa.PrivateKey(parts[4].number, parts[5].number))
            if kind == "EC PRIVATE KEY":
                return _curve(parts, next(each.parts[0].oid for each in parts if each.tag == 0xA0))
            if kind == "PRIVATE KEY":
                inner = der.read(parts[2].content).parts
                algorithm = parts[1].parts
                if algorithm[0].oid == keys.RSA:
                    return Key(rsa.PrivateKey(inner[4].number, inner[5].number))
                return _curve(inner, algorithm[1].oid)
        except (der.DERError, IndexError, KeyError, StopIteration):
            return None
    return None


def _curve(parts: tuple[der.Value, ...], oid: str) -> Key:
    return Key(ecdsa.private(int.from_bytes(parts[1].content, "big"), keys.CURVES[oid]))
