"""X.509 extensions: conversion from openssl configuration syntax to DER, and from DER to text."""

from __future__ import annotations

import hashlib
import ipaddress
import re

from k8slab.base.pki import der, distinguished_names
from k8slab.base.pki.x509 import (
    ALTERNATIVE_NAMES,
    AUTHORITY_KEY,
    BASIC_CONSTRAINTS,
    EXTENDED_USAGE,
    KEY_USAGE,
    SUBJECT_KEY,
)  # fmt: skip

TITLES = {
    SUBJECT_KEY: "Subject Key Identifier", KEY_USAGE: "Key Usage", ALTERNATIVE_NAMES: "Subject Alternative Name",
    BASIC_CONSTRAINTS: "Basic Constraints", AUTHORITY_KEY: "Authority Key Identifier",
    EXTENDED_USAGE: "Extended Key Usage",
}  # fmt: skip
NAMES = {
    "subjectKeyIdentifier": SUBJECT_KEY, "keyUsage": KEY_USAGE, "subjectAltName": ALTERNATIVE_NAMES,
    "basicConstraints": BASIC_CONSTRAINTS, "authorityKeyIdentifier": AUTHORITY_KEY, "extendedKeyUsage": EXTENDED_USAGE,
}  # fmt: skip
USAGES = (
    ("digitalSignature", "Digital Signature"), ("nonRepudiation", "Non Repudiation"),
    ("keyEncipherment", "Key Encipherment"), ("dataEncipherment", "Data Encipherment"),
    ("keyAgreement", "Key Agreement"), ("keyCertSign", "Certificate Sign"), ("cRLSign", "CRL Sign"),
    ("encipherOnly", "Encipher Only"), ("decipherOnly", "Decipher Only"),
)  # fmt: skip
PURPOSES = {
    "serverAuth": ("1.3.6.1.5.5.7.3.1", "TLS Web Server Authentication"),
    "clientAuth": ("1.3.6.1.5.5.7.3.2", "TLS Web Client Authentication"),
    "codeSigning": ("1.3.6.1.5.5.7.3.3", "Code Signing"),
    "emailProtection": ("1.3.6.1.5.5.7.3.4", "E-mail Protection"),
    "timeStamping": ("1.3.6.1.5.5.7.3.8", "Time Stamping"),
}
MAIL, DNS, URI, IP = 0x81, 0x82, 0x86, 0x87
KINDS = {"DNS": DNS, "IP": IP, "URI": URI, "email": MAIL}
SHOWN = {DNS: "DNS", IP: "IP Address", URI: "URI", MAIL: "email"}


def sections(text: str) -> dict[str, dict[str, str]]:
    """Parse an openssl configuration file into its sections."""
    found: dict[str, dict[str, str]] = {"default": {}}
    section = found["default"]
    for line in text.splitlines():
        line = re.sub(r"(^|\s)#.*", "", line).strip()
        if title := re.fullmatch(r"\[\s*(.+?)\s*\]", line):
            section = found.setdefault(title[1], {})
        elif "=" in line:
            name, _, value = line.partition("=")
            section[name.strip()] = value.strip().strip('"')
    return found


def identifier(spki: bytes) -> bytes:
    """Return the key identifier: the SHA-1 hash of the public key."""
    return hashlib.sha1(der.read(spki).parts[1].bits, usedforsecurity=False).digest()


def make(name: str, value: str, config: dict[str, dict[str, str]], spki: bytes, issuer: bytes) -> bytes | None:
    """Encode one extension in DER, or return None if it is unsupported. Raises ValueError for an invalid value.

    Args:
        name, value: as in a configuration file (`subjectAltName`, `DNS:web,IP:10.0.0.1`).
        config: the configuration file, whose sections a value may refer to (`@alt_names`).
        spki, issuer: the public keys of the certificate and of its issuer.
    """
    words = [word.strip() for word in value.split(",")]
    critical = words[0] == "critical"
    words = words[critical:]
    if name == "subjectAltName":
        content = der.sequence(*(_name(kind, text) for kind, text in _names(words, config)))
    elif name == "basicConstraints":
        content = der.sequence(*([der.boolean(True)] if "CA:TRUE" in (word.upper() for word in words) else []))
    elif name == "keyUsage":
        content = _usage(words)
    elif name == "extendedKeyUsage":
        content = der.sequence(*(der.oid(PURPOSES[word][0] if word in PURPOSES else word) for word in words))
    elif name == "subjectKeyIdentifier":
        content = der.octets(identifier(spki))
    elif name == "authorityKeyIdentifier":
        content = der.sequence(der.tlv(0x80, identifier(issuer)))
    else:
        return None
    flag = (der.boolean(True),) if critical else ()
    return der.sequence(der.oid(NAMES[name]), *flag, der.octets(content))


