"""The TLS handshake as `curl -v` prints it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.pki import certificates, distinguished_names
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import OUTDATED, UNTRUSTED, HTTPRequest

if TYPE_CHECKING:
    from k8slab.programs.plugins.commands.network.http_client import Url
    from k8slab.programs.runtime.context import Context

CIPHERS = {"1.3": "TLS_AES_256_GCM_SHA384 / x25519", "1.2": "ECDHE-ECDSA-AES256-GCM-SHA384 / x25519"}
STEPS = (("IN", "Server hello (2)"), ("IN", "Certificate (11)"), ("IN", "Finished (20)"), ("OUT", "Finished (20)"))


def told(shell: Context, url: Url, request: HTTPRequest, status: int, why: str = "") -> list[str]:
    """Return the handshake lines of `curl -v`, or none if the server presents no certificate."""
    version = request.newest_tls if request.newest_tls in CIPHERS else "1.3"
    hello = f"* TLSv{version} (OUT), TLS handshake, Client hello (1):"
    if status == OUTDATED:
        return [hello, f"* TLSv{version} (IN), TLS alert, protocol version (582):"]
    ask = request._replace(protocol="tls", host=request.host or url.host, port=url.port)
    answer = shell.ask(queries.Exchange(url.host, url.port, ask))
    found = certificates.read(answer.body) if answer.status == 200 else None
    if found is None or found.issuer is None:
        return []
    issuer = distinguished_names.shown(found.issuer, "{}={}", "; ")
    if status == UNTRUSTED:
        return [
            hello,
            *(f"* TLSv{version} ({way}), TLS handshake, {step}:" for way, step in STEPS[:2]),
            f"* TLSv{version} (OUT), TLS alert, unknown CA (560):",
            f"* SSL certificate problem: {why or 'unable to get local issuer certificate'}",
        ]
    return [
        "* ALPN: curl offers h2,http/1.1",
        hello,
        *(f"* TLSv{version} ({way}), TLS handshake, {step}:" for way, step in STEPS),
        f"* SSL connection using TLSv{version} / {CIPHERS[version]} / id-ecPublicKey",
        "* Server certificate:",
        f"*  subject: {distinguished_names.shown(found.subject, '{}={}', '; ')}",
        f"*  start date: {certificates.stamp(found.start)}",
        f"*  expire date: {certificates.stamp(found.end)}",
        f"*  issuer: {issuer}",
        "*  SSL certificate verify ok."
        if request.trusts
        else "*  SSL certificate verify result: unable to get local issuer certificate (20), continuing anyway.",
    ]
