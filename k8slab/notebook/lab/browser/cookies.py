"""A cookie jar (RFC 6265). `http.cookiejar` does not fit, because it expires cookies by the real clock."""

from __future__ import annotations

import re
from contextlib import suppress
from email.utils import mktime_tz, parsedate_tz
from math import inf
from typing import NamedTuple
from urllib.parse import SplitResult

MAX_COOKIES, MAX_LENGTH = 100, 4096


class Cookie(NamedTuple):
    """A cookie's value and restrictions. `expires` is in Unix seconds."""

    value: str
    expires: float
    has_subdomains: bool
    is_secure: bool


class CookieJar(dict[tuple[str, str, str], Cookie]):
    """Cookies by domain, path and name."""

    def store(self, url: SplitResult, header: str, now: float) -> None:
        """Apply a `Set-Cookie` header of a response from this URL."""
        (name, equals, value), *rest = (part.strip().partition("=") for part in header.split(";"))
        attributes = {key.lower(): text for key, _, text in rest}
        domain, path = attributes.get("domain", "").lstrip(".").lower(), attributes.get("path", "")
        if not equals or len(header) > MAX_LENGTH or (domain and not f".{url.hostname}".endswith(f".{domain}")):
            return
        path = path if path.startswith("/") else url.path.rpartition("/")[0] or "/"
        self[domain or url.hostname, path, name] = Cookie(
            value, _expiry(attributes, now), bool(domain), "secure" in attributes
        )
        if len(self) > MAX_COOKIES:
            del self[next(iter(self))]

    def header(self, url: SplitResult, now: float) -> str:
        """Return the `Cookie` header for a request, or ""."""
        return "; ".join(
            f"{name}={cookie.value}"
            for (domain, path, name), cookie in self.items()
            if (url.hostname == domain or (cookie.has_subdomains and url.hostname.endswith(f".{domain}")))
            and f"{url.path}/".startswith(path.rstrip("/") + "/")
            and cookie.expires > now
            and (url.scheme == "https" or not cookie.is_secure)
        )


def _expiry(attributes: dict[str, str], now: float) -> float:
    if re.fullmatch(r"-?[0-9]{1,12}", attributes.get("max-age", "")):
        return now + int(attributes["max-age"])
    with suppress(ValueError, OverflowError):
        if date := parsedate_tz(attributes.get("expires", "")):
            return mktime_tz(date)
    return inf
