"""Grafana: login, and an HTTP API that lists its provisioned data sources and folders."""

from __future__ import annotations

import json
import re
from dataclasses import dataclass
from typing import Any

from k8slab.kube.api import yaml_reader
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Server, Site, not_implemented
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.plugin import Env, Files
from k8slab.programs.runtime.program import Program

JSON = (("Content-Type", "application/json; charset=UTF-8"),)
PAGE = '<!DOCTYPE html>\n<html lang="en">\n<head><title>Grafana</title></head>\n</html>\n'
COMMIT = "03f502a94d17f7dc4e6c34acdf8428aedd986e4c"
NO_DATABASE = (
    "k8slab: Grafana's external database is not simulated: it does not connect, and /api/health always reports ok"
)


def _sources(site: Site) -> list[dict[str, Any]]:
    """Return the data sources defined in the provisioning directory."""
    folder = (site.env.get("GF_PATHS_PROVISIONING") or "/etc/grafana/provisioning").rstrip("/") + "/datasources/"
    found: list[dict[str, Any]] = []
    for path in sorted(path for path in site.files if path.startswith(folder) and path.endswith((".yaml", ".yml"))):
        try:
            document = yaml_reader.load(str(site.files[path]))
        except yaml_reader.YamlError:
            continue
        listed = document.get("datasources") if isinstance(document, dict) else None
        found += [each for each in listed or () if isinstance(each, dict)]
    return [
        {"id": at, "orgId": 1, "name": each.get("name", ""), "type": each.get("type", ""),
         "access": each.get("access", "proxy"), "url": each.get("url", ""), "isDefault": bool(each.get("isDefault")),
         "readOnly": not each.get("editable", False)} for at, each in enumerate(found, 1)
    ]  # fmt: skip


@dataclass(frozen=True)
class Grafana:
    """A running Grafana server."""

    origin: Origin

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request."""
        return _answer(request, site, self.origin) if request.protocol == "http" else Answer(OTHER)


def _answer(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    version = origin.tag.partition("-")[0] if origin.tag[:1].isdigit() else "12.3.0"
    if request.route == "/api/health":
        health = {"database": "ok", "version": version, "commit": COMMIT}
        return Answer(200, json.dumps(health, indent=2) + "\n", JSON)
    user = site.env.get("GF_SECURITY_ADMIN_USER") or "admin"
    secret = f"{user}:{site.env.get('GF_SECURITY_ADMIN_PASSWORD') or 'admin'}"
    free = site.env.get("GF_AUTH_ANONYMOUS_ENABLED") == "true"
    if request.route == "/login":
        return Answer(200, PAGE, (("Content-Type", "text/html; charset=UTF-8"),))
    if request.login != secret and not free:
        if request.route.startswith("/api/"):
            why = "Invalid username or password" if request.login else "Unauthorized"
            return Answer(401, json.dumps({"message": why, "messageId": "auth.unauthorized", "statusCode": 401}), JSON)
        return Answer(302, '<a href="/login">Found</a>.\n\n', (("Location", "/login"),))
    found: dict[str, Any] = {
        "/api/datasources": _sources(site), "/api/search": [], "/api/folders": [], "/api/org": {"id": 1, "name":
        "Main Org."}, "/api/users": [{"id": 1, "login": user, "email": "admin@localhost", "isAdmin": True}],
    }  # fmt: skip
    if request.route in found and request.method in ("GET", "HEAD"):
        return Answer(200, json.dumps(found[request.route], separators=(",", ":")), JSON)
    if request.route.startswith("/api/"):
        return not_implemented("Grafana", request)
    return Answer(200, PAGE, (("Content-Type", "text/html; charset=UTF-8"),))


def prepare(program: Program, origin: Origin, env: Env, files: Files) -> Program:
    """Return the program with a notice in its log if it is configured to use a database other than SQLite."""
    text = str(files.get(env.get("GF_PATHS_CONFIG", ""), ""))
    section = re.search(r"^\[database\](.*?)(?=^\[|\Z)", text, re.M | re.S)
    settings = dict(re.findall(r"^[ \t]*(type|url)[ \t]*=[ \t]*(\S*)", section[1] if section else "", re.M))
    values = (
        env.get(f"GF_DATABASE_{key.upper()}") or env.get(f"GF_DATABASE_{key.upper()}__FILE") or settings.get(key)
        for key in ("type", "url")
    )
    is_external = any(value and "sqlite3" not in value for value in values)
    return program.but(logs=((0, NO_DATABASE), *program.logs)) if is_external else program


def create(origin: Origin, env: Env, program: Program) -> Server:
    """Return the server."""
    return Grafana(origin)
