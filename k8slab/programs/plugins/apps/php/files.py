"""PHP's functions for files, URLs and processes."""

from __future__ import annotations

import fnmatch
import posixpath
from typing import Any
from urllib.parse import urlsplit

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.plugins.apps.php.state import Library, Machine
from k8slab.programs.plugins.apps.php.values import Array, Kind, Thing, listed, number, text
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, responses
from k8slab.programs.runtime.outcome import Refused

STREAMS = {"php://stdout": 1, "php://output": 0, "php://stderr": 2}
APPEND = 8


class Stream(Thing):
    """An open file: its content, the read position, and the path that writes go to."""

    def __init__(self, path: str, mode: str, text: str = "") -> None:
        super().__init__(Kind("resource"))
        self.path, self.mode, self.text, self.at = path, mode, text, 0


def fetched(machine: Machine, url: str, method: str = "GET", headers: Any = (), body: str = "") -> Answer:
    """Send an HTTP request."""
    parts = urlsplit(url)
    tls = parts.scheme == "https"
    host, port = parts.hostname or "localhost", parts.port or (443 if tls else 80)
    path = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
    machine.flush()
    machine.shell.tick()
    request = HTTPRequest(path, method, tuple(headers), body, host=host, port=port, tls=tls)
    answer = Answer(*machine.shell.ask(queries.Exchange(host, port, request)))
    machine.sleep(2 * MILLISECOND)
    return answer


def _context(value: Any) -> dict[str, Any]:
    """Return the HTTP options of a context from `stream_context_create()`."""
    inner = value.get("http") if isinstance(value, Array) else None
    return dict(inner) if isinstance(inner, Array) else {}


def _fields(value: Any) -> list[tuple[str, str]]:
    lines = value.values() if isinstance(value, Array) else text(value).splitlines()
    pairs = [text(line).partition(":") for line in lines]
    return [(name.strip(), rest.strip()) for name, sign, rest in pairs if sign]


def _read(machine: Machine, name: Any, _: Any = False, context: Any = None, *__: Any) -> Any:
    path = text(name)
    if path.startswith(("http://", "https://")):
        told = _context(context)
        answer = fetched(machine, path, text(told.get("method", "GET")), _fields(told.get("header")),
                         text(told.get("content")))  # fmt: skip
        host = urlsplit(path).hostname
        if answer.status == -1:
            machine.warn(f"file_get_contents(): php_network_getaddresses: getaddrinfo for {host} failed: Name or "
                         "service not known")  # fmt: skip
        reason = "Connection refused" if answer.status == 0 else "Connection timed out"
        if answer.status <= 0:
            why = f"php_network_getaddresses: getaddrinfo for {host} failed: Name or service not known"
            machine.warn(f"file_get_contents({path}): Failed to open stream: {why if answer.status == -1 else reason}")
            return False
        if answer.status >= 400 and not told.get("ignore_errors"):
            line = f"HTTP/1.1 {answer.status} {responses.get(answer.status, '')}"
            machine.warn(f"file_get_contents({path}): Failed to open stream: HTTP request failed! {line}")
            return False
        return answer.body
    if path == "php://input":
        return machine.page.body if machine.page else ""
    if path == "php://stdin":
        return machine.shell.slurp()
    return _held(machine, "file_get_contents", path)


def _held(machine: Machine, function: str, path: str) -> Any:
    full = machine.shell.path(path)
    if full in machine.shell.files and not full.endswith("/"):
        return str(machine.shell.files[full])
    machine.warn(f"{function}({path}): Failed to open stream: No such file or directory")
    return False


def _write(machine: Machine, name: Any, value: Any, flags: int = 0, *_: Any) -> Any:
    said = "".join(map(text, value.values())) if isinstance(value, Array) else machine.text(value)
    return len(said) if _put(machine, "file_put_contents", text(name), said, bool(flags & APPEND)) else False


def _put(machine: Machine, function: str, name: str, said: str, append: bool) -> bool:
    if name in STREAMS:
        _out(machine, STREAMS[name], said)
        return True
    shell, path = machine.shell, machine.shell.path(name)
    try:
        if not shell.files.is_directory(path.rpartition("/")[0] or "/"):
            raise Refused(path, "No such file or directory")
        shell.store(path, (str(shell.files.get(path, "")) if append else "") + said)
    except Refused as refusal:
        machine.warn(f"{function}({name}): Failed to open stream: {refusal.reason}")
        return False
    return True


