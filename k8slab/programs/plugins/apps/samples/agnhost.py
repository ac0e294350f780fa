"""agnhost: the test program of Kubernetes, whose subcommands its documentation uses."""

from __future__ import annotations

import json
import re
from dataclasses import dataclass
from typing import TYPE_CHECKING
from urllib.parse import parse_qs

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.base.sim.timestamps import rfc3339_micro
from k8slab.programs.plugins.apps.web.directory_server import Folder
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import NO_ANSWER, NO_NAME, OTHER, REFUSED, Answer, HTTPRequest, Site
from k8slab.programs.runtime.numbers_text import duration
from k8slab.programs.runtime.origin import Origin, klog
from k8slab.programs.runtime.program import Program

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

SICK_AFTER = 10 * SECOND
"""The uptime after which `liveness` returns status 500."""
TEXT = (("Content-Type", "text/plain; charset=utf-8"),)
WHOLE = (
    "netexec", "serve-hostname", "liveness", "test-webserver", "porter", "pause", "connect", "entrypoint-tester",
    "grpc-health-checking", "help",
)  # fmt: skip
NOT_SIMULATED = """
    audit-proxy crd-conversion-webhook external-metrics fake-gitserver fake-registry-server guestbook h2c-server
    inclusterclient invalid-conntrack-state-server logs-generator mounttest mtlsclient mtlsserver net nettest
    no-snat-test no-snat-test-proxy nonewprivs podcertificatesigner port-forward-tester resource-consumer-controller
    stress tcp-reset test-service-account-issuer-discovery webhook
""".split()
"""The real program's other subcommands."""
TOLD = {"dns-suffix": "search", "dns-server-list": "nameserver", "etc-hosts": ""}
"""The subcommands that print resolver settings, each with its keyword in `/etc/resolv.conf` ("" for the hosts file)."""


def ports(origin: Origin, env: dict[str, str]) -> tuple[int, ...]:
    """Return the ports that a subcommand listens on."""
    action = subcommand(origin)
    if action == "netexec":
        http = int(origin.option("http-port") or 8080)
        return (http, int(origin.option("udp-port") or 8081))
    if action == "porter":
        return tuple(int(found[1]) for name in env if (found := re.fullmatch(r"SERVE_(?:TLS_)?PORT_(\d+)", name)))
    if action == "grpc-health-checking":
        return (int(origin.option("port") or 5000), int(origin.option("http-port") or 8080))
    usual = {"serve-hostname": 9376, "liveness": 8080, "test-webserver": 80, "nettest": 8080, "guestbook": 80}
    return (int(origin.option("port", "http-port") or usual[action]),) if action in usual else ()


def subcommand(origin: Origin) -> str:
    """Return the subcommand in the command line."""
    return next(
        (word for word in origin.argv[1:] if not word.startswith("-")), "help" if len(origin.argv) > 1 else "pause"
    )


def prepare(program: Program, origin: Origin, env: dict[str, str]) -> Program | None:
    """Return the program for a command line, or None for a subcommand that runs once and exits."""
    action = subcommand(origin)
    if action in NOT_SIMULATED:
        program = program.but(ports=ports(origin, env), logs=((0, _notice(action)),))
        return program if program.ports else program.but(runs_for=50_000, exit_code=1)
    if action not in WHOLE and action not in TOLD:
        said = f'Error: unknown command "{action}" for "app"\nRun \'app --help\' for usage.'
        return program.but(ports=(), runs_for=50_000, exit_code=1, logs=tuple((0, line) for line in said.split("\n")))
    if action == "connect" or action in TOLD or {"-h", "--help"} & set(origin.argv):
        return None
    listening = ports(origin, env)
    lines: tuple[str, ...] = ()
    if action == "netexec":
        lines = (f"Started HTTP server on port {listening[0]}", f"Started UDP server on port  {listening[1]}")
    elif action == "serve-hostname":
        lines = (f"Serving on port {listening[0]}.",)
    elif action == "entrypoint-tester":
        words = " ".join(origin.argv)
        return program.but(ports=(), runs_for=50_000, logs=((0, f"[{words}]"),))
    elif action == "pause":
        lines = ("Paused",)
    logs = tuple((50_000, line if action == "pause" else "{klog}" + line) for line in lines)
    return program.but(ports=listening, logs=logs, grpc=action == "grpc-health-checking")


