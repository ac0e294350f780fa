"""The connections that one run of `curl` keeps open between its requests."""

from __future__ import annotations

from k8slab.programs.plugins.commands.network.http_client import Url
from k8slab.programs.runtime.exchange import Answer, Connection, HTTPRequest
from k8slab.programs.runtime.http_wire import closes_connection


class Connections:
    """The open connections, by scheme, host and port.

    Attributes:
        number: curl's number for the connection of the last request, counted from 0.
        was_reused, is_kept: whether that connection was open before the request, and whether it still is.
    """

    def __init__(self) -> None:
        self._open: dict[tuple[str, str, int], tuple[int, Connection]] = {}
        self._count = self.number = 0
        self.was_reused = self.is_kept = False

    def take(self, url: Url) -> Connection:
        """Return the connection for a request to a URL, which is a new one if none is open."""
        self.number, connection = self._open.pop(url[:3], (self._count, Connection()))
        return connection

    def release(self, url: Url, request: HTTPRequest, answer: Answer, is_aborted: bool) -> None:
        """Keep the connection of a response, unless the transfer was aborted or either side has closed it."""
        carried = answer.connection.requests if answer.connection else 1
        self.was_reused = carried > 1
        if not self.was_reused:
            self.number, self._count = self._count, self._count + 1
        server_closes = closes_connection(answer) or 0 < answer.max_requests <= carried
        self.is_kept = not (is_aborted or request.closes_connection or server_closes)
        if self.is_kept and answer.connection:
            self._open[url[:3]] = self.number, answer.connection
