"""The checks against cross-site request forgery and DNS rebinding, for the gradebook on the instructor's computer.

A hub does not use them: its proxy may change the Host header, and its forms have an XSRF token.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

#: The port is free, because an SSH tunnel can have another one than the server.
_LOOPBACK = re.compile(r"(localhost|127(\.[0-9]{1,3}){3}|\[::1\])(:[0-9]+)?")
_OTHER_HOST = (
    "This request names another host, so it was refused. Open the address that `k8slab gradebook` has printed. "
    "From another computer, use an SSH tunnel and `localhost`."
)
_OTHER_ORIGIN = (
    "This form came from another origin, so nothing was changed. Open the address that `k8slab gradebook` has "
    "printed, and use the form there."
)


def refusal(method: str, host: str, headers: Mapping[str, str]) -> str:
    """Return why a request is refused, or "". A script that names no origin is accepted."""
    if not _LOOPBACK.fullmatch(host.lower()):
        return _OTHER_HOST
    own = f"http://{host.lower()}"
    # Browsers send "none" for a request that the user has started, and "same-site" for another port.
    is_own = headers.get("Sec-Fetch-Site", "none") in ("same-origin", "none") and headers.get("Origin", own) == own
    return "" if is_own or method == "GET" else _OTHER_ORIGIN
