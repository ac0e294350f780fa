"""The access and error logs of nginx."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from typing import TYPE_CHECKING

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339

with lazy_imports(globals()):
    from k8slab.programs.plugins.apps.web.nginx.configuration import Entry
    from k8slab.programs.plugins.apps.web.nginx.variables import expand

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.web.nginx.server import Exchange
    from k8slab.programs.runtime.plugin import ContainerProcess

LOGS = "/var/log/nginx"
ACCESS, ERROR = f"{LOGS}/access.log", f"{LOGS}/error.log"
NOTICE = " [notice] "
COMBINED = (
    '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"'
)
LEVELS = ("debug", "info", "notice", "warn", "error", "crit", "alert", "emerg")
ESCAPES: dict[str, Callable[[str], str]] = {
    "escape=default": lambda value: re.sub(r'["\\\0-\x1f]', lambda found: f"\\x{ord(found[0]):02X}", value) or "-",
    "escape=json": lambda value: json.dumps(value, ensure_ascii=False)[1:-1],
    "escape=none": str,
}
"""The functions that escape variable values, by the `escape=` parameter of `log_format`."""


def is_noted(exchange: Exchange, level: str) -> bool:
    """Return whether `error_log` is configured to record messages of this level."""
    path, *rest = next((each.args for each in exchange.settings("error_log")), (ERROR,))
    least = next((word for word in rest if word in LEVELS), "error")
    return path != "/dev/null" and LEVELS.index(level) >= LEVELS.index(least)


def complaint(exchange: Exchange, text: str, what: str, level: str) -> str:
    """Format a line for the error log. `what` is extra context that precedes the host."""
    request = exchange.request
    now = rfc3339(exchange.site.wall)
    return (
        f"{now[:10].replace('-', '/')} {now[11:19]} [{level}] 29#29: *{exchange.known['connection']} {text}, client: "
        f'{request.client}, server: {exchange.known["server_name"]}, request: "{exchange.known["request"]}", '
        f'{what}host: "{expand("$http_host", {}, request)}"'
    )


def logged(exchange: Exchange) -> tuple[tuple[str, ...], tuple[tuple[str, str], ...]]:
    """Return a request's access log output, as (container log lines, log files to write)."""
    entries = exchange.settings("access_log") or [Entry("access_log", (ACCESS,), "")]
    lines: list[str] = []
    files: list[tuple[str, str]] = []
    formats = {each.args[0]: each.args[1:] for each in exchange.chain[0].all("log_format")}
    for entry in entries:
        unwanted = any(exchange.text(word[3:]) in ("", "0") for word in entry.args if word.startswith("if="))
        if entry.args[0] in ("off", "/dev/null") or unwanted:
            continue
        words = formats.get(entry.args[1] if len(entry.args) > 1 else "combined", (COMBINED,))
        form = "".join(words[words[0] in ESCAPES :])
        line = expand(form, exchange.known, exchange.request, ESCAPES.get(words[0], ESCAPES["escape=default"]))
        path = entry.args[0]
        if path in ("/dev/stdout", "/dev/stderr") or exchange.site.to_log(path):
            lines.append(line)
        else:
            files.append((path, exchange.site.files.get(path, "") + line + "\n"))
    return tuple(lines), tuple(files)


def complained(exchange: Exchange) -> tuple[tuple[str, ...], tuple[tuple[str, str], ...]]:
    """Return a request's error log output, as (container log lines, log files to write)."""
    entries = exchange.settings("error_log")
    path = entries[0].args[0] if entries else "/var/log/nginx/error.log"
    if not exchange.errors or path in ("/dev/stdout", "/dev/stderr", "stderr") or exchange.site.to_log(path):
        return tuple(exchange.errors), ()
    lines = "".join(f"{line}\n" for line in exchange.errors)
    return (), ((path, exchange.site.files.get(path, "") + lines),)


def opened(process: ContainerProcess, folders: tuple[str, ...], now: int) -> tuple[tuple[str, str], ...]:
    """Return the log files that nginx creates at start-up when a volume hides the image's log links.

    The start-up messages then go to those files instead of the container's log.
    """
    hidden = [name for name in (ACCESS, ERROR) if name.startswith(folders)]
    if not hidden:
        return ()
    files = process.files_at(now)
    if f"{LOGS}/" not in folders and not any(path.startswith(f"{LOGS}/") for path in files):
        return ()  # nginx does not create the log directory
    settings = files.get("/etc/nginx/nginx.conf", "")
    names = [name for name in hidden if name in settings]
    if ERROR not in names or process.script is not None:
        return tuple((name, "") for name in names if name not in files)
    told = "".join(f"{line}\n" for _, line in process.logs(now + SECOND) if NOTICE in line)
    program = process.program
    process.program = program.but(logs=tuple(each for each in program.logs if NOTICE not in each[1]))
    return tuple((name, files.get(name, "") + told * (name == ERROR)) for name in names)
