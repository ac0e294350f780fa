"""`agnhost nettest`, which counts the requests of its peers. This version does not contact peers itself."""

from __future__ import annotations

import json

from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.plugin import Files
from k8slab.programs.runtime.program import Program


class Nettest:
    """The server, on which `/write` counts a sender and `/read` returns the counts."""

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request."""
        received = site.memory.setdefault("received", {})
        if request.route == "/read":
            return Answer(200, json.dumps({"Hostname": site.hostname, "Received": received}))
        if request.route != "/write":
            return Answer(404)
        source = json.loads(request.body)["Source"]
        if not request.unheard:
            received[source] = received.get(source, 0) + 1
        return Answer(200, json.dumps({"Hostname": site.hostname}))


def prepare(program: Program, origin: Origin, files: Files) -> Program:
    """Return the server's program."""
    return program.but(ports=(int(origin.option("port") or 8080),), server=Nettest())