def _out(machine: Machine, number: int, said: str) -> None:
    """Write to an output stream. In a web request, stdout and stderr go to the log, not to the page."""
    if number != 2 and (not machine.page or not number):
        machine.say(said)
    elif machine.page:
        machine.logged += said.splitlines()
    else:
        machine.flush()
        machine.shell.write(said, 2)


def _open(machine: Machine, name: str, mode: str = "r", *_: Any) -> Any:
    if name in STREAMS or name in ("php://stdin", "php://input"):
        return Stream(name, mode, "" if name in STREAMS else _read(machine, name))
    if name.startswith(("http://", "https://")) or mode[0] == "r":
        found = _read(machine, name) if "://" in name else _held(machine, "fopen", name)
        return False if found is False else Stream(name, mode, found)
    if mode[0] == "w" and not _put(machine, "fopen", name, "", False):
        return False
    return Stream(name, mode)


def _print(machine: Machine, stream: Any, said: Any, *_: Any) -> Any:
    value = machine.text(said)
    return len(value) if _put(machine, "fwrite", stream.path, value, True) else False


def _line(machine: Machine, stream: Stream, *_: Any) -> Any:
    if stream.path == "php://stdin" and not stream.at and not stream.text:
        machine.flush()
        stream.text = machine.shell.slurp()
    if stream.at >= len(stream.text):
        return False
    end = stream.text.find("\n", stream.at) + 1 or len(stream.text)
    found, stream.at = stream.text[stream.at : end], end
    return found


def _piece(machine: Machine, stream: Stream, size: int, *_: Any) -> str:
    found = stream.text[stream.at : stream.at + size]
    stream.at += size
    return found


def _lines(machine: Machine, name: str, flags: int = 0, *_: Any) -> Any:
    found = _read(machine, name)
    if found is False:
        return False
    lines = found.splitlines(keepends=not flags & 2)
    return listed(line for line in lines if line or not flags & 4)


def _remove(machine: Machine, name: str, *_: Any) -> bool:
    path = machine.shell.path(name)
    if path not in machine.shell.files:
        machine.warn(f"unlink({name}): No such file or directory")
        return False
    machine.shell.store(path, None)
    return True


def _make(machine: Machine, name: str, *_: Any) -> bool:
    machine.shell.store(machine.shell.path(name).rstrip("/") + "/", "")
    return True


def _is_folder(machine: Machine, name: Any) -> bool:
    return bool(machine.shell.files.is_directory(machine.shell.path(text(name))))


def _is_file(machine: Machine, name: Any) -> bool:
    return machine.shell.path(text(name)) in machine.shell.files


def _names(machine: Machine, name: str, *_: Any) -> Any:
    folder = machine.shell.path(name).rstrip("/") + "/"
    found = {path[len(folder) :].partition("/")[0] for path in machine.shell.files if path.startswith(folder)} - {""}
    if not found and not _is_folder(machine, name):
        machine.warn(f"scandir({name}): Failed to open directory: No such file or directory")
        return False
    return listed(sorted({".", "..", *found}))


def _globbed(machine: Machine, form: str, *_: Any) -> Array:
    full = machine.shell.path(form)
    hits = sorted(path for path in machine.shell.files if fnmatch.fnmatchcase(path, full))
    return listed(path for path in hits if path.count("/") == full.count("/"))


def _touch(machine: Machine, name: str, *_: Any) -> bool:
    return _put(machine, "touch", name, "", True)


def _process(prints: bool) -> Any:
    def run(machine: Machine, line: str, *_: Any) -> Any:
        machine.flush()
        found = machine.shell.capture(machine.shell.parse_sh(line))
        if prints:
            machine.say(found + "\n")
        return found if prints else found + "\n" if found else None

    return run


def _lookup(machine: Machine, name: str) -> str:
    return machine.shell.ask(queries.AddressOf(name)) or name


def _curl(machine: Machine, url: Any = "") -> Thing:
    return Thing(machine.kinds["stdclass"], {"url": url})


def _curl_setopt(machine: Machine, handle: Thing, option: Any, value: Any) -> bool:
    handle.items[option] = value
    return True


