"""The lines that probes leave in a web server's log.

Probes whose result cannot change are not simulated (`probes`). Their log lines are generated when the log is read, from
the server's files at the time of each probe.
"""

from __future__ import annotations

import re
from typing import Any

from k8slab.engine.kubelet.interfaces import Worker
from k8slab.engine.kubelet.pod.container import Container
from k8slab.engine.kubelet.prober.probes import STARTUP
from k8slab.engine.kubelet.prober.run import follow, request_of, url
from k8slab.programs.runtime.exchange import Answer, HTTPRequest
from k8slab.programs.runtime.resolver import gateway_of

LOGGING = ("nginx", "apache")
"""Servers that log every request and serve only static files."""
MOST = 100
"""The number of runs of a probe that a log shows. The first runs are kept, because a followed log may only grow."""
ENOUGH = "k8slab: the {} probe continues; its further requests are not shown."
_PASSED_ON = re.compile(r"^[^#\n]*_pass\b", re.MULTILINE)


def probe_lines(worker: Worker, container: Container, process: Any, until: int) -> list[tuple[int, str]]:
    """Return the access log lines for a container's liveness and readiness probes up to a lab time."""
    probes = [each for each in container.probes if each.kind != STARTUP and each.spec.httpGet is not None]
    probes = [each for each in probes if not each.spec.httpGet.host]
    if not probes or process.program.server not in LOGGING or _is_proxy(process.files_at(until)):
        return []
    client = worker.ip if worker.pod.spec.hostNetwork else gateway_of(worker.ip)
    lines: list[tuple[int, str]] = []
    for probe in probes:
        request = request_of(probe.spec.httpGet, container, worker.ip)._replace(client=client)
        turns, unheard = probe.turns_of_run(process.started, until), request._replace(unheard=1)
        address = url(probe.spec.httpGet, container, worker.ip)
        own = [(at, line) for at in turns[:MOST] for line in _logged(process, address, unheard, at)]
        lines += own
        if own and len(turns) > MOST:
            lines.append((turns[MOST], ENOUGH.format(probe.kind.lower())))
    return lines


def _logged(process: Any, address: str, first: HTTPRequest, at: int) -> list[str]:
    """Return the log lines for one run of a probe, which has a request for each redirect that it follows."""
    lines: list[str] = []

    def send(request: HTTPRequest) -> tuple[Answer, str]:
        answer = process.exchange(request, at, False)
        lines.extend(answer.log)
        return answer, ""

    follow(address, first, send)
    return lines


def _is_proxy(files: dict[str, Any]) -> bool:
    """Return whether nginx proxies requests, in which case past responses cannot be reconstructed."""
    return any(_PASSED_ON.search(str(text)) for path, text in files.items() if path.startswith("/etc/nginx/"))
