"""The limits of a download, and the rules for its URLs and IP addresses."""

from __future__ import annotations

from collections.abc import Sequence
from ipaddress import IPv4Address, IPv6Address, ip_address, ip_network
from typing import NamedTuple
from urllib.parse import urlsplit

from k8slab.base.i18n import _
from k8slab.errors import DownloadError

MAX_BYTES, MAX_SECONDS, MAX_REDIRECTS = 30_000_000, 30, 10
_LOCAL_DOMAINS = (".localhost", ".local", ".localdomain", ".internal", ".lan", ".home.arpa")
#: The IPv6 networks whose last 32 bits are an IPv4 address: mapped, compatible and NAT64.
_WITH_IPV4 = tuple(map(ip_network, ("::ffff:0:0/96", "::/96", "64:ff9b::/96")))


class Download(NamedTuple):
    """A server's response. `is_public` says that a public host sent it, or redirected to it."""

    status: int
    data: bytes
    content_type: str = ""
    location: str = ""
    is_public: bool = True


def checked_host(url: str) -> str:
    """Return the host of a URL that may be requested. Raises DownloadError."""
    try:
        parts = urlsplit(url)
        # Browsers read a backslash as a slash and decode a host name, so they could contact another host.
        is_valid = parts.port != 0 and url.isprintable() and not set(parts.netloc) & set("\\% ")
    except ValueError:
        is_valid = False
    if not is_valid or parts.scheme not in ("http", "https") or not parts.hostname:
        raise DownloadError(_("{url} is not a valid HTTP or HTTPS URL.").format(url=repr(url[:200])))
    if "@" in parts.netloc:
        raise DownloadError(_("The URL has a user name or password, and k8slab sends no credentials."))
    return parts.hostname


def check_addresses(host: str, addresses: Sequence[str], is_from_public: bool) -> bool:
    """Check that a host may be contacted, and return whether it is public. Raises DownloadError.

    Args:
        host: The name or IP address in the URL.
        addresses: Its IP addresses; empty if a proxy or the browser resolves the name.
        is_from_public: Whether a public host supplied the URL, in a redirect or in a chart index.
    """
    known = [each for each in map(_address, addresses or [host]) if each is not None]
    public = [_is_public_address(each) for each in known] or [_is_public_name(host)]
    if is_from_public and not all(public):
        raise DownloadError(_("A public host points to {host}, which is a private or local address.").format(host=host))
    if any(each.is_link_local for each in known):
        raise DownloadError(_("{host} is a link-local address, where clouds serve credentials.").format(host=host))
    return any(public)


def _address(text: str) -> IPv4Address | IPv6Address | None:
    try:
        address = ip_address(text)
    except ValueError:
        return None
    if isinstance(address, IPv4Address):
        return address
    is_ipv4 = any(address in network for network in _WITH_IPV4)
    return IPv4Address(address.packed[-4:]) if is_ipv4 else address.sixtofour or address


def _is_public_address(address: IPv4Address | IPv6Address) -> bool:
    return address.is_global and not address.is_multicast and not getattr(address, "is_site_local", False)


def _is_public_name(host: str) -> bool:
    """Judge a name without DNS. A numeric last label is another spelling of an IP address, as in `127.1`."""
    name = host.rstrip(".")
    domain, _dot, top = name.rpartition(".")
    return bool(domain) and name.isascii() and top[:1].isalpha() and not name.endswith(_LOCAL_DOMAINS)


def check_size(size: int) -> None:
    """Raise DownloadError if a file has too many bytes."""
    if size > MAX_BYTES:
        raise DownloadError(_("The file is larger than {size} MB.").format(size=MAX_BYTES // 1_000_000))


def too_slow() -> DownloadError:
    """Return the error for a download that reached the time limit."""
    return DownloadError(_("The download did not finish in {seconds} seconds.").format(seconds=MAX_SECONDS))
