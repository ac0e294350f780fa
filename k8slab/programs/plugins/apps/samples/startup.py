"""Start-up of the sample applications: how a command line changes their ports, logs and health."""

from __future__ import annotations

import re
from dataclasses import dataclass

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.plugins.apps.samples import agnhost
from k8slab.programs.plugins.apps.samples.hello_servers import GREETERS, echo_refusal
from k8slab.programs.plugins.apps.samples.kuard import prepared as keygen
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Server, Site
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.plugin import Env, Files
from k8slab.programs.runtime.program import Program


@dataclass(frozen=True)
class Greeting:
    """The server of a sample application, which selects its handler by name."""

    name: str
    origin: Origin

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request."""
        return GREETERS[self.name](request, site, self.origin) if request.protocol == "http" else Answer(OTHER)


def create(origin: Origin, env: Env, program: Program) -> Server:
    """Return the sample server that the program names."""
    return Greeting(program.server, origin)


def create_agnhost(origin: Origin, env: Env, program: Program) -> Server:
    """Return agnhost's server."""
    return agnhost.Agnhost(origin)


def prepare_agnhost(program: Program, origin: Origin, env: dict[str, str], files: Files) -> Program | None:
    """Return the program of agnhost's subcommand."""
    return agnhost.prepare(program, origin, env)


def kuard(program: Program, origin: Origin, env: Env, files: Files) -> Program | None:
    """Return kuard with the key generation that its flags ask for."""
    return keygen(program, origin)


def http_echo(program: Program, origin: Origin, env: Env, files: Files) -> Program:
    """Return http-echo on the port of `-listen`, or a program that exits with an error for invalid flags."""
    if refusal := echo_refusal(origin):
        return program.but(ports=(), runs_for=50 * MILLISECOND, exit_code=refusal[0], logs=((0, refusal[1]),))
    listen = origin.option("listen") or ":5678"
    said = "Server" if re.search(r":0\.", origin.image) else "[INFO] server"
    program = program.but(logs=((20 * MILLISECOND, f"{{date}} {{time}} {said} is listening on {listen}"),))
    port = listen.rpartition(":")[2]
    return program.but(ports=(int(port),)) if port.isdigit() else program


def monolith(program: Program, origin: Origin, env: Env, files: Files) -> Program:
    """Return the monolith on the ports of `-http` and `-health`."""
    named = [origin.option(name).rpartition(":")[2] for name in ("http", "health")]
    chosen = (int(port) if port.isdigit() else usual for port, usual in zip(named, program.ports or (), strict=False))
    return program.but(ports=tuple(chosen))


def with_port(program: Program, origin: Origin, env: Env, files: Files) -> Program:
    """Return a sample on the port that its flag or its variable names."""
    variable = {"whoami": "WHOAMI_PORT_NUMBER", "hello-app": "PORT"}.get(program.server, "")
    port = origin.option("port") or env.get(variable, "")
    if not port.isdigit():
        return program
    logs = tuple((at, line.replace(f"port {program.ports[0]}", f"port {port}")) for at, line in program.logs)
    return program.but(ports=(int(port), *program.ports[1:]), logs=logs)


def always(origin: Origin) -> bool:
    """Return True: requests can switch the monolith's health at any time."""
    return True


def is_liveness_test(origin: Origin) -> bool:
    """Return whether agnhost runs `liveness`, which fails after a while."""
    return "liveness" in origin.argv


def is_unhealthy_kubia(origin: Origin) -> bool:
    """Return whether the image is the kubia that fails after some requests."""
    return "unhealthy" in origin.image
