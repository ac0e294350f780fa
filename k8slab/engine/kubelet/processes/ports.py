"""Port conflicts within a Pod. Its containers share ports, so a second server on a port fails to start."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from k8slab.engine.kubelet.pod.container import RUNNING
from k8slab.programs.runtime.program import Program

if TYPE_CHECKING:
    from k8slab.engine.kubelet.pod.container import Container

LISTENS = re.compile(r"(?:listen|bind|addr)[\w.-]*[= ](\[[^\]]+\]|[\w.$()-]+):(\d+)\b")
"""Matches an option with an address and port, such as `--web.listen-address=127.0.0.1:9100`."""
URLS = re.compile(r"--listen-[\w-]+=(\S+)")
LOCAL = re.compile(
    r"(?:--?(?:bind(?:-address)?|host|ip)|-b|-S)[= ]+(127\.[\d.]+\d|localhost|\[::1\])(?::(\d+))?(?![\w.:])"
)
"""Matches options that bind a server to loopback, such as `--host 127.0.0.1` and `-b localhost:8000`."""
EVERYWHERE = ("0.0.0.0", "[::]")


def taken_ports(containers: list[Container], newcomer: Container) -> frozenset[int]:
    """Return the ports that the other containers use or will use on an address that conflicts with `newcomer`."""
    found: set[int] = set()
    for container in containers:
        if container is not newcomer and container.state == RUNNING and container.process is not None:
            for port in container.process.bound(container.process.clock.now):
                own, theirs = (addresses(_words(each.spec), port) for each in (newcomer, container))
                if not own or not theirs or own & theirs:
                    found.add(port)
    return frozenset(found)


def _words(spec: Any) -> tuple[str, ...]:
    return (*(spec.command or ()), *(spec.args or ()))


@lru_cache(maxsize=1024)
def addresses(words: tuple[str, ...], port: int) -> frozenset[str]:
    """Return the addresses to which a command line binds a port; empty means all.

    It is cached because every request needs it.

    >>> addresses(("python", "-m", "http.server", "--bind", "127.0.0.1"), 8000)
    frozenset({'127.0.0.1'})
    >>> addresses(("exporter", "--web.listen-address=127.0.0.1:9100"), 9100)
    frozenset({'127.0.0.1'})
    >>> addresses(("app", "--redis-addr=127.0.0.1:6379"), 8080)
    frozenset()
    """
    line = " ".join(words)
    found = {host for host, own in LISTENS.findall(line) if int(own) == port}
    for urls in URLS.findall(line):
        found.update(re.findall(rf"https?://([\d.]+):{port}\b", urls))
    found.update(
        "127.0.0.1" if host == "localhost" else host for host, own in LOCAL.findall(line) if own in ("", str(port))
    )
    return frozenset() if found & {*EVERYWHERE} else frozenset(found)


def clash(program: Program, taken: frozenset[int]) -> int:
    """Return the first of a program's ports that is already in use, or 0."""
    return next((port for port in program.ports or () if port in taken), 0)
