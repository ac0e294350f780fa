"""The command `curl`."""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.plugins.commands.network import curl_request, curl_tls, http_client
from k8slab.programs.plugins.commands.network.curl_connections import Connections
from k8slab.programs.plugins.commands.network.curl_progress import Meter
from k8slab.programs.plugins.commands.network.curl_request import VERSION, Failure
from k8slab.programs.plugins.commands.network.http_client import MOVED, Options, Url
from k8slab.programs.plugins.commands.network.outside_hosts import final_answer
from k8slab.programs.runtime import http_wire, queries
from k8slab.programs.runtime.entrypoints import replaced
from k8slab.programs.runtime.exchange import (
    EMPTY,
    NO_ANSWER,
    NO_NAME,
    OTHER,
    OUTDATED,
    REFUSED,
    TWO,
    UNTRUSTED,
    Answer,
    HTTPRequest,
)
from k8slab.programs.runtime.numbers_text import encoded_length
from k8slab.programs.runtime.options import unsimulated_notice
from k8slab.programs.runtime.outcome import Refused
from k8slab.programs.runtime.raw_tcp import talk

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, TerminalContext

Argv = list[str]
MAX_REDIRECTS = 50
MAX_RETRIES = 100
TRANSIENT = (408, 429, 500, 502, 503, 504)
HINT = "curl: try 'curl --help' or 'curl --manual' for more information"
DISTRUST = """
More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the webpage mentioned above."""


def curl(shell: TerminalContext, argv: Argv) -> int:
    """Run `curl [options] URL...`, and return the exit code of the last transfer."""
    options = http_client.parse(argv[1:], curl_request.VALUED, curl_request.NAMES)
    if options.has("V", "version"):
        shell.write(f"curl {VERSION} (x86_64-pc-linux-gnu) libcurl/{VERSION} OpenSSL/3.5.4 zlib/1.3.1 nghttp2/1.68.0\n")
        return 0
    if options.has("h", "help"):
        unknown = "Unknown category provided, here is a list of all categories:\n"
        shell.write(unknown if set(options.words) - {"all"} else "Usage: curl [options...] <url>\n")
        return 0
    option, exists = curl_request.unaccepted(options)
    if exists:
        shell.complain(unsimulated_notice("curl", option.partition("=")[0]))
        return 2
    targets = [*options.all("url"), *options.words]
    wrong = curl_request.misused(argv[1:], options) or ("(2) no URL specified" if options.flags and not targets else "")
    if wrong or not targets:
        shell.complain(f"curl: {wrong}\n{HINT}" if wrong else HINT)
        return 2
    code, files, connections = 0, options.all("o", "output"), Connections()
    for target, file in zip(targets, [*files, *[""] * len(targets)], strict=False):  # each -o applies to one URL
        try:
            addresses = [target] if options.has("g", "globoff") else curl_request.numbered(target)
        except Failure as failure:
            return _complain(shell, options, *failure.args)
        for each in addresses:
            # Parallel transfers overlap, so they cannot wait for each other's connections.
            connections = Connections() if options.has("Z", "parallel") else connections
            try:
                code = Transfer(shell, options, curl_request.address(each), file, connections).run()
            except Failure as failure:
                code = _complain(shell, options, *failure.args)
    return code


def older(shell: TerminalContext, argv: Argv) -> int:
    """Run a curl older than 7.66, which accepts any reply as HTTP/0.9.

    Scripts use this to wait for servers such as MySQL.
    """
    return curl(shell, [argv[0], "--http0.9", *argv[1:]] if argv[1:] else argv)


def _complain(shell: Context, options: Options, code: int, text: str) -> int:
    if code and (not options.has("s", "silent") or options.has("S", "show-error")):
        shell.complain(f"curl: ({code}) {text}")
    return code


