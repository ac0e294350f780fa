"""Distinguished names: `/CN=jane/O=dev`, DER, and how openssl prints them."""

from __future__ import annotations

import re

from k8slab.base.pki import der

ATTRIBUTES = {
    "CN": "2.5.4.3", "SN": "2.5.4.4", "serialNumber": "2.5.4.5", "C": "2.5.4.6", "L": "2.5.4.7", "ST": "2.5.4.8",
    "street": "2.5.4.9", "O": "2.5.4.10", "OU": "2.5.4.11", "title": "2.5.4.12", "GN": "2.5.4.42",
    "emailAddress": "1.2.840.113549.1.9.1", "UID": "0.9.2342.19200300.100.1.1", "DC": "0.9.2342.19200300.100.1.25",
}  # fmt: skip
LONG = {
    "commonName": "CN", "countryName": "C", "localityName": "L", "stateOrProvinceName": "ST", "organizationName": "O",
    "organizationalUnitName": "OU",
}  # fmt: skip
SHORT = {oid: name for name, oid in ATTRIBUTES.items()}


def parse(text: str) -> list[tuple[str, str]]:
    r"""Parse the argument of `-subj` into (attribute, value) pairs. Raises ValueError if it is invalid.

    >>> parse("/CN=jane/O=dev")
    [('CN', 'jane'), ('O', 'dev')]
    """
    if not text.startswith("/"):
        raise ValueError(
            f"subject name is expected to be in the format /type0=value0/type1=value1/type2=... where "
            f"characters may be escaped by \\. This name is not in that format: '{text}'"
        )
    found = []
    for part in re.split(r"(?<!\\)/", text)[1:]:
        kind, equals, value = part.partition("=")
        kind = LONG.get(kind.strip(), kind.strip())
        if equals and kind in ATTRIBUTES and value:
            found.append((kind, re.sub(r"\\(.)", r"\1", value)))
    return found


def encode(pairs: list[tuple[str, str]]) -> bytes:
    """Encode a distinguished name in DER."""
    return der.sequence(*(_attribute(kind, value) for kind, value in pairs))


def _attribute(kind: str, value: str) -> bytes:
    tag = der.PRINTABLE if kind == "C" else der.IA5 if kind in ("emailAddress", "DC") else der.UTF8
    return der.tlv(der.SET, der.sequence(der.oid(ATTRIBUTES[kind]), der.tlv(tag, value.encode())))


def formed(name: der.Value, form: str) -> str:
    """Format a distinguished name for `-nameopt`: RFC2253, multiline, compat or oneline."""
    if form.upper() == "RFC2253":
        pairs = shown(name, "{}={}", "\0").split("\0")
        return ",".join(reversed(pairs))
    if form in ("multiline", "sep_multiline"):
        return "\n    " + shown(name, "{} = {}", "\n    ")
    return "/" + shown(name, "{}={}", "/") if form == "compat" else shown(name)


def canonical(name: der.Value) -> bytes:
    """Return the canonical form of a name that openssl compares and hashes: lowercase, with single spaces."""
    found = []
    for group in name.parts:
        pairs = [pair.parts for pair in group.parts]
        texts = [(kind.raw, " ".join(value.text.lower().split())) for kind, value in pairs]
        found.append(der.tlv(der.SET, *(der.sequence(kind, der.tlv(der.UTF8, text.encode())) for kind, text in texts)))
    return b"".join(found)


def shown(name: der.Value, form: str = "{} = {}", separator: str = ", ") -> str:
    """Format a distinguished name as openssl does: `CN = jane, O = dev`."""
    pairs = [pair.parts for group in name.parts for pair in group.parts]
    return separator.join(form.format(SHORT.get(kind.oid, kind.oid), value.text) for kind, value in pairs)
