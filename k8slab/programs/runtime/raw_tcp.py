"""Raw TCP sessions for `nc`, `telnet` and `/dev/tcp`: handwritten HTTP or other line protocols."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from k8slab.programs.runtime import queries
from k8slab.programs.runtime.console import EOF, TEXT, Arrival, Input
from k8slab.programs.runtime.exchange import Answer, HTTPRequest
from k8slab.programs.runtime.http_wire import head_of
from k8slab.programs.runtime.registry import plugins

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context


class Conversation(Input):
    """An input stream from a remote peer. `sent` holds the sent text that has no reply yet."""

    __slots__ = ("sent", "shell")

    def __init__(self, shell: Any) -> None:
        super().__init__([], False)
        self.shell, self.sent = shell, ""

    def close(self) -> None:
        """Close the sending side of the connection."""


class Connection(Conversation):
    """A script's open TCP connection. Written text is delivered when the script next reads."""

    __slots__ = ("host", "port")

    def __init__(self, shell: Context, host: str, port: int) -> None:
        super().__init__(shell)
        self.host, self.port = host, port

    def following(self) -> Arrival | None:
        """Return the next input, first fetching the reply to any text that was sent."""
        if self.sent and super().following() is None:
            text, self.sent = self.sent, ""
            answer = talk(self.shell, self.host, self.port, text)
            self.arrivals.append(Arrival(self.shell.now, TEXT, answer))
            if not answer or answer.startswith("HTTP/"):
                self.arrivals.append(Arrival(self.shell.now, EOF))
        return super().following()


def talk(shell: Context, host: str, port: int, text: str, udp: bool = False) -> str:
    """Send text over an open connection or as a UDP datagram, and return the reply."""
    request = HTTPRequest(protocol="text", body=text, host=host, port=port, udp=udp)
    lines = text.splitlines()
    found = re.fullmatch(r"([A-Z]+) (\S+)(?: HTTP/(1\.[01]))?", lines[0].strip()) if lines else None
    found = found if found and found[2].startswith("/") else None
    # Strict servers reject an HTTP/1.1 request without a Host header.
    if udp or not found or (found[3] == "1.1" and "\nhost:" not in text.lower()):
        answer = Answer(*shell.ask(queries.Exchange(host, port, request)))
        if answer.status > 0:
            return answer.body
    if udp:
        return ""
    if found:
        return _http(shell, host, port, HTTPRequest(found[2], found[1], version=found[3] or "1.0"), lines[1:])
    return next(filter(None, (send(shell, host, port, lines) for send in plugins().line_protocols.values())), "")


def _http(shell: Context, host: str, port: int, asked: HTTPRequest, lines: list[str]) -> str:
    head, _, body = "\n".join(line.strip() for line in lines).partition("\n\n")
    pairs = [line.partition(":") for line in head.splitlines() if ":" in line]
    headers = tuple((name.strip(), value.strip()) for name, _, value in pairs)
    named = next((value for name, value in headers if name.lower() == "host"), host)
    request = asked._replace(headers=headers, body=body, host=named.partition(":")[0], port=port)
    answer: Answer = shell.ask(queries.Exchange(host, port, request))
    if answer.status <= 0:
        return ""
    return "\r\n".join([*head_of(answer, shell), "", answer.body])
