"""Certificates and signing requests: creation, parsing, verification, and the `-text` output of `openssl`."""

from __future__ import annotations

import re
from datetime import UTC, datetime, timedelta
from typing import NamedTuple

from k8slab.base.pki import der, distinguished_names, extensions, keys
from k8slab.base.pki.keyfiles import Key
from k8slab.base.pki.request import EXTENSION_REQUEST, blocks

ALGORITHMS = {
    "1.2.840.113549.1.1.5": "sha1WithRSAEncryption", "1.2.840.113549.1.1.11": "sha256WithRSAEncryption",
    "1.2.840.113549.1.1.12": "sha384WithRSAEncryption", "1.2.840.113549.1.1.13": "sha512WithRSAEncryption",
    "1.2.840.10045.4.3.2": "ecdsa-with-SHA256", "1.2.840.10045.4.3.3": "ecdsa-with-SHA384",
    "1.2.840.10045.4.3.4": "ecdsa-with-SHA512",
}  # fmt: skip
NICKNAMES = {"P-256": "prime256v1", "P-384": "secp384r1", "P-521": "secp521r1"}


class Certificate(NamedTuple):
    """A certificate or a signing request (with `serial` 0), split into its DER fields."""

    raw: bytes
    signed: der.Value
    subject: der.Value
    spki: der.Value
    extensions: tuple[der.Value, ...]
    algorithm: str
    signature: bytes
    serial: int = 0
    issuer: der.Value | None = None
    start: str = ""
    end: str = ""


def read(text: str, der_form: bool = False) -> Certificate | None:
    """Parse the first certificate in PEM or DER data. Return None if there is none."""
    found = [text.encode("utf-8", "surrogateescape")] if der_form else _certificate_blocks(text)
    return parse(found[0]) if found else None


def read_all(text: str) -> list[Certificate]:
    """Parse every certificate in a PEM bundle."""
    return [found for data in _certificate_blocks(text) if (found := parse(data))]


def _certificate_blocks(text: str) -> list[bytes]:
    return [content for kind, content in blocks(text) if kind in ("CERTIFICATE", "TRUSTED CERTIFICATE")]


def parse(data: bytes) -> Certificate | None:
    """Parse a certificate in DER. Return None if it is invalid."""
    try:
        signed, algorithm, signature = der.read(data).parts
        parts = signed.parts
        offset = int(parts[0].tag == 0xA0)
        serial, _, issuer, validity, subject, spki = parts[offset : offset + 6]
        more = next((part.parts[0].parts for part in parts if part.tag == 0xA3), ())
        start, end = (each.content.decode() for each in validity.parts)
        return Certificate(
            data, signed, subject, spki, more, algorithm.parts[0].oid, signature.bits, serial.number, issuer, start, end
        )
    except (der.DERError, IndexError, ValueError):
        return None


def read_request(text: str) -> Certificate | None:
    """Parse the first signing request in PEM text. Return None if there is none."""
    found = [content for kind, content in blocks(text) if kind.endswith("CERTIFICATE REQUEST")]
    try:
        signed, algorithm, signature = der.read(found[0]).parts
        _, subject, spki, *attributes = signed.parts
        more: tuple[der.Value, ...] = ()
        for attribute in attributes[0].parts if attributes else ():
            if attribute.parts[0].oid == EXTENSION_REQUEST:
                more = attribute.parts[1].parts[0].parts
        return Certificate(found[0], signed, subject, spki, more, algorithm.parts[0].oid, signature.bits)
    except (der.DERError, IndexError, ValueError):
        return None


def is_signed_by(found: Certificate, spki: der.Value) -> bool:
    """Return whether a certificate or request was signed with this public key's private key."""
    try:
        keys.check(spki, found.algorithm, found.signed.raw, found.signature)
    except (IndexError, ValueError):
        return False
    return True


def is_trusted(found: Certificate, bundle: str) -> bool:
    """Return whether a CA in a PEM bundle issued a certificate. During a rotation, two CAs have the same name."""
    issuer = found.issuer.raw if found.issuer is not None else None
    return any(each.subject.raw == issuer and is_signed_by(found, each.spki) for each in read_all(bundle))


def certificate(
    subject: bytes, spki: bytes, issuer: bytes, key: Key, serial: int, start: int, days: int, more: list[bytes]
) -> bytes:
    """Create a certificate in DER. `start` is in Unix seconds, and `more` holds the extensions."""
    begins = datetime.fromtimestamp(start, UTC)
    parts = [der.tlv(0xA0, der.integer(2))] if more else []
    body = der.sequence(
        *parts, der.integer(serial), key.algorithm, issuer,
        der.sequence(_time(begins), _time(begins + timedelta(days=days))), subject, spki,
        *([der.tlv(0xA3, der.sequence(*more))] if more else []),
    )  # fmt: skip
    return der.sequence(body, key.algorithm, der.bit_string(key.sign(body)))