class Transfer:
    """A curl transfer of one URL.

    Args:
        shell: the shell that runs the command.
        options: the parsed command line.
        url: the URL, which is updated on each redirect.
        file: the output file, or "" for standard output.
        connections: the connections that earlier transfers left open.
    """

    def __init__(self, shell: TerminalContext, options: Options, url: Url, file: str, connections: Connections) -> None:
        self.connections, self.connects = connections, 0
        self.shell, self.options, self.url, self.first = shell, options, url, url
        self.file = file or (http_client.file_of(url, "curl_response") if options.has("O", "remote-name") else "")
        self.most = http_client.patience(options.value("m", "max-time"))
        self.wait = min(http_client.patience(options.value("connect-timeout")), self.most)
        self.follows = options.has("L", "location", "location-trusted", "follow")
        self.heads, self.redirects, self.began, self.took = "", 0, shell.now, 0

    def run(self) -> int:
        """Fetch the URL, retrying as `--retry` specifies, and return the exit code. Raises Failure."""
        shell, options = self.shell, self.options
        if self.url.scheme == "telnet":
            return self._telnet()
        if (socket := options.value("unix-socket")) and shell.path(socket) not in shell.files:
            raise Failure(*self._outcome(Answer(REFUSED)))
        request = curl_request.request_of(shell, options, self.url)
        retries, until = int(options.value("retry") or 0), int(options.value("retry-max-time") or 0) * SECOND
        for turn in range(MAX_RETRIES + 1):
            answer = self._send(request)
            code, text = self._outcome(answer)
            self._write_outputs(answer, code)
            _complain(shell, options, code, text)
            problem = self._problem(answer, code)
            if not problem or turn >= retries or 0 < until <= shell.now - self.began:
                break
            pause, left = int(options.value("retry-delay") or 0) or min(1 << turn, 600), retries - turn
            if not options.has("s", "silent"):
                when = f"Will retry in {pause} second{'s' * (pause != 1)}"
                shell.complain(f"Warning: Problem {problem}. {when}. {left} retr{'y' if left == 1 else 'ies'} left.")
            shell.sleep(max(pause, 0) * SECOND)
        self._write_out(request, answer, code, text)
        return code

    def _problem(self, answer: Answer, code: int) -> str:
        """Return the reason to retry the transfer, or "" if it should not be retried."""
        if code in (6, 28):
            return ": timeout"
        if code == 7 and self.options.has("retry-connrefused"):
            return ": connection refused"
        if answer.status in TRANSIENT:
            return ": HTTP error"
        return "(retrying all errors)" if code and self.options.has("retry-all-errors") else ""

    def _telnet(self) -> int:
        """Connect to `telnet://HOST:PORT`. The connection stays open until the server or `-m` ends it."""
        shell, url = self.shell, self.url
        status, said = (
            shell.ask(queries.Connect(url.host, url.port)) if shell.ask(queries.AddressOf(url.host)) else (NO_NAME, "")
        )
        shell.sleep(self.wait if status == NO_ANSWER else MILLISECOND)
        if self.options.has("v", "verbose"):
            self._print_verbose(HTTPRequest(), Answer(status))
        if status <= 0:
            raise Failure(*self._outcome(Answer(status)))
        for option in self.options.all("t", "telnet-option"):
            if "=" not in option:
                raise Failure(49, f"Syntax error in telnet option: {option}")
            if option.partition("=")[0].upper() not in ("TTYPE", "XDISPLOC", "NEW_ENV", "WS", "BINARY"):
                raise Failure(48, "An unknown option was passed in to libcurl")
        if status == 1 and said:  # a server that sends a greeting disconnects when it gets no reply
            shell.write(said)
            return 0
        text = shell.slurp()
        shell.write(talk(shell, url.host, url.port, text) if text else "")
        if text.split()[-1:] in (["quit"], ["QUIT"], ["exit"]):
            return 0
        if not self.options.has("m", "max-time"):
            shell.block()
        shell.sleep(self.most)
        raise Failure(28, "Time-out")

    def _connect_url(self) -> Url:
        """Return the URL to connect to, after applying the proxy, `--resolve` and `--connect-to`."""
        url, given = self.url, self.shell.vars
        usual = given.get(f"{url.scheme}_proxy") or (given.get("HTTPS_PROXY") if url.scheme == "https" else "")
        direct = (self.options.value("noproxy") or given.get("no_proxy") or given.get("NO_PROXY") or "").split(",")
        proxy = self.options.value("x", "proxy") or usual
        if proxy and not any(each == "*" or f".{url.host}".endswith("." + each.strip(". ")) for each in direct):
            return http_client.url_of(proxy)
        for entry in self.options.all("resolve", "connect-to"):
            host, port, other, number = [*entry.split(":"), "", "", ""][:4]
            if host in (url.host, "*", "") and port in (str(url.port), ""):
                return url._replace(host=other or url.host, port=int(number) if number.isdecimal() else url.port)
        return url._replace(host="localhost") if url.host.endswith(".localhost") else url

    def _send(self, request: HTTPRequest) -> Answer:
        """Send the request, and follow redirects if -L is given."""
        shell, options, began = self.shell, self.options, self.shell.now
        self.url, self.heads, self.redirects, self.connects = self.first, "", 0, 0
        most = int(options.value("max-redirs") or -1)
        meter = Meter(shell, options)
        for self.redirects in range((most if 0 <= most < MAX_REDIRECTS else MAX_REDIRECTS) + 1):
            answer = self._exchange(request)
            is_local = answer.status == REFUSED and self.url.host.endswith(".localhost")
            if answer.status > 0 or self._connect_url() == self.url or is_local:
                answer = final_answer(shell, self.url, request, answer, self.follows, meter.report)
            if options.has("v", "verbose"):
                self._print_verbose(request, answer)
            self.heads += "\r\n".join([*http_wire.head_of(answer, shell), "", ""]) if answer.status > 0 else ""
            if not self._follows(answer):
                break
            request = self._redirected(request, answer)
        self.took = shell.now - began
        size = 0 if request.method == "HEAD" or answer.status <= 0 else encoded_length(answer.body)
        meter.end(size, len(request.body))
        return answer

    def _exchange(self, request: HTTPRequest) -> Answer:
        """Send one request, on an open connection if there is one."""
        request = request._replace(connection=self.connections.take(self.url))
        answer = http_client.send(self.shell, self._connect_url(), request, self.wait, self.most, name=self.url.host)
        is_aborted = answer.status >= 400 and self.options.has("f", "fail")
        self.connections.release(self.url, request, answer, is_aborted)
        if answer.status > 0 and not self.connections.was_reused:
            self.connects += 1
        return answer

    def _follows(self, answer: Answer) -> bool:
        return answer.status in MOVED and bool(answer.header("Location")) and self.follows

    def _redirected(self, request: HTTPRequest, answer: Answer) -> HTTPRequest:
        """Return the request that follows a redirect. Credentials and cookies are not sent to another host."""
        self.url = url = http_client.moved(self.url, answer.header("Location"))
        gone = () if url.host == self.first.host else ("authorization", "cookie")
        if answer.status in (301, 302, 303) and request.method == "POST":
            request = request._replace(method=self.options.value("X", "request") or "GET", body="")
            gone = (*gone, "content-length", "content-type")
        own = url.host == self.first.host and request.header("Host") != self.first.shown
        headers = [(name, url.shown if name == "Host" and not own else value) for name, value in request.headers]
        sent = tuple(each for each in headers if each[0].lower() not in gone)
        return request._replace(path=url.path, headers=sent, tls=url.scheme == "https")

    def _is_open(self) -> bool:
        """Return whether a TCP connection can be established."""
        return bool(self.shell.ask(queries.Connect(*self._connect_url()[1:3]))[0] > 0)

    def _print_verbose(self, request: HTTPRequest, answer: Answer) -> None:
        """Print the verbose output of `-v`."""
        shell, url, place = self.shell, self.url, self._connect_url()
        if self.connections.was_reused and answer.status > 0:
            reused = f"* Reusing existing {url.scheme}: connection with host {url.host}"
            shell.complain("\n".join([reused, *self._exchanged(request, answer)[1:]]))
            return
        address = shell.ask(queries.AddressOf(place.host))
        if not address:
            shell.complain(f"* Could not resolve host: {place.host}")
            return
        lines = [f"* Host {url.host}:{url.port} was resolved.", f"* IPv4: {address}"] * (address != url.host)
        lines.append(f"*   Trying {address}:{place.port}...")
        if answer.status in (REFUSED, NO_ANSWER) and not self._is_open():
            lines += [f"* connect to {address} port {place.port} failed: Connection refused"] * (not answer.status)
        elif url.scheme == "https":
            lines += curl_tls.told(shell, place, request._replace(host=url.host), answer.status, answer.body)
        if answer.status > 0 or (answer.status in (REFUSED, NO_ANSWER, EMPTY) and self._is_open()):
            lines.append(f"* Connected to {url.host} ({address}) port {place.port}")
            lines += self._exchanged(request, answer) if url.scheme != "telnet" else ()
        if answer.status <= 0:
            lines += [
                f"* {self._outcome(answer)[1].splitlines()[0]}",
                f"* closing connection #{self.connections.number}",
            ]
        shell.complain("\n".join(dict.fromkeys(lines)))

    def _exchanged(self, request: HTTPRequest, answer: Answer) -> list[str]:
        version = "2" if answer.header(TWO) else request.version.replace("2", "1.1")
        sent = (f"{request.method} {request.path} HTTP/{version}", *map(": ".join, request.headers), "")
        lines = [
            f"* using HTTP/{'2' if version == '2' else '1.x'}",
            *(f"> {line}" for line in sent),
            "* Request completely sent off",
        ]
        if answer.status > 0:
            lines += [f"< {line}" for line in (*http_wire.head_of(answer, self.shell), "")]
            number = self.connections.number
            kept = f"* Connection #{number} to host {self.url.host} left intact"
            lines.append(kept if self.connections.is_kept else f"* shutting down connection #{number}")
        return lines

    def _outcome(self, answer: Answer) -> tuple[int, str]:
        """Return the exit code and the error message."""
        options, url = self.options, self.url
        if self._follows(answer):
            return 47, f"Maximum ({self.redirects}) redirects followed"
        if answer.status >= 400 and options.has("f", "fail", "fail-with-body"):
            return 22, f"The requested URL returned error: {answer.status}"
        if answer.status > 0:
            return 0, ""
        if answer.exits is not None or answer.status == EMPTY:
            return 52, "Empty reply from server"
        if answer.status == OTHER and url.scheme == "https":
            return 35, "TLS connect error: error:0A00010B:SSL routines::wrong version number"
        if answer.status == OTHER:
            return (0, "") if options.has("http0.9") else (1, "Received HTTP/0.9 when not allowed")
        if answer.status == NO_ANSWER:
            return 28, self._timeout_message(answer)
        doubt = answer.body or "unable to get local issuer certificate"
        place = self._connect_url()
        url = url if self.options.has("resolve") else place
        return {
            REFUSED: (7, f"Failed to connect to {url.host} port {url.port} after 1 ms: Could not connect to server"),
            NO_NAME: (6, f"Could not resolve host: {place.host}"),
            OUTDATED: (35, "TLS connect error: error:0A00042E:SSL routines::tlsv1 alert protocol version"),
            UNTRUSTED: (60, f"SSL{'' if 'subject name' in doubt else ' certificate problem'}: {doubt}{DISTRUST}"),
        }[answer.status]

    def _timeout_message(self, answer: Answer) -> str:
        """Return the timeout message for the phase that timed out."""
        url, waited = self.url, self.wait // MILLISECOND
        if answer.body == http_client.RESOLVING:
            return f"Resolving timed out after {self.most // MILLISECOND} milliseconds"
        if answer.body == http_client.READING:
            return f"Operation timed out after {self.most // MILLISECOND} milliseconds with 0 bytes received"
        if self.options.has("connect-timeout", "m", "max-time"):
            return f"Connection timed out after {waited} milliseconds"
        return f"Failed to connect to {url.host} port {url.port} after {waited} ms: Could not connect to server"

    def _write_outputs(self, answer: Answer, code: int) -> None:
        """Write the headers, body and cookies to their destinations. Raises Failure."""
        options = self.options
        if options.has("D", "dump-header"):
            self._save(options.value("D", "dump-header"), self.heads)
        shown = answer.status > 0 and (not code or options.has("fail-with-body")) and not options.has("I", "head")
        data = answer.body.encode("utf-8", "surrogateescape") if shown else b""
        data = http_client.decoded(data, answer.header("Content-Encoding")) if options.has("compressed") else data
        text = self.heads * options.has("i", "include", "show-headers", "I", "head")
        if text or shown:
            folder = options.value("output-dir")
            name = f"{folder}/{self.file}" if folder and self.file else self.file
            self._save(name or "-", text + data.decode("utf-8", "surrogateescape"))
        if options.has("c", "cookie-jar"):
            self._save(options.value("c", "cookie-jar"), curl_request.jar(self.shell, options, self.url, answer))

    def _save(self, name: str, text: str) -> None:
        try:
            http_client.save(self.shell, name, text, self.options.has("create-dirs"))
        except Refused as refusal:
            if not self.options.has("s", "silent"):
                self.shell.complain(f"Warning: Failed to open the file {name}: {refusal.reason}")
            raise Failure(23, f"client returned ERROR on write of {encoded_length(text)} bytes") from None

    def _write_out(self, request: HTTPRequest, answer: Answer, code: int, text: str) -> None:
        """Print the `-w` (--write-out) format with its variables filled in."""
        shell, form, place = self.shell, self.options.value("w", "write-out"), self._connect_url()
        if not form:
            return
        form = re.sub(r"[\r\n]", "", shell.files.get(shell.path(form[1:]), "")) if form[0] == "@" else form
        status, took, there = f"{max(answer.status, 0):03d}", self.took / SECOND, answer.status > 0
        size = encoded_length(answer.body) if there and request.method != "HEAD" else 0
        times = {"total": took, "namelookup": 0.000218, "connect": 0.000412 * there, "redirect": 0}
        times |= {"pretransfer": 0.00045 * there, "appconnect": 0.00043 * request.tls, "starttransfer": took * there}
        location = answer.header("Location") * (answer.status in MOVED)
        values = {
            "http_code": status, "response_code": status, "size_download": size, "size_upload": len(request.body),
            "content_type": answer.header("Content-Type"),
            "remote_ip": shell.ask(queries.AddressOf(place.host)) if there else "",
            "remote_port": place.port, "url": self.first.text, "url_effective": self.url.text, "method": request.method,
            "redirect_url": location and http_client.moved(self.url, location).text, "num_redirects": self.redirects,
            "exitcode": code, "errormsg": text.partition("\n")[0], "scheme": self.url.scheme,
            "http_version": "2" if answer.header(TWO) else "1.1" if there else "0",
            "speed_download": int(size / (took or 1)), "size_header": len(self.heads),
            "num_connects": self.connects or int(there and not self.connections.was_reused),
            **{f"time_{name}": f"{value:.6f}" for name, value in times.items()},
        }  # fmt: skip
        numbers = {"http_code": int(status), "response_code": int(status)}
        values["json"] = json.dumps(dict(sorted((values | numbers).items())), separators=(",", ":"))
        form = re.sub(r"%header\{([\w-]+)\}", lambda found: answer.header(found[1]), form)
        form = form.replace("\\n", "\n").replace("\\t", "\t").replace("\\r", "\r")
        shell.write(re.sub(r"%\{(\w+)\}", lambda found: str(values.get(found[1], "")), form))


def entrypoint(shell: Context, argv: Argv) -> int:
    """Run the entrypoint of curlimages/curl: the first argument if it is a command, and otherwise curl."""
    words = argv[1:]
    known = words and (shell.commands is None or words[0].rpartition("/")[2] in shell.commands)
    return replaced(shell, words if known else ["curl", *words])
