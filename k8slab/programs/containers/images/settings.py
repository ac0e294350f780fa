"""Port settings of large servers whose simulations do not parse their whole configuration."""

from __future__ import annotations

import re
from collections.abc import Iterable

from k8slab.programs.containers.images.repository import Image
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.registry import server_spec

DATABASES = ("mssql", "mysql", "postgres")
SERVERS = frozenset((*DATABASES, "caddy", "grafana"))
NUMBER = re.compile(r"(?<![\w.])\d{2,5}(?![\w.])")
OWN_PORT = re.compile(r"(?:PGPORT|TCP_PORT|PORT_NUMBER|\bport|^-p)\s*[=\s]\s*(\d{2,5})\b", re.M)
"""Matches the few settings that set a database's own port; its other variables often belong to its clients."""
PREFIX = re.compile(r"--prefix=[\"']?(/[\w/-]*\w)")


def has_settings(image: Image) -> bool:
    """Return whether an image is such a server. nginx and sample apps are not, because a wrong port there is a fault to
    find.
    """
    server = image.program.server
    is_named = isinstance(server, str) and server in SERVERS
    return is_named or bool(server_spec(server).administered) or "jenkins" in image.binaries


def adjusted(program: Program, expected: Iterable[int], settings: Iterable[str]) -> Program:
    """Return the program with the extra ports that its settings name, and its paths under Jenkins' `--prefix`.

    Args:
        program: the image's program.
        expected: the ports that its container declares, and those of its probes.
        settings: the container's arguments, its variables as NAME=VALUE, and the files of its volumes.

    >>> adjusted(Program(ports=(3000,)), [3001, 4000], ["http_port = 3001"]).ports
    (3000, 3001)
    """
    text = "\n".join(settings)
    named = set(map(int, (OWN_PORT if program.server in DATABASES else NUMBER).findall(text)))
    ports = dict.fromkeys((*(program.ports or ()), *(port for port in expected if port in named)))
    below = "".join(PREFIX.findall(text)[:1]) if program.server is None else ""
    return program.but(
        ports=tuple(ports),
        paths={below + path: status for path, status in program.paths.items()},
        pages={below + path: page for path, page in program.pages.items()},
    )
