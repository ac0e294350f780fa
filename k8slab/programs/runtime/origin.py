"""`Origin`, the image and command line of a program, and formatters for common log formats."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.runtime.exchange import Answer, HTTPRequest

DAYS = "Sun Mon Tue Wed Thu Fri Sat".split()
MONTHS = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split()


class Origin(NamedTuple):
    """A program's origin: the image name in the Pod's spec, the command line, and at its start the mount paths."""

    image: str = ""
    argv: tuple[str, ...] = ()
    mounts: tuple[str, ...] = ()

    @property
    def tag(self) -> str:
        """The image's tag."""
        return self.image.partition("@")[0].rpartition("/")[2].partition(":")[2] or "latest"

    def option(self, *names: str) -> str:
        """Return the value of an option given as `-name value` or `--name=value`, or "" if it is absent."""
        for at, word in enumerate(self.argv):
            found = re.fullmatch(r"--?([\w.-]+)(?:=(.*))?", word, re.DOTALL)
            if found and found[1] in names:
                following = self.argv[at + 1] if at + 1 < len(self.argv) else ""
                return following if found[2] is None else found[2]
        return ""


def own_address(files: Mapping[str, str]) -> str:
    """Return the Pod's IP address from the /etc/hosts line that has its hostname."""
    hostname = files.get("/etc/hostname", "").strip()
    lines = [line.split() for line in files.get("/etc/hosts", "").splitlines()]
    return next((line[0] for line in lines if hostname in line[1:]), "127.0.0.1")


def weekday(wall: int) -> str:
    """Return the abbreviated weekday of a Unix time in microseconds, such as `Thu`."""
    return DAYS[(wall // (86_400 * SECOND) + 4) % 7]


def web_date(wall: int) -> str:
    """Format a time for HTTP headers: `Thu, 01 Jan 2026 00:00:49 GMT`."""
    now = rfc3339(wall)
    return f"{weekday(wall)}, {now[8:10]} {MONTHS[int(now[5:7]) - 1]} {now[:4]} {now[11:19]} GMT"


def time_local(wall: int) -> str:
    """Format a time for web server access logs: `18/Dec/2026:02:52:30 +0000`."""
    now = rfc3339(wall)
    return f"{now[8:10]}/{MONTHS[int(now[5:7]) - 1]}/{now[:4]}:{now[11:19]} +0000"


def common_log(request: HTTPRequest, answer: Answer, wall: int) -> str:
    """Format an access log line in the Common Log Format."""
    size = len(answer.body.encode()) if answer.body else "-"
    asked = f"{request.method} {request.path} HTTP/1.1"
    return f'{request.client} - - [{time_local(wall)}] "{asked}" {answer.status} {size}'


def combined_log(request: HTTPRequest, answer: Answer, wall: int) -> str:
    """Format an access log line in the Combined Log Format, which adds the referrer and user agent."""
    return (
        f'{common_log(request, answer, wall)} "{request.header("Referer", "-")}" "{request.header("User-Agent", "-")}"'
    )


def go_log(wall: int, text: str) -> str:
    """Format a line like Go's `log` package."""
    now = rfc3339(wall)
    return f"{now[:10].replace('-', '/')} {now[11:19]} {text}"


def klog(wall: int, text: str, source: str = "log.go:245", severity: str = "I") -> str:
    """Format a klog line."""
    now = rfc3339(wall)
    return f"{severity}{now[5:7]}{now[8:10]} {now[11:19]}.{wall % SECOND:06d}       1 {source}] {text}"


def klogged(lines: Iterable[str], started: int, until: int) -> list[tuple[int, str]]:
    """Render klog line templates, and return those due by `until` as (Unix microseconds, line).

    Args:
        lines: templates such as `I100 main.go:9] text`: severity, milliseconds after the start, source location,
            message.
        started, until: Unix microseconds.
    """
    found = []
    for line in lines:
        after, _, said = line.partition(" ")
        source, _, text = said.partition("] ")
        at = started + int(after[1:]) * MILLISECOND
        if at <= until:
            found.append((at, klog(at, text, source, after[0])))
    return found


def redis_date(wall: int) -> str:
    """Format a time as Redis logs it: `18 Dec 2026 02:55:53.430`."""
    now = rfc3339(wall)
    return f"{now[8:10]} {MONTHS[int(now[5:7]) - 1]} {now[:4]} {now[11:19]}.{wall % SECOND // MILLISECOND:03d}"


def apache_date(wall: int) -> str:
    """Format a time as Apache logs it: `Fri Dec 18 02:55:53.430123 2026`."""
    now = rfc3339(wall)
    return f"{weekday(wall)} {MONTHS[int(now[5:7]) - 1]} {now[8:10]} {now[11:19]}.{wall % SECOND:06d} {now[:4]}"


def javascript_date(wall: int) -> str:
    """Format a time like JavaScript's toISOString: `2026-12-18T02:55:53.000Z`."""
    return f"{rfc3339(wall)[:19]}.{wall % SECOND // MILLISECOND:03d}Z"


def versions(tag: str, newest: str) -> dict[str, str]:
    """Return the full, minor and major version that an image tag implies.

    `newest` is the version that moving tags such as `latest` point to.

    >>> versions("1.27-alpine", "1.29.4")["version"], versions("latest", "1.29.4")["minor"]
    ('1.27.0', '1.29')
    """
    found = re.match(r"v?(\d+(?:\.\d+){0,2})", tag)
    version = found[1] if found else newest
    if newest == version or newest.startswith(version + "."):
        version = newest
    parts = [*version.split("."), "0", "0"][: max(3, version.count(".") + 1)]
    return {"version": ".".join(parts), "minor": ".".join(parts[:2]), "major": parts[0]}
