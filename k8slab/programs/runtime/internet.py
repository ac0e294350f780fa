"""The simulated internet: which public host names resolve.

As in reality, cluster-internal names, example names and obviously fake names do not resolve.
"""

from __future__ import annotations

import re

from k8slab.programs.runtime.exchange import HTTPRequest

PLACEHOLDER_MANIFEST = "# k8slab: downloads are not simulated: write the manifest that belongs here yourself\n"
DOMAINS = frozenset(
    "ai app biz ca ch cloud cn co com de dev edu es eu example fr gg gov in info int io it jp me mil net nl org ru sh "
    "tech uk us xyz ar at au be br cz dk fi hk ie il kr ly mx no nz pl pt ro se sg tr tv tw ua vn za aws cern google "
    "one".split()
)
"""Top-level domains."""
NAMESPACES = {"app": "netlify run vercel", "dev": "cgr go knative pages pkg sigstore tekton workers"}
"""Top-level domains that are also common namespace names, with their only existing domains: `db.dev` means a Service.
"""
MADE_UP = re.compile(
    r"\.svc\.|\.cluster\.[a-z]+$|non-?exist|no-?such|not-?(exist|real|found)|doesnt-?exist|(^|[.-])(invalid|bogus|fake)"
    r"|(?<!^www)\.example\.(com|net|org)$"
)
"""Matches names that do not exist. The reserved example domains have no host other than `www`."""
SPELT = re.compile(r"(?:.*[.-])?(\d{1,3})[.-](\d{1,3})[.-](\d{1,3})[.-](\d{1,3})\.(?:nip|sslip)\.io")
LOCAL = ("localtest.me", "localdev.me", "lvh.me")
"""Domains whose names all resolve to localhost."""


def placeholder_page(request: HTTPRequest) -> str:
    """Return the page that a simulated public host serves."""
    place = f"{'https' if request.tls else 'http'}://{request.host}{request.path}"
    return f"<!doctype html>\n<html>\n<head><title>{place}</title></head>\n<body><h1>{place}</h1></body>\n</html>\n"


def address_of(name: str, usual: str) -> str:
    """Resolve a public host name to an IP address, or to "" if the name does not exist.

    The address is `usual`, unless the name implies one (nip.io). The name has no trailing dot.

    >>> [address_of(name, "x") for name in ("dl.k8s.io", "shop.example.com", "db.dev", "shop.10.0.0.7.nip.io")]
    ['x', '', '', '10.0.0.7']
    """
    if (found := SPELT.fullmatch(name)) and all(int(number) < 256 for number in found.groups()):
        return ".".join(str(int(number)) for number in found.groups())
    if f".{name}".endswith(tuple(f".{each}" for each in LOCAL)):
        return "127.0.0.1"
    rest, _, top = name.rpartition(".")
    if top in NAMESPACES and rest.rpartition(".")[2] not in NAMESPACES[top].split():
        return ""
    return usual if rest and top in DOMAINS and not MADE_UP.search(name) else ""
