"""The HTTPS server of `agnhost webhook` and `agnhost crd-conversion-webhook`."""

from __future__ import annotations

import json
from dataclasses import dataclass

from k8slab.programs.plugins.apps.samples.agnhost import subcommand
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.plugin import Files
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.servers import giving_up
from tests.upstream.images.webhooks import HANDLERS


@dataclass(frozen=True)
class WebhookServer:
    """A server that presents a certificate, and passes each review to the handler of its path."""

    subcommand: str
    certificate: str

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request."""
        if request.protocol == "tls":
            return Answer(200, self.certificate)
        if request.protocol != "http":
            return Answer(OTHER)
        if request.route == "/readyz":
            return Answer(200, "ok")
        handler = HANDLERS[self.subcommand].get(request.route)
        if handler is None:
            return Answer(404, "404 page not found\n")
        if request.header("Content-Type") != "application/json":
            return Answer(200)
        review = json.loads(request.body)
        asked = review.pop("request")
        reply = handler(asked)
        return Answer(200, json.dumps({**review, "response": {"uid": asked["uid"], **reply.fields}}), took=reply.delay)


def prepare(program: Program, origin: Origin, files: Files) -> Program:
    """Return the server's program, which fails if its certificate or key is not mounted."""
    certificate = origin.option("tls-cert-file")
    for path in (certificate, origin.option("tls-private-key-file")):
        if path not in files:
            return giving_up(program, f"open {path}: no such file or directory")
    server = WebhookServer(subcommand(origin), str(files[certificate]))
    return program.but(ports=(int(origin.option("port") or 443),), tls=True, server=server)