def request(subject: bytes, key: Key, more: list[bytes]) -> bytes:
    """Create a certificate signing request in DER."""
    wanted = der.sequence(der.oid(EXTENSION_REQUEST), der.tlv(der.SET, der.sequence(*more))) if more else b""
    body = der.sequence(der.integer(0), subject, key.spki, der.tlv(0xA0, wanted))
    return der.sequence(body, key.algorithm, der.bit_string(key.sign(body)))


def _time(when: datetime) -> bytes:
    if when.year < 2050:
        return der.tlv(der.UTC_TIME, when.strftime("%y%m%d%H%M%SZ").encode())
    return der.tlv(der.GENERALIZED_TIME, when.strftime("%Y%m%d%H%M%SZ").encode())


def moment(text: str) -> datetime:
    """Parse a certificate's timestamp."""
    form = "%y%m%d%H%M%SZ" if len(text) == 13 else "%Y%m%d%H%M%SZ"
    return datetime.strptime(text, form).replace(tzinfo=UTC)


def stamp(text: str) -> str:
    """Format a certificate's timestamp as openssl does: `Dec 8 06:21:42 2026 GMT`."""
    when = moment(text)
    return f"{when:%b} {when.day:2d} {when:%H:%M:%S %Y} GMT"


# -- text -------------------------------------------------------------------------------------------------------------


def described(found: Certificate) -> str:
    """Return the output of openssl's `-text` option."""
    named = "Certificate Request" if found.issuer is None else "Certificate"
    number = len(found.extensions) and found.issuer is not None
    lines = [f"{named}:", "    Data:", "        Version: " + ("3 (0x2)" if number else "1 (0x0)")]
    algorithm = ALGORITHMS.get(found.algorithm, found.algorithm)
    if found.issuer is not None:
        lines += [
            *_serial(found.serial), f"        Signature Algorithm: {algorithm}",
            f"        Issuer: {distinguished_names.shown(found.issuer)}", "        Validity",
            f"            Not Before: {stamp(found.start)}", f"            Not After : {stamp(found.end)}",
        ]  # fmt: skip
    lines += [
        f"        Subject: {distinguished_names.shown(found.subject)}",
        "        Subject Public Key Info:",
        *_key(found.spki),
    ]
    text = "\n".join(lines) + "\n"
    if found.issuer is None:
        pad = " " * 16
        text += "        Attributes:\n"
        text += "" if found.extensions else "            (none)\n"
        text += "            Requested Extensions:\n"
    else:
        pad = " " * 12
        text += "        X509v3 extensions:\n" if found.extensions else ""
    text += "".join(extensions.shown(each, pad) for each in found.extensions)
    text += f"    Signature Algorithm: {algorithm}\n    Signature Value:\n"
    return text + "".join(line + "\n" for line in wrapped(found.signature, 18, " " * 8))


def _serial(number: int) -> list[str]:
    if number.bit_length() < 64:
        return [f"        Serial Number: {number} (0x{number:x})"]
    data = number.to_bytes((number.bit_length() + 7) // 8, "big")
    return ["        Serial Number:", f"            {data.hex(':')}"]


def _key(spki: der.Value) -> list[str]:
    algorithm, point = spki.parts
    pad = " " * 16
    if algorithm.parts[0].oid == keys.RSA:
        modulus, exponent = der.read(point.bits).parts
        return [
            "            Public Key Algorithm: rsaEncryption", f"{pad}Public-Key: ({modulus.number.bit_length()} bit)",
            f"{pad}Modulus:", *wrapped(modulus.content, 15, pad + "    "),
            f"{pad}Exponent: {exponent.number} (0x{exponent.number:x})",
        ]  # fmt: skip
    curve = keys.CURVES.get(algorithm.parts[1].oid) if len(algorithm.parts) > 1 else None
    name = curve.name if curve is not None else "P-256"
    return [
        "            Public Key Algorithm: id-ecPublicKey", f"{pad}Public-Key: ({name[2:]} bit)", f"{pad}pub:",
        *wrapped(point.bits, 15, pad + "    "), f"{pad}ASN1 OID: {NICKNAMES[name]}", f"{pad}NIST CURVE: {name}",
    ]  # fmt: skip


def wrapped(data: bytes, width: int, pad: str) -> list[str]:
    """Format bytes as `ab:cd:`, with `width` bytes per line."""
    rows = [data[at : at + width].hex(":") for at in range(0, len(data), width)]
    return [pad + row + ":" * (at < len(rows) - 1) for at, row in enumerate(rows)]


def alternative_names(certificate: Certificate) -> list[str]:
    """Return the DNS names and IP addresses among a certificate's subject alternative names."""
    text = "".join(extensions.shown(each, "") for each in certificate.extensions)
    return re.findall(r"(?:DNS|IP Address):([^,\s]+)", text)