def _curl_setopt_array(machine: Machine, handle: Thing, options: Array) -> bool:
    handle.items.update(options)
    return True


def _curl_exec(machine: Machine, handle: Thing) -> Any:
    told = handle.items
    url, body = text(told.get("url") or told.get("CURLOPT_URL")), told.get("CURLOPT_POSTFIELDS")
    method = text(told.get("CURLOPT_CUSTOMREQUEST")) or ("POST" if body or told.get("CURLOPT_POST") else "GET")
    if isinstance(body, Array):
        body = "&".join(f"{key}={text(value)}" for key, value in body.items())
    address = url if "://" in url else f"http://{url}"
    answer = fetched(machine, address, method, _fields(told.get("CURLOPT_HTTPHEADER")), text(body))
    told["status"], told["error"] = max(answer.status, 0), ""
    if answer.status <= 0:
        parts = urlsplit(address)
        port = parts.port or (443 if parts.scheme == "https" else 80)
        told["error"] = f"Failed to connect to {parts.hostname} port {port} after 0 ms: Couldn't connect to server"
        if answer.status == -1:
            told["error"] = f"Could not resolve host: {parts.hostname}"
        return False
    if told.get("CURLOPT_RETURNTRANSFER"):
        return answer.body
    machine.say(answer.body)
    return True


def _curl_getinfo(machine: Machine, handle: Thing, option: Any = None) -> Any:
    facts = Array({"http_code": handle.items.get("status", 0), "url": handle.items.get("url", "")})
    return facts if option is None else facts["http_code"]


def _socket(machine: Machine, host: str, port: Any = 80, *_: Any) -> Any:
    status = machine.shell.ask(queries.Connect(host, int(number(port))))[0]
    if status <= 0:
        why = f"php_network_getaddresses: getaddrinfo for {host} failed" if status == -1 else "Connection refused"
        machine.warn(f"fsockopen(): Unable to connect to {host}:{text(port)} ({why})")
        return False
    return Stream(f"tcp://{host}", "r")


FILES: Library = {
    "file_get_contents": _read, "file_put_contents": _write, "fopen": _open, "fwrite": _print, "fputs": _print,
    "fgets": _line, "fread": _piece, "file": _lines, "unlink": _remove, "mkdir": _make, "is_dir": _is_folder,
    "feof": lambda machine, stream: stream.at >= len(stream.text), "fclose": lambda machine, stream: True,
    "fflush": lambda machine, stream: True, "is_file": _is_file, "is_readable": _is_file, "scandir": _names,
    "stream_get_contents": lambda machine, stream: _piece(machine, stream, len(stream.text)), "glob": _globbed,
    "file_exists": lambda machine, name: _is_file(machine, name) or _is_folder(machine, name), "touch": _touch,
    "is_writable": lambda machine, name: True, "filesize": lambda machine, name: len(
    str(machine.shell.files.get(machine.shell.path(name), "")).encode()), "getcwd": lambda machine: machine.shell.cwd,
    "basename": lambda machine, name, end="": posixpath.basename(name.rstrip("/")).removesuffix(end),
    "dirname": lambda machine, name, *_: posixpath.dirname(name) or ".", "realpath": lambda machine, name:
    machine.shell.path(name) if _is_file(machine, name) or _is_folder(machine, name) else False,
    "readfile": lambda machine, name, *_: machine.say(text(_read(machine, name))), "shell_exec": _process(False),
    "exec": lambda machine, line, *_: text(_process(False)(machine, line)).rstrip("\n").rpartition("\n")[2],
    "system": _process(True), "passthru": _process(True), "gethostbyname": _lookup, "fsockopen": _socket,
    "sys_get_temp_dir": lambda machine: "/tmp", "chmod": lambda machine, *_: True, "curl_init": _curl,
    "stream_context_create": lambda machine, options=None, *_: options, "curl_setopt": _curl_setopt,
    "curl_exec": _curl_exec,
    "curl_setopt_array": _curl_setopt_array, "curl_getinfo": _curl_getinfo, "curl_close": lambda machine, handle: None,
    "curl_error": lambda machine, handle: handle.items.get("error", ""), "curl_errno": lambda machine, handle:
    7 if handle.items.get("error") else 0,
}  # fmt: skip