def _notice(action: str) -> str:
    return not_simulated(f"k8slab: `agnhost {action}` is not simulated. `agnhost help` lists the subcommands that are.")


@dataclass(frozen=True)
class Agnhost:
    """An agnhost subcommand that runs a server."""

    origin: Origin

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request."""
        action = subcommand(self.origin)
        if action == "netexec":
            http_port, udp_port = ports(self.origin, {})
            if request.port != (udp_port if request.udp else http_port):
                return Answer(REFUSED)
        if request.udp:
            return _datagram(request, site, self.origin)
        if request.protocol != "http":
            return Answer(OTHER)
        if action in NOT_SIMULATED:
            return Answer(501, _notice(action) + "\n", TEXT)
        if action == "liveness":
            return _liveness(request, site)
        if action == "serve-hostname":
            line = klog(site.wall, f"HTTP request from {request.peer}")
            return Answer(200, site.hostname, TEXT, (line,))
        if action == "porter":
            text = site.env.get(f"SERVE_PORT_{request.port}") or site.env.get(f"SERVE_TLS_PORT_{request.port}", "")
            return Answer(200, text, (("Content-Type", "text/html; charset=utf-8"),) if text.startswith("<") else TEXT)
        if action == "test-webserver":
            return Folder("/").answer(request, site)._replace(log=())
        return _netexec(request, site, self.origin)


def _datagram(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a UDP datagram, which only `netexec` and `serve-hostname --udp` receive."""
    action = subcommand(origin)
    if action == "serve-hostname" and {"--udp", "--udp=true"} & set(origin.argv):
        return Answer(200, site.hostname)
    if action != "netexec":
        return Answer(REFUSED)
    text = request.body.strip().lower()
    if text.startswith("echo "):
        return Answer(200, text.removeprefix("echo "))
    reply = {"hostname": site.hostname, "clientip": request.peer}.get(text)
    return Answer(200, reply) if reply else Answer(NO_ANSWER)


