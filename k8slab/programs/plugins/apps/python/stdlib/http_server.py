"""The `http.server` module, from which scripts build web servers."""

from __future__ import annotations

import io
import operator
from email.message import Message
from html import escape
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from types import MappingProxyType
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.plugins.apps.python.limits import ordinary
from k8slab.programs.plugins.apps.python.tracebacks import told
from k8slab.programs.plugins.apps.python.values import Walked
from k8slab.programs.plugins.apps.web.directory_server import Folder
from k8slab.programs.runtime.exchange import EMPTY, Answer, HTTPRequest, Site
from k8slab.programs.runtime.numbers_text import encoded_length
from k8slab.programs.runtime.origin import MONTHS, web_date
from k8slab.programs.runtime.outcome import FOREVER, Leave

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session


def access_line(request: HTTPRequest, status: int, wall: int, size: str = "-") -> str:
    """Format a line of `http.server`'s access log."""
    now = rfc3339(wall)
    stamp = f"{now[8:10]}/{MONTHS[int(now[5:7]) - 1]}/{now[:4]} {now[11:19]}"
    return f'{request.client} - - [{stamp}] "{request.method} {request.path} HTTP/1.1" {status} {size}'


class Stream(io.BytesIO):
    """A handler's `wfile`, whose content stays readable after it is closed."""

    ATTRIBUTES = ("writelines", "flush", "closed")

    @property
    def text(self) -> str:
        """The text that was written."""
        return self.getvalue().decode("utf-8", "replace")

    def writelines(self, lines: Any) -> None:
        """Write several byte strings."""
        super().writelines(lines)

    def flush(self) -> None:
        """Do nothing, because the stream is not buffered."""

    def close(self) -> None:
        """Do nothing, so that the content stays readable."""


class Handler(Walked):
    """The `BaseHTTPRequestHandler` class. Scripts subclass it and define methods such as `do_GET`."""

    server_version, protocol_version = "BaseHTTP/0.6", "HTTP/1.0"
    default_request_version, close_connection = "HTTP/0.9", True
    responses = MappingProxyType({status: (status.phrase, status.description) for status in HTTPStatus})
    error_message_format = BaseHTTPRequestHandler.error_message_format
    error_content_type = BaseHTTPRequestHandler.error_content_type

    def __init__(self, *_: Any) -> None:
        """Do nothing. Unlike in Python, the request is handled after the constructor returns."""

    def _begin(self, request: HTTPRequest, session: Session, server: Any = None) -> None:
        self.path, self.command, self.request_version = request.path, request.method, "HTTP/1.1"
        self.requestline = f"{request.method} {request.path} HTTP/1.1"
        self.sys_version = f"Python/{session.version}"
        self.headers = Message()
        for name, value in request.headers:
            self.headers[name] = value
        self.client_address, self.server = (request.client, request.client_port), server
        self.rfile, self.wfile = io.BytesIO(request.body.encode("utf-8", "surrogateescape")), Stream()
        self._request, self._session = request, session
        self._status, self._fields = 0, []  # type: int, list[tuple[str, str]]

    def send_response(self, code: int, message: str | None = None) -> None:
        """Log the request, and send the status line and the `Server` and `Date` headers."""
        self.log_request(code)
        self.send_response_only(code, message)
        self.send_header("Server", self.version_string())
        self.send_header("Date", self.date_time_string())

    def send_response_only(self, code: int, message: str | None = None) -> None:
        """Send only the status line."""
        self._status = int(code)

    def version_string(self) -> str:
        """Return the value of the `Server` header."""
        return f"{self.server_version} {self.sys_version}"

    def address_string(self) -> str:
        """Return the client's IP address."""
        return self.client_address[0]

    def date_time_string(self, timestamp: float | None = None) -> str:
        """Format a time for an HTTP header, by default the current time."""
        return web_date(self._session.wall if timestamp is None else int(timestamp * SECOND))

    def log_date_time_string(self) -> str:
        """Return the current time in the log's format."""
        return access_line(self._request, 0, self._session.wall).partition("[")[2].partition("]")[0]

    def log_request(self, code: Any = "-", size: Any = "-") -> None:
        """Write a line for a request to the log."""
        said = str(int(code)) if isinstance(code, HTTPStatus) else str(code)
        self.log_message('"%s" %s %s', self.requestline, said, str(size))

    def log_error(self, form: str, *values: Any) -> None:
        """Log an error."""
        self.log_message(form, *values)

    def log_message(self, form: str, *values: Any) -> None:
        """Write to the log."""
        head = f"{self.address_string()} - - [{self.log_date_time_string()}] "
        self._session.stderr.write(head + form % values + "\n")

    def send_header(self, name: str, value: Any) -> None:
        """Add a response header."""
        self._fields.append((name, str(value)))

    def end_headers(self) -> None:
        """End the headers. This does nothing, because the response is sent as a whole."""

    flush_headers = end_headers

    def send_error(self, code: int, message: str | None = None, explain: str | None = None) -> None:
        """Send an error page."""
        number = int(code)
        short, long = next((words for each, words in self.responses.items() if each == number), ("???", "???"))
        said = short if message is None else message
        self.log_error("code %d, message %s", number, said)
        self.send_response(code, message)
        self.send_header("Connection", "close")
        facts = {"code": number, "message": escape(said, quote=False),
                 "explain": escape(long if explain is None else explain, quote=False)}  # fmt: skip
        body = (self.error_message_format % facts).encode("utf-8", "replace")
        self.send_header("Content-Type", self.error_content_type)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)


