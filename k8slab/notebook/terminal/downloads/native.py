"""Downloads in an installed Python, with httpx."""

from __future__ import annotations

import socket
import threading  # noqa: TID251 (a real download needs a deadline in real time)
from concurrent.futures import Future
from contextlib import closing, suppress

import httpx2 as httpx

from k8slab.base.i18n import _
from k8slab.errors import DownloadError
from k8slab.notebook.terminal.downloads import content_coding, rules
from k8slab.notebook.terminal.downloads.proxy import environment_proxy
from k8slab.notebook.terminal.downloads.rules import Download

_HEADERS = {"User-Agent": "k8slab", "Accept": "*/*", "Accept-Encoding": "identity"}
_CONNECT_SECONDS = 5


def fetch(url: str, follows: bool, is_from_public: bool) -> Download:
    """Send a GET request, and with `follows` also those of its redirects. Raises DownloadError."""
    result: Future[Download | Exception] = Future()
    abandoned = threading.Event()

    def work() -> None:
        try:
            result.set_result(_follow(url, follows, is_from_public, abandoned))
        except Exception as error:  # httpx does not wrap the errors of DNS, IDNA and SOCKS.
            result.set_result(error)

    # A thread keeps the deadline, because httpx limits neither a DNS lookup nor headers that arrive byte by byte.
    threading.Thread(target=work, name="k8slab download", daemon=True).start()
    try:
        found = result.result(rules.MAX_SECONDS)
    except TimeoutError:
        raise rules.too_slow() from None
    finally:
        abandoned.set()
    if isinstance(found, DownloadError):
        raise found
    if isinstance(found, Exception):
        reason = str(found).rstrip(".") or type(found).__name__
        raise DownloadError(_("The request failed: {reason}.").format(reason=reason))
    return found


def _follow(url: str, follows: bool, is_public: bool, abandoned: threading.Event) -> Download:
    for _request in range(rules.MAX_REDIRECTS + 1):
        rules.checked_host(url)
        target, proxy = httpx.URL(url), environment_proxy(url)
        host = target.raw_host.decode()
        addresses = _resolve(host, is_required=proxy is None)
        is_public = rules.check_addresses(host, addresses, is_public)
        found = _get_from_any(target, [host] if proxy else addresses, proxy, abandoned)
        if not (follows and found.location):
            return found._replace(is_public=is_public)
        url = str(target.join(found.location))
    raise DownloadError(_("The server redirected more than {count} times.").format(count=rules.MAX_REDIRECTS))


def _resolve(host: str, is_required: bool) -> list[str]:
    """Return a host's IP addresses, IPv4 first. Behind a proxy, the computer may be unable to resolve public names."""
    try:
        found = socket.getaddrinfo(host, None, type=socket.SOCK_STREAM)
    except OSError:
        if not is_required:
            return []
        text = _("The host {host} was not found. Check the URL and your internet connection.")
        raise DownloadError(text.format(host=host)) from None
    return sorted(dict.fromkeys(str(each[4][0]) for each in found), key=lambda address: ":" in address)


def _get_from_any(url: httpx.URL, addresses: list[str], proxy: str | None, abandoned: threading.Event) -> Download:
    for address in addresses[:-1]:
        with suppress(httpx.ConnectError, httpx.ConnectTimeout):
            return _get(url, address, proxy, abandoned)
    return _get(url, addresses[-1], proxy, abandoned)


def _get(url: httpx.URL, address: str, proxy: str | None, abandoned: threading.Event) -> Download:
    """Send one request to an address that was checked, because a second DNS lookup could return another one."""
    if abandoned.is_set():
        raise rules.too_slow()
    timeout = httpx.Timeout(rules.MAX_SECONDS + 1, connect=_CONNECT_SECONDS).as_dict()
    extensions = {"timeout": timeout, **({} if proxy else {"sni_hostname": url.raw_host.decode()})}
    headers = {"Host": url.netloc.decode(), **_HEADERS}
    request = httpx.Request("GET", url.copy_with(host=address), headers=headers, extensions=extensions)
    # Unlike a client, a transport has no cookies and no authentication.
    with httpx.HTTPTransport(proxy=proxy) as transport, closing(transport.handle_request(request)) as response:
        location = response.headers["Location"] if response.has_redirect_location else ""
        data = b"" if location else _read(response, abandoned)
    data = content_coding.decode(data, response.headers.get("Content-Encoding", ""), url.path.lower().endswith("gz"))
    return Download(response.status_code, data, response.headers.get("Content-Type", ""), location)


def _read(response: httpx.Response, abandoned: threading.Event) -> bytes:
    rules.check_size(int(response.headers.get("Content-Length", 0)))
    data = bytearray()
    for chunk in response.iter_raw():
        data += chunk
        rules.check_size(len(data))
        if abandoned.is_set():
            raise rules.too_slow()
    return bytes(data)