def _names(words: list[str], config: dict[str, dict[str, str]]) -> list[tuple[str, str]]:
    found = []
    for word in words:
        if word.startswith("@"):
            found += [(key.partition(".")[0], value) for key, value in config.get(word[1:], {}).items()]
        else:
            kind, _, text = word.partition(":")
            found.append((kind, text))
    return found


def _name(kind: str, text: str) -> bytes:
    if kind not in KINDS:
        raise ValueError(f"unsupported option: name={kind}")
    if kind != "IP":
        return der.tlv(KINDS[kind], text.encode())
    try:
        return der.tlv(IP, ipaddress.ip_address(text).packed)
    except ValueError:
        raise ValueError(f"bad ip address: value={text}") from None


def _usage(words: list[str]) -> bytes:
    known = [name for name, _ in USAGES]
    number = 0
    for word in words:
        if word not in known:
            raise ValueError(f"unknown bit string argument: name=keyUsage, value={word}")
        number |= 1 << (15 - known.index(word))
    data = number.to_bytes(2, "big").rstrip(b"\0")
    last = data[-1] if data else 1
    return der.bit_string(data, unused=(last & -last).bit_length() - 1)


# -- text -------------------------------------------------------------------------------------------------------------


def shown(extension: der.Value, pad: str, title: str = "") -> str:
    """Format an extension as openssl's `-text` option does."""
    kind, *flag, content = extension.parts
    critical = "critical" if flag and flag[0].content != b"\0" else ""
    name = TITLES.get(kind.oid)
    head = f"{pad}X509v3 {name}: {critical}\n" if name else f"{pad}{kind.oid}: {critical}\n"
    return head + "".join(f"{pad}    {line}\n" for line in _lines(kind.oid, content.content))


def _lines(oid: str, content: bytes) -> list[str]:
    value = der.read(content)
    if oid == SUBJECT_KEY:
        return [colons(value.content)]
    if oid == AUTHORITY_KEY:
        return _authority(value)
    if oid == BASIC_CONSTRAINTS:
        authority = any(part.tag == der.BOOLEAN and part.content != b"\0" for part in value.parts)
        length = next((f", pathlen:{part.number}" for part in value.parts if part.tag == der.INTEGER), "")
        return [f"CA:{'TRUE' if authority else 'FALSE'}{length}"]
    if oid == KEY_USAGE:
        bits = int.from_bytes(value.content[1:].ljust(2, b"\0")[:2], "big")
        return [", ".join(text for at, (_, text) in enumerate(USAGES) if bits >> (15 - at) & 1)]
    if oid == EXTENDED_USAGE:
        texts = dict(PURPOSES.values())
        return [", ".join(texts.get(part.oid, part.oid) for part in value.parts)]
    if oid == ALTERNATIVE_NAMES:
        return [", ".join(f"{SHOWN.get(part.tag, 'othername')}:{_text(part)}" for part in value.parts)]
    return [content.hex()]


def _authority(value: der.Value) -> list[str]:
    parts = {part.tag: part for part in value.parts}
    if set(parts) == {0x80}:
        return [colons(parts[0x80].content)]
    found = [f"keyid:{colons(parts[0x80].content)}"] if 0x80 in parts else []
    if 0xA1 in parts:
        found.append("DirName:/" + distinguished_names.shown(parts[0xA1].parts[0].parts[0], "{}={}", "/"))
    if 0x82 in parts:
        found.append(f"serial:{colons(parts[0x82].content.lstrip(bytes(1)))}")
    return found


def _text(part: der.Value) -> str:
    if part.tag != IP:
        return part.content.decode("latin-1")
    try:
        address = ipaddress.ip_address(part.content)
    except ValueError:
        return "<invalid>"
    return (
        str(address) if address.version == 4 else ":".join(f"{int(each, 16):X}" for each in address.exploded.split(":"))
    )


def colons(data: bytes) -> str:
    """Format bytes as `AB:CD`."""
    return data.hex(":").upper()