class Files(Handler):
    """The `SimpleHTTPRequestHandler` class, which serves the files of a directory."""

    server_version = "SimpleHTTP/0.6"

    def __init__(self, *_: Any, directory: Any = ".") -> None:
        self.directory = str(directory)

    def do_GET(self) -> None:
        """Send the file or directory listing at the request's path."""
        shell = self._session.shell
        folder = Folder(shell.path(self.directory).rstrip("/"))
        status, body, fields = folder.found(self._request._replace(path=self.path), Site(shell.vars, shell.files))
        if status == 404:
            self.send_error(404, "File not found")
            return
        self.send_response(status)
        for name, value in (*fields, ("Content-Length", encoded_length(body))):
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body.encode("utf-8", "surrogateescape"))

    do_HEAD = do_GET


class Server(Walked):
    """The `HTTPServer` class for scripts."""

    session: Any = None

    def __init__(self, address: tuple[str, int], handler: Any, *more: Any) -> None:
        self.server_address, self.RequestHandlerClass = (address[0] or "0.0.0.0", address[1]), handler
        self.server_port, self._stops = operator.index(address[1]), FOREVER

    def serve_forever(self, *interval: Any, **named: Any) -> None:
        """Serve requests until `shutdown` is called."""
        self.session.listen(self.server_port, self, lambda: self._stops, host=self.server_address[0])

    def answer(self, request: HTTPRequest) -> Answer:
        """Run the script's handler for a request. An exception in the handler closes the connection."""
        session, handler = self.session, self.RequestHandlerClass()
        handler._begin(request, session, self)
        act = getattr(handler, f"do_{request.method}", None)
        try:
            if act is None:
                handler.send_error(501, f"Unsupported method ('{request.method}')")
            else:
                act()
        except (SystemExit, Leave) as leave:
            said = next(iter(leave.args), None)
            code = said if isinstance(said, int) else int(said is not None)
            return Answer(handler._status or EMPTY, handler.wfile.text, tuple(handler._fields), exits=code)
        except Exception as error:
            if not ordinary(error):
                raise
            line = "-" * 40 + "\n"
            about = f"Exception occurred during processing of request from {handler.client_address}\n"
            session.stderr.write(line + about + told(session, error, above="") + line)
            if not handler._status:
                return Answer(EMPTY)
        return Answer(handler._status or EMPTY, handler.wfile.text, tuple(handler._fields))

    def shutdown(self) -> None:
        """Make `serve_forever` return."""
        self._stops = self.session.shell.now

    def server_close(self) -> None:
        """Do nothing, because there is no socket to close."""

    handle_request = serve_forever

    def __enter__(self) -> Server:
        return self

    def __exit__(self, *error: object) -> None:
        """Do nothing, because there is no socket to close."""
