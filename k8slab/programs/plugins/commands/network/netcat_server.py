"""The servers of `nc -l` and `socat TCP-LISTEN:...`."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import TYPE_CHECKING

from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import EMPTY, OTHER, Answer, HTTPRequest, Site
from k8slab.programs.runtime.filesystem import MARK
from k8slab.programs.runtime.interaction import at_terminal
from k8slab.programs.runtime.outcome import Interrupted
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.raw_tcp import talk
from k8slab.programs.runtime.sockets import ACCEPTED

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext, TerminalContext


@dataclass(frozen=True)
class Netcat:
    """The server that `nc -l` starts.

    Attributes:
        text: the data that it sends to a client.
        stays: whether it keeps listening after a client, because of -k or a shell loop.
        into: the file that receives its output, or "" for the container's log.
    """

    text: str
    stays: bool
    into: str = ""

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Send the text to the client, and print what the client sent."""
        if request.protocol == "http" and not request.path:
            return Answer(200)  # the client only checks whether the port is open
        if request.protocol not in ("text", "http"):
            return Answer(OTHER)
        answer, heard = Answer(200, self.text), request.body
        if request.protocol == "http":
            lines = (f"{request.method} {request.path} HTTP/1.1", *map(": ".join, request.headers), "", request.body)
            answer, heard = self.page(), "\r\n".join(lines)
        if not self.stays:
            return answer._replace(files=((ACCEPTED, f"{request.port} {heard}"),))
        if self.into:
            return answer._replace(files=((self.into, site.files.get(self.into, "") + heard),))
        return answer._replace(log=tuple(heard.rstrip("\r\n").splitlines()))

    def page(self) -> Answer:
        """Parse the text as an HTTP response, as a web client would."""
        head, _, body = self.text.replace("\r\n", "\n").partition("\n\n")
        first = re.match(r"HTTP/1\.\d (\d{3})", head)
        if first is None:
            return Answer(OTHER if self.text else EMPTY, self.text)
        headers = tuple(
            (name.strip(), value.strip()) for name, _, value in (line.partition(":") for line in head.split("\n")[1:])
        )
        return Answer(int(first[1]), body, headers)


@dataclass(frozen=True)
class Forwarding:
    """A proxy to another server, started by `socat TCP-LISTEN:PORT,fork TCP:HOST:PORT`."""

    host: str
    port: int

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Forward a request to the target server."""
        sent = request._replace(host=self.host, port=self.port)
        return Answer(*site.ask(queries.Exchange(self.host, self.port, sent)))._replace(log=(), files=(), exits=None)


def forward(shell: JobContext, argv: list[str], listening: str) -> int:
    """Run a listening `socat` that passes each connection to another server or to a command."""
    port, *options = re.split(r"[:,]", listening)[1:]
    other = next(word for word in (*argv[1:], "-") if word != listening and not re.match(r"-.", word))
    target = re.fullmatch(r"(?i)tcp[46]?(?:-connect)?:([^:]+):(\d+).*", other)
    if target is None:
        command = re.fullmatch(r"(?i)(exec|system):(.*)", other)
        words = ["sh", "-c", command[2].strip("'\"")] if command else []
        return listen(shell, argv, int(port), words, "fork" in options)
    program = Program(
        ready_after=0,
        ports=(int(port),),
        memory="1Mi",
        cpu=0,
        stop_code=143,
        server=Forwarding(target[1], int(target[2])),
    )
    shell.emit("serve", program, argv)
    shell.block()
    return 0


def listen(shell: JobContext, argv: list[str], port: int, command: list[str], keeps: bool) -> int:
    """Run `nc -l`, which sends its standard input or the output of its command (`-e`).

    With `keeps`, it keeps listening after a client.
    """
    stays = keeps or bool(shell.repeats)
    if command:
        words = tuple((("text", word, True),) for word in command)
        text = shell.printed(("cmd", (), words, (), shell.line))
    else:
        text = shell.stdin or ""
    target = shell.outputs.get(1)
    server = Netcat(text, stays, target[1] if isinstance(target, tuple) else "")
    program = Program(ready_after=0, ports=(port,), memory=0, cpu=0, stop_code=None, server=server)
    shell.emit("serve", program, argv)
    for at, path, said in () if stays else shell.coming[shell.seen :]:
        if path == ACCEPTED and str(said).startswith(f"{port} "):
            shell.sleep(max(0, at - shell.now))
            shell.emit("quit", program)
            shell.write("" if command else str(said).partition(" ")[2])
            return 0
    if stays and not keeps and not server.into and _wait_for_file_change(shell):
        shell.emit("quit", program)
        return 0
    shell.block()
    return 0


def _wait_for_file_change(shell: JobContext) -> bool:
    """Sleep until another process changes a file, and return whether one does.

    Only then is it visible that a loop iterates once per client.
    """
    shell.emit("follow", "")
    changes = (at for at, path, _ in shell.coming[shell.seen :] if at > shell.now and not path.endswith(MARK))
    if (at := next(changes, None)) is not None:
        shell.sleep(at - shell.now)
    return at is not None


def converse(shell: TerminalContext, host: str, port: int, telnet: bool, udp: bool = False) -> None:
    """Send lines from a terminal until the server or the user ends the connection.

    Unanswered input is sent again with the next line.
    """
    if not at_terminal(shell):
        return
    held = ""
    while True:
        try:
            line = shell.readline()
        except Interrupted:
            return
        if not line:
            return
        if line.strip().lower() == "quit":
            if telnet:
                shell.write("Connection closed by foreign host\n")
            return
        held += line if line.endswith("\n") else line + "\n"
        if re.match(r"(GET|HEAD|POST|PUT|DELETE|OPTIONS) ", held) and not held.endswith("\n\n"):
            continue
        if said := talk(shell, host, port, held, udp):
            shell.write(said)
            # Only HTTP/1.1 keeps the connection open by default. A request without a version is older than 1.0.
            old = said.startswith("HTTP/") and "HTTP/1.1" not in held.partition("\n")[0]
            if old or re.search(r"^\S+ \S+ HTTP/1\.0|^connection: close", held, re.IGNORECASE | re.MULTILINE):
                shell.write("Connection closed by foreign host\n" * telnet)
                return
            held = ""
