"""Downloads in the browser site. A command cannot await `fetch()`, so the worker sends a synchronous request."""

from __future__ import annotations

import re
from importlib import import_module

from k8slab.base.i18n import _
from k8slab.errors import DownloadError
from k8slab.notebook.terminal.downloads import rules
from k8slab.notebook.terminal.downloads.rules import Download

_EXAMPLE = re.compile(r"https?://(?:www\.)?(?:k8s|kubernetes)\.io/(?:([a-z]{2}(?:-[a-z]{2})?)/)?examples/(.+)")
_EXAMPLE_SOURCE = "https://raw.githubusercontent.com/kubernetes/website/main/content/{language}/examples/{path}"


def source_of(url: str) -> str:
    """Return the URL to request. An example of kubernetes.io comes from its repository, whose server allows CORS."""
    found = _EXAMPLE.fullmatch(url)
    return _EXAMPLE_SOURCE.format(language=found[1] or "en", path=found[2]) if found else url


def fetch(url: str, follows: bool, is_from_public: bool) -> Download:
    """Send a GET request. The browser always follows redirects, and reveals only the last URL. Raises DownloadError."""
    host = rules.checked_host(url := source_of(url))
    is_public = rules.check_addresses(host, (), is_from_public)
    request = import_module("js").XMLHttpRequest.new()
    try:
        request.open("GET", url, False)
        request.responseType, request.timeout = "arraybuffer", rules.MAX_SECONDS * 1000
        request.send()
    except import_module("pyodide.ffi").JsException as error:
        # Browsers give the same error for CORS and for a failed connection.
        text = _(
            "{host} does not let other web pages read this file (CORS), or is unreachable. Open the URL in a new tab "
            "and save the file. Then upload it: drop it onto the terminal, and use its name instead of the URL."
        )
        raise (rules.too_slow() if error.name == "TimeoutError" else DownloadError(text.format(host=host))) from None
    is_public = rules.check_addresses(rules.checked_host(request.responseURL or url), (), is_public)
    rules.check_size(request.response.byteLength)
    content_type = request.getResponseHeader("Content-Type") or ""
    return Download(request.status, request.response.to_bytes(), content_type, is_public=is_public)
