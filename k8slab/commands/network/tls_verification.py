"""Certificate verification of `curl` and `wget`."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.commands.network.openssl.issuing import is_signed
from k8slab.pki import certificates, distinguished_names, extensions
from k8slab.pki.certificates import Certificate
from k8slab.pki.holder import has_expired
from k8slab.runtime import queries
from k8slab.runtime.exchange import UNTRUSTED, Answer, HTTPRequest
from k8slab.sim.clock import SECOND

if TYPE_CHECKING:
    from k8slab.commands.network.http_client import Url
    from k8slab.runtime.context import Context

OWN_JUDGE = "kube-apiserver"
"""The API server tells by itself whether a client can trust it."""
PUBLIC = "R11"
"""The authority that stands for those on the Internet, which clients trust unless they are given others."""
END = "-----END CERTIFICATE-----"


def refused(shell: Context, url: Url, request: HTTPRequest) -> Answer | None:
    """The failed handshake with a server that a client does not trust; None where it does, or nothing is shown.

    The answer's body says why, its header `Issuer` who signed the certificate.
    """
    ask = request._replace(protocol="tls", port=url.port)
    shown = Answer(*shell.ask(queries.Exchange(url.host, url.port, ask)))
    found = certificates.read(shown.body) if shown.status == 200 else None
    if found is None or found.issuer is None:
        return None
    if OWN_JUDGE in distinguished_names.shown(found.subject):
        why = "certificate has expired" if has_expired(shown.body, shell.wall + shell.now) else ""
    else:
        why = doubt(found, request.trusts or "", shell.wall + shell.now) or misnamed(found, request.host)
    return Answer(UNTRUSTED, why, (("Issuer", distinguished_names.shown(found.issuer, "{}={}", ",")),)) if why else None


def doubt(found: Certificate, trusted: str, wall: int) -> str:
    """Why somebody who trusts these authorities (PEM) does not trust a certificate at a time; "" where they do."""
    assert found.issuer is not None
    known = [each for part in trusted.split(END)[:-1] if (each := certificates.read(part + END))]
    authority = next((each for each in known if each.subject.raw == found.issuer.raw), None)
    is_public = not trusted and distinguished_names.shown(found.issuer).endswith(f"CN = {PUBLIC}")
    if not is_public and (authority is None or not is_signed(found, authority.spki)):
        itself = found.issuer.raw == found.subject.raw
        return "self-signed certificate" if itself else "unable to get local issuer certificate"
    return "certificate has expired" if certificates.moment(found.end).timestamp() < wall / SECOND else ""


def misnamed(found: Certificate, host: str) -> str:
    """Why a certificate is not a host's: its alternative names count, or where it has none its common name."""
    text = "".join(extensions.shown(each, "") for each in found.extensions)
    others = re.findall(r"(?:DNS|IP Address):([^,\s]+)", text)
    names = others or re.findall(r"CN = ([^,]+)", distinguished_names.shown(found.subject))
    if any(name in (host, "*." + host.partition(".")[2]) for name in names):
        return ""
    if names and not others:
        return f"certificate subject name '{names[0]}' does not match target hostname '{host}'"
    return f"no alternative certificate subject name matches target hostname '{host}'"
