"""The proxy settings of the real computer's environment."""

from __future__ import annotations

import contextlib
from ipaddress import ip_address, ip_network
from urllib.parse import urlsplit
from urllib.request import getproxies_environment, proxy_bypass_environment  # type: ignore[attr-defined]


def environment_proxy(server: str) -> str | None:
    """Return the proxy that HTTPS_PROXY or HTTP_PROXY names for a server, unless it is local or in NO_PROXY."""
    url, proxies = urlsplit(server), getproxies_environment()
    proxy: str | None = proxies.get(url.scheme)
    excluded = proxies.get("no", "").replace("*.", ".")
    if not proxy or url.hostname == "localhost" or proxy_bypass_environment(url.netloc, {"no": excluded}):
        return None
    for network in ("127.0.0.0/8", "::1", *excluded.split(",")):
        with contextlib.suppress(ValueError):  # Either may be a name instead of an address.
            if ip_address(url.hostname) in ip_network(network.strip(), strict=False):
                return None
    return proxy if "://" in proxy else f"http://{proxy}"
