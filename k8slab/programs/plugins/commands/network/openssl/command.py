"""The `openssl` entry point, with its subcommands for digests, random bytes, base64, passwords and TLS."""

from __future__ import annotations

import base64
import binascii
import hashlib
import hmac
from collections.abc import Callable
from typing import TYPE_CHECKING

from k8slab.base.pki import certificates, distinguished_names
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.commands.network.openssl import issuing, keygen
from k8slab.programs.plugins.commands.network.openssl.options import Given
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import OUTDATED, Answer, HTTPRequest
from k8slab.programs.runtime.input_files import text_of

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
VERSION = "OpenSSL 3.0.17 1 Jul 2025 (Library: OpenSSL 3.0.17 1 Jul 2025)\n"
DIGESTS = {
    "md5": "MD5", "sha1": "SHA1", "sha224": "SHA2-224", "sha256": "SHA2-256", "sha384": "SHA2-384",
    "sha512": "SHA2-512",
}  # fmt: skip


def _version(shell: Context, given: Given) -> int:
    shell.write(VERSION)
    return 0


def _rand(shell: JobContext, given: Given) -> int:
    """Run `rand -hex 16` or `rand -base64 32`, which print random bytes."""
    count = next((int(word) for word in given.words if word.isdigit()), 0)
    shell.expect_text(count)
    shell.budget.spend(count // 16)
    data = b"".join(shell.chance(f"rand{shell.steps}/{block}") for block in range(count // 32 + 1))[:count]
    if "hex" in given:
        given.save(data.hex() + "\n")
    elif "base64" in given:
        text = base64.b64encode(data).decode()
        given.save("".join(text[at : at + 64] + "\n" for at in range(0, len(text), 64)))
    else:
        given.save(data.decode("utf-8", "surrogateescape"))
    return 0


def _digest(shell: Context, given: Given, name: str = "") -> int:
    """Run `dgst -sha256 FILE` or `sha256 FILE`, with -hmac, -r and -binary."""
    name = next((each for each in DIGESTS if each in given), name or "sha256")
    status = 0
    for word in given.words or ["-"]:
        text = text_of(shell, "dgst", word)
        if text is None:
            status = 1
            continue
        data = text.encode("utf-8", "surrogateescape")
        key = given.get("hmac").encode()
        made = hmac.new(key, data, name) if "hmac" in given else hashlib.new(name, data)
        label = f"{'HMAC-' if 'hmac' in given else ''}{DIGESTS[name]}"
        if "binary" in given:
            given.save(made.digest().decode("utf-8", "surrogateescape"))
        elif "r" in given:
            given.save(f"{made.hexdigest()} *{'stdin' if word == '-' else word}\n")
        else:
            given.save(f"{label}({'stdin' if word == '-' else word})= {made.hexdigest()}\n")
    return status


def _base64(shell: Context, given: Given) -> int:
    """Run `base64` or `enc -base64`, with -d and -A."""
    text = given.read("in", "input")
    if text is None:
        return 1
    if "d" in given:
        try:
            given.save(base64.b64decode("".join(text.split())).decode("utf-8", "surrogateescape"))
        except (binascii.Error, ValueError):
            return 1
        return 0
    made = base64.b64encode(text.encode("utf-8", "surrogateescape")).decode()
    given.save(made if "A" in given else "".join(made[at : at + 64] + "\n" for at in range(0, len(made), 64)))
    return 0


def _encode(shell: Context, given: Given) -> int:
    if not {"base64", "a"} & given.values.keys() or any(name.startswith(("aes", "des")) for name in given.values):
        shell.complain(not_simulated("k8slab: encryption with openssl is not simulated; enc -base64 works"))
        return 1
    return _base64(shell, given)


def _password(shell: JobContext, given: Given) -> int:
    """Run `passwd -apr1`."""
    from k8slab.programs.plugins.commands.network.openssl.apr1 import apr1

    text = given.words[0] if given.words else shell.readline().strip()
    salt = given.get("salt") or base64.b64encode(shell.chance(f"salt{shell.steps}"), b"./")[:8].decode()
    if "apr1" not in given and "1" not in given:
        shell.complain(not_simulated("k8slab: only openssl passwd -apr1 is simulated"))
        return 1
    shell.write(apr1(text, salt) + "\n")
    return 0


VERSIONS = {"tls1": "1.0", "tls1_1": "1.1", "tls1_2": "1.2", "tls1_3": "1.3"}
"""The options that restrict a client to one TLS version."""


def _connect(shell: Context, given: Given) -> int:
    """Run `s_client -connect HOST:PORT`, which performs a TLS handshake."""
    target = given.get("connect") or (given.words[0] if given.words else "localhost:4433")
    host, _, port = target.rpartition(":")
    if not host or not port.isdigit():
        shell.complain(f"s_client: -connect argument or target parameter malformed or ambiguous: {target}")
        return 1
    status, _ = shell.ask(queries.Connect(host, int(port)))
    if status in (0, -1, -2):
        reason = {0: "Connection refused", -2: "Connection timed out"}.get(status)
        shell.complain(
            f"connect:errno={111 if status == 0 else 110}"
            if reason
            else f"BIO_lookup_ex: {host}: Name or service not known\nconnect:errno=0"
        )
        return 1
    name = given.get("servername") or host
    hello = HTTPRequest(protocol="tls", host=name, port=int(port), tls=True)
    version = next((number for flag, number in VERSIONS.items() if flag in given), "")
    hello = hello._replace(oldest_tls=version, newest_tls=version) if version else hello
    answer = shell.ask(queries.Exchange(host, int(port), hello))
    if answer.status == OUTDATED:
        shell.complain("error:0A00042E:SSL routines:ssl3_read_bytes:tlsv1 alert protocol version:SSL alert number 70")
    return _greeted(shell, given, answer, version or "1.3")


def _greeted(shell: Context, given: Given, answer: Answer, version: str) -> int:
    """Print the server's part of the handshake as `s_client` does."""
    shell.write("" if "brief" in given else "CONNECTED(00000003)\n")
    chain = answer.body if answer.status == 200 else ""
    found = certificates.read(chain) if chain else None
    if found is None:
        shell.write("---\nno peer certificate available\n---\nNo client certificate CA names sent\n---\n")
        return 1
    if "brief" in given:
        cipher = {"1.3": "TLS_AES_128_GCM_SHA256", "1.2": "ECDHE-ECDSA-AES128-GCM-SHA256"}.get(version)
        shell.complain(
            f"CONNECTION ESTABLISHED\nProtocol version: TLSv{version.removesuffix('.0')}\n"
            f"Ciphersuite: {cipher or 'ECDHE-ECDSA-AES128-SHA'}\n"
            f"Peer certificate: {distinguished_names.shown(found.subject)}\nHash used: SHA256\nSignature type: ECDSA\n"
            "Verification error: unable to verify the first certificate\nServer Temp Key: X25519, 253 bits\nDONE"
        )
        return 0
    subject, issuer = (
        distinguished_names.shown(found.subject),
        distinguished_names.shown(found.issuer) if found.issuer is not None else "",
    )
    shell.write(
        f"---\nCertificate chain\n 0 s:{subject}\n   i:{issuer}\n---\nServer certificate\n"
        f"{chain}subject={subject}\nissuer={issuer}\n---\n"
    )
    return 0


COMMANDS: dict[str, Callable[[JobContext, Given], int]] = {
    "version": _version, "rand": _rand, "dgst": _digest, "base64": _base64, "enc": _encode, "passwd": _password,
    "s_client": _connect, "genrsa": keygen.genrsa, "genpkey": keygen.genpkey, "ecparam": keygen.ecparam,
    "rsa": keygen.key_file, "ec": keygen.key_file, "pkey": keygen.key_file,
    "req": issuing.req, "x509": issuing.x509, "verify": issuing.verify,
}  # fmt: skip


def openssl(shell: JobContext, argv: Argv) -> int:
    """Run `openssl COMMAND ...`."""
    name = argv[1] if len(argv) > 1 else ""
    flags = {"req": ("verify",), "x509": ("hash",)}.get(name, ())
    if name in DIGESTS:
        return _digest(shell, Given(shell, argv[2:]), name)
    if name not in COMMANDS:
        shell.complain(
            f"Invalid command '{name}'; type \"help\" for a list."
            if name
            else "help: see `openssl version`, `openssl x509 -help`"
        )
        return 1
    return COMMANDS[name](shell, Given(shell, argv[2:], flags, name))
