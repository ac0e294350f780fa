"""Inline commands: Redis's replies to lines typed into `nc` or `telnet`."""

from __future__ import annotations

import json
import re
import shlex
from typing import TYPE_CHECKING, Any

from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

_QUOTED = re.compile(r"""'[^']*'|"(?:\\.|[^"\\])*"?""")
_ESCAPES = {r"\n": "\n", r"\r": "\r", r"\t": "\t"}


def send(shell: Context, host: str, port: int, lines: list[str]) -> str:
    """Send each line as a command, and return the replies in the wire format."""
    login: dict[str, str] = {}
    return "".join(_reply(shell, host, port, line, login) for line in lines if line.strip())


def _reply(shell: Context, host: str, port: int, line: str, login: dict[str, str]) -> str:
    """Return the reply to one line. A successful AUTH updates ``login``, which the following lines use."""
    try:
        argv = shlex.split(_QUOTED.sub(_unescaped, line))
    except ValueError:
        return "-ERR Protocol error: unbalanced quotes in request\r\n"
    request = HTTPRequest(protocol="redis", body=json.dumps({"argv": argv, **login}), host=host, port=port)
    answer: Answer = shell.ask(queries.Exchange(host, port, request))
    try:
        reply = _encoded(json.loads(answer.body)) if answer.status > 0 else ""
    except ValueError:
        return ""  # the server uses another protocol
    if reply == "+OK\r\n" and argv[0].upper() == "AUTH":
        login["user"], login["auth"] = ["", *argv[1:]][-2:]
    return reply


def _unescaped(quoted: re.Match[str]) -> str:
    """Replace the escape sequences that Redis reads in double quotes, and a shell does not."""
    text = quoted[0]
    return re.sub(r"\\.", lambda one: _ESCAPES.get(one[0], one[0]), text) if text[0] == '"' else text


def _encoded(reply: Any) -> str:
    """Encode a reply in Redis's wire format (RESP)."""
    if reply is None:
        return "$-1\r\n"
    if isinstance(reply, dict):
        return f"-{reply['error']}\r\n" if "error" in reply else f"+{reply['status']}\r\n"
    if isinstance(reply, list):
        return f"*{len(reply)}\r\n" + "".join(map(_encoded, reply))
    if isinstance(reply, int):
        return f":{reply}\r\n"
    return f"${len(str(reply).encode())}\r\n{reply}\r\n"