def _liveness(request: HTTPRequest, site: Site) -> Answer:
    """Serve the `liveness` subcommand, which the Kubernetes task on liveness probes uses."""
    up = site.wall - site.started
    if request.route == "/started":
        return Answer(200, str(up // SECOND), TEXT)
    if up > SICK_AFTER:
        return Answer(500, f"error: {up / SECOND:.6f}", TEXT)
    return Answer(200, "ok", TEXT)


def _netexec(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    form = f"{request.body}&{request.path.partition('?')[2]}"
    query = {name: each[0] for name, each in parse_qs(form, keep_blank_values=True).items()}
    route, status, text, exits = request.route, 200, "", None
    if route in ("/hostname", "/hostName"):
        text = site.hostname
    elif route == "/serverport":
        text = str(request.port)
    elif route == "/clientip":
        text = request.peer
    elif route == "/echo":
        text, status = query.get("msg", ""), _number(query.get("code", ""), 200)
    elif route == "/header":
        text = request.header(query.get("key", ""))
    elif route in ("/exit", "/shutdown"):
        exits = _number(query.get("code", ""), 0)
        status = 200 if query.get("timeout") else REFUSED  # Without a timeout, the process exits before it responds.
    elif route in ("/healthz", "/readyz"):
        pass
    elif route == "/dial":
        return _dial(query, site)
    elif route == "/redirect":
        return Answer(_number(query.get("code", ""), 302), "", (("Location", query.get("location", "/")),))
    elif route == "/shell":
        return Answer(501, not_simulated("k8slab: agnhost's /shell runs no commands here: use kubectl exec\n"), TEXT)
    else:  # agnhost routes every other path to its root handler.
        request, now = request._replace(path="/"), rfc3339_micro(site.wall)
        text = f"NOW: {now[:10]} {now[11:26]} +0000 UTC m=+{(site.wall - site.started) / SECOND:.9f}"
    line = klog(site.wall, f"GET {request.path}")
    took = (
        duration(query["timeout"]) if exits is not None and re.fullmatch(r"\d+[ms]*", query.get("timeout", "")) else 0
    )
    return Answer(status, text, TEXT, (line,) if route != "/healthz" else (), exits=exits, took=took)


def _number(text: str, otherwise: int) -> int:
    return int(text) if re.fullmatch(r"\d{1,3}", text) else otherwise


def _dial(query: dict[str, str], site: Site) -> Answer:
    """Handle `/dial`: send requests to another agnhost, and return its responses."""
    host, port = query.get("host", ""), _number(query.get("port", "")[:5], 0) or int(query.get("port") or 8080)
    path = "/" + (query.get("request") or "hostname")
    request, attempt = HTTPRequest(path, host=host, port=port), f'Get "http://{host}:{port}{path}": dial tcp'
    if query.get("protocol", "").lower() == "udp":
        request, attempt = request._replace(protocol="text", body=path[1:], udp=True), f"read udp {host}:{port}"
    tries = min(_number(query.get("tries", ""), 1), 50)
    found: dict[str, list[str]] = {}
    for _ in range(tries if site.ask is not None else 0):
        answer = site.ask(queries.Exchange(host, port, request))
        if answer.status > 0:
            found.setdefault("responses", []).append(answer.body)
        else:
            why = {NO_NAME: "no such host", NO_ANSWER: "i/o timeout"}.get(answer.status, "connection refused")
            found.setdefault("errors", []).append(f"{attempt}: {why}")
    return Answer(200, json.dumps(found, separators=(",", ":")), TEXT)


def _settings(resolver: str, word: str) -> str:
    found = [value for line in resolver.splitlines() if word and line.startswith(word) for value in line.split()[1:]]
    return ",".join(found) + "\n" if word else ""


def agnhost(shell: Context, argv: list[str]) -> int:
    """Run agnhost as a command, such as `agnhost connect HOST:PORT` or a subcommand that serves."""
    if len(argv) == 1 or argv[1] in ("help", "-h", "--help"):
        names = "".join(f"  {name}\n" for name in sorted({*WHOLE, *TOLD}))
        shell.write(f"Usage:\n  app [command]\n\nAvailable Commands:\n{names}")
        return 0
    origin = Origin("", tuple(argv))
    made = prepare(Program(ready_after=0, memory="10Mi", cpu=1, server=Agnhost(origin)), origin, shell.vars)
    if made is not None:
        for _, line in made.logs:
            shell.write(line.replace("{klog}", klog(shell.wall + shell.now, "")) + "\n")
        if made.runs_for is None:
            shell.emit("serve", made.but(logs=()), argv)
            shell.block()
        return made.exit_code
    if (action := subcommand(origin)) in TOLD:
        shell.write(_settings(str(shell.files.get("/etc/resolv.conf", "")), TOLD[action]) or shell.files["/etc/hosts"])
        return 0
    host, _, port = next((word for word in argv[2:] if ":" in word and not word.startswith("-")), ":0").rpartition(":")
    number = int(port) if port.isdigit() else 0
    if origin.option("protocol") == "udp":
        text = origin.option("udp-data") or "hostname"
        request = HTTPRequest(protocol="text", body=text, host=host, port=number, udp=True)
        status = shell.ask(queries.Exchange(host, number, request))[0]
    else:
        status = shell.ask(queries.Connect(host, number))[0]
    if status == NO_ANSWER:
        given = origin.option("timeout")
        shell.sleep(duration(given) if given else 127 * SECOND)
    why = {REFUSED: "REFUSED", NO_NAME: "DNS: lookup " + host + ": no such host", NO_ANSWER: "TIMEOUT"}.get(status)
    if why:
        shell.complain(why)
    return 1 if why else 0
