"""The `monolith` sample of introductory courses, which is later split into `hello` and `auth`.

Logging in returns a signed token that gives access to `/secure`. The health endpoints are on a separate port, and their
status can be toggled.
"""

from __future__ import annotations

import hmac
import json
from base64 import urlsafe_b64encode
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin, web_date

TEXT = (("Content-Type", "text/plain; charset=utf-8"),)
LOGIN = "user:password"
LIFETIME = 72 * 3600
"""The lifetime of a token, in seconds."""
HEALTH = ("/healthz", "/readiness")


def monolith(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request. `hello` has no `/login`, and `auth` has only `/login`."""
    health = (origin.option("health") or ":81").rpartition(":")[2]
    if str(request.port) == health:
        answer = _health(request, site)
    else:
        answer = _page(request, site, origin)
    agent = request.header("User-Agent")
    line = f'{request.client} - - [{web_date(site.wall)}] "{request.method} {request.path} HTTP/1.1" {agent}'
    return answer._replace(log=(line,))


def _health(request: HTTPRequest, site: Site) -> Answer:
    switch = request.route.removesuffix("/status")
    if switch not in HEALTH:
        return Answer(404, "404 page not found\n", TEXT)
    sick = site.memory.get(switch, False)
    if switch == request.route:
        return Answer(503 if sick else 200)
    site.memory[switch] = not sick
    return Answer(200)


def _page(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    name = origin.image.rpartition("/")[2].partition(":")[0]
    secret = origin.option("secret") or "secret"
    if request.route == "/version":
        return Answer(200, json.dumps({"version": _version(origin)}, separators=(",", ":")) + "\n", TEXT)
    if request.route == "/login" and "hello" not in name:
        if request.login != LOGIN:
            return Answer(401, "authorization failed\n", TEXT)
        return Answer(
            200, json.dumps({"token": _token(secret, site.wall // SECOND)}, separators=(",", ":")) + "\n", TEXT
        )
    if "auth" in name:
        return Answer(404, "404 page not found\n", TEXT)
    if request.route == "/secure" and not _is_valid_token(request.header("Authorization"), secret):
        return Answer(401, "authorization failed\n", TEXT)
    return Answer(200, '{"message":"Hello"}\n', TEXT)


def _version(origin: Origin) -> str:
    return origin.tag if origin.tag != "latest" else "1.0.0"


def _token(secret: str, now: int) -> str:
    """Return a JWT signed with HMAC-SHA256."""
    claims = {"email": "user@example.com", "exp": now + LIFETIME, "iat": now, "iss": "auth.service", "sub": "user"}
    signed = ".".join(_encoded(part) for part in ({"alg": "HS256", "typ": "JWT"}, claims))
    return f"{signed}.{_signature(signed, secret)}"


def _encoded(part: dict[str, Any]) -> str:
    return urlsafe_b64encode(json.dumps(part, separators=(",", ":")).encode()).decode().rstrip("=")


def _signature(signed: str, secret: str) -> str:
    return urlsafe_b64encode(hmac.digest(secret.encode(), signed.encode(), "sha256")).decode().rstrip("=")


def _is_valid_token(authorization: str, secret: str) -> bool:
    signed, _, signature = authorization.removeprefix("Bearer ").rpartition(".")
    return hmac.compare_digest(signature.encode(), _signature(signed, secret).encode())
