"""HTTP responses as they appear on the wire: status line and headers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.runtime.exchange import TWO, Answer, responses
from k8slab.programs.runtime.numbers_text import encoded_length
from k8slab.programs.runtime.origin import web_date

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

REASONS = {
    302: "Moved Temporarily",
    405: "Not Allowed",
    413: "Request Entity Too Large",
    503: "Service Temporarily Unavailable",
    504: "Gateway Time-out",
}
"""The reason phrases in which nginx differs from the standard."""


def head_of(answer: Answer, shell: Context) -> list[str]:
    """Return a response's status line and headers as they are sent on the wire."""
    headers = headers_of(answer, shell.wall + shell.now)
    if answer.header(TWO):
        return [f"HTTP/2 {answer.status} ", *(f"{name.lower()}: {value}" for name, value in headers if name != TWO)]
    if _is_http_1_0(answer):  # HTTP/1.0 ends the body by closing the connection
        headers = answer.headers
    # compressed on the fly, so the length is unknown
    elif answer.header("Content-Encoding") and not answer.header("Content-Length"):
        place = next((number for number, (name, _) in enumerate(headers) if name == "Connection"), -1)
        headers = (*headers[:place], *(("Transfer-Encoding", "chunked"),) * bool(answer.body), *headers[place:-1])
    return [status_line(answer), *(f"{name}: {value}" for name, value in headers)]


def headers_of(answer: Answer, wall: int) -> tuple[tuple[str, str], ...]:
    """Return a response's headers, plus Date and Content-Length. `wall` is the Unix time in microseconds."""
    names = {name.lower() for name, _ in answer.headers}
    headers = [*([] if "date" in names else [("Date", web_date(wall))]), *answer.headers]
    if "server" in names and "date" not in names:
        headers = [headers[1], headers[0], *headers[2:]]
    if "content-length" not in names and answer.status not in (204, 304):
        headers.append(("Content-Length", str(encoded_length(answer.body))))
    return tuple(headers)


def status_line(answer: Answer) -> str:
    """Return the status line, such as `HTTP/1.1 200 OK`."""
    return f"HTTP/{'1.0' if _is_http_1_0(answer) else '1.1'} {answer.status} {reason(answer)}".rstrip()


def closes_connection(answer: Answer) -> bool:
    """Return whether the server closes the connection after this response."""
    return answer.header("Connection").lower() == "close" or _is_http_1_0(answer)


def _is_http_1_0(answer: Answer) -> bool:
    """Return whether a response comes from a server of Python's standard library, which speaks HTTP/1.0."""
    return answer.header("Server").startswith(("BaseHTTP/", "SimpleHTTP/"))


def reason(answer: Answer) -> str:
    """Return the reason phrase of a response's status."""
    own = REASONS.get(answer.status) if answer.header("Server").startswith("nginx") else None
    return own or responses.get(answer.status, "")
