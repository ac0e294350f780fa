"""The lines that probes leave in a web server's log.

Probes whose answer cannot change are not simulated (`probes`), so their lines are worked out when somebody reads the
log, from what the server had at each turn.
"""

from __future__ import annotations

import re
from typing import Any

from k8slab.containers.process import PROBE
from k8slab.kubelet.parts import Worker
from k8slab.kubelet.pod.container import Container
from k8slab.kubelet.prober.probes import STARTUP
from k8slab.kubelet.prober.run import port_number
from k8slab.runtime.exchange import HTTPRequest
from k8slab.runtime.resolver import gateway_of

LOGGING = ("nginx", "apache")
"""Servers that log every request, and answer from their files alone."""
MOST = 100
"""Turns of a probe that a log shows. They are the first ones, since a log that somebody follows may only grow."""
ENOUGH = "k8slab: the {} probe goes on; its further requests are not shown."
_PASSED_ON = re.compile(r"^[^#\n]*_pass\b", re.MULTILINE)


def probe_lines(worker: Worker, container: Container, process: Any, until: int) -> list[tuple[int, str]]:
    """What a run of a container logged of its liveness and readiness probes up to a lab time."""
    probes = [each for each in container.probes if each.kind != STARTUP and each.spec.httpGet is not None]
    probes = [each for each in probes if not each.spec.httpGet.host]
    if not probes or process.program.server not in LOGGING or _passes_on(process.files_at(until)):
        return []
    client = worker.ip if worker.pod.spec.hostNetwork else gateway_of(worker.ip)
    lines: list[tuple[int, str]] = []
    for probe in probes:
        get = probe.spec.httpGet
        port, tls = port_number(container.spec, get.port), get.scheme == "HTTPS"
        request = HTTPRequest(get.path or "/", headers=PROBE, client=client, host=worker.ip, port=port, tls=tls)
        turns, unheard = probe.turns_of_run(process.started, until), request._replace(unheard=1)
        own = [(at, line) for at in turns[:MOST] for line in process.exchange(unheard, at, False).log]
        lines += own
        if own and len(turns) > MOST:
            lines.append((turns[MOST], ENOUGH.format(probe.kind.lower())))
    return lines


def _passes_on(files: dict[str, Any]) -> bool:
    """Whether nginx asks others, of whom nobody knows any more what they answered."""
    return any(_PASSED_ON.search(str(text)) for path, text in files.items() if path.startswith("/etc/nginx/"))
