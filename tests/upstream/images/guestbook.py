"""`agnhost guestbook`: a key-value store whose front end writes to a primary and reads from its replicas."""

from __future__ import annotations

import json
from dataclasses import dataclass
from urllib.parse import parse_qsl, urlsplit

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.context import JobContext
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin, own_address
from k8slab.programs.runtime.program import Program

BACKENDS = {"set": "agnhost-primary", "get": "agnhost-replica"}
"""The Service to which the front end sends each command."""
REGISTRATION_SECONDS = 15
BACKEND_FAILED = Answer(417, "a backend did not respond\n")


def _get(ask: queries.Ask, host: str, port: int, path: str) -> Answer:
    return Answer(*ask(queries.Exchange(host, port, HTTPRequest(path, host=host, port=port))))


@dataclass(frozen=True)
class Guestbook:
    """The server of all three roles. `initial` has the entries that a replica received when it registered."""

    backend_port: int
    initial: tuple[tuple[str, str], ...]

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request."""
        query = urlsplit(request.path).query
        values = dict(parse_qsl(query))
        entries = site.memory.setdefault("entries", dict(self.initial))
        replicas = site.memory.setdefault("replicas", [])
        if request.route == "/register":
            replicas.append(values["host"])
            return _json(data=entries)
        if request.route == "/get":
            return _json(data=entries.get(values["key"], "") if "key" in values else entries)
        if request.route == "/set":
            entries[values["key"]] = values.get("value", "")
            is_replicated = all(_get(site.ask, each, self.backend_port, request.path).status > 0 for each in replicas)
            return _json(message="Updated") if is_replicated else BACKEND_FAILED
        if request.route == "/guestbook" and values.get("cmd") in BACKENDS:
            answer = _get(site.ask, BACKENDS[values["cmd"]], self.backend_port, f"/{values['cmd']}?{query}")
            return Answer(200, answer.body) if answer.status > 0 else BACKEND_FAILED
        return Answer(404)


def _json(**fields: object) -> Answer:
    return Answer(200, json.dumps(fields, separators=(",", ":")))


def _register(shell: JobContext, primary: str, port: int) -> dict[str, str] | None:
    """Register as a replica, and return the primary's entries, or None if it does not respond in time."""
    for _ in range(REGISTRATION_SECONDS):
        answer = _get(shell.ask, primary, port, f"/register?host={own_address(shell.files)}")
        if answer.status == 200:
            return json.loads(answer.body)["data"]
        shell.sleep(SECOND)
    return None


def run(shell: JobContext, origin: Origin) -> int:
    """Start the server. A replica first registers with its primary."""
    backend_port, primary = int(origin.option("backend-port") or 6379), origin.option("replicaof")
    entries = _register(shell, primary, backend_port) if primary else {}
    if entries is None:
        shell.complain(f"cannot register with {primary}")
        return 1
    server = Guestbook(backend_port, tuple(entries.items()))
    shell.emit("serve", Program(0, (int(origin.option("http-port") or 80),), server=server), list(origin.argv))
    shell.block()
    return 0
