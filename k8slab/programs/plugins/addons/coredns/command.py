"""The `coredns` command: its start-up log and start-up errors."""

from __future__ import annotations

from collections.abc import Mapping

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.plugins.addons.coredns.configuration import configure
from k8slab.programs.plugins.addons.coredns.corefile import Mistake
from k8slab.programs.plugins.addons.coredns.digest import running_configuration
from k8slab.programs.plugins.addons.coredns.server import CoreDNS, circle
from k8slab.programs.runtime import resolver
from k8slab.programs.runtime.exchange import Server
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.plugin import Env
from k8slab.programs.runtime.program import Program

VERSION, BUILD = "1.13.1", "linux/amd64, go1.25.2, 1db4568"
USUAL = ".:53 {\n    whoami\n    log\n}\n"
"""The default configuration if no Corefile is given."""
QUOTA = "maxprocs: Leaving GOMAXPROCS=8: CPU quota undefined"
LOOP = (
    '[FATAL] plugin/loop: Loop (127.0.0.1:42143 -> :53) detected for zone "{}", see '
    'https://coredns.io/plugins/loop#troubleshooting. Query: "HINFO 4547991504243258144.3688648895315093531.{}"'
)


def prepare(program: Program, origin: Origin, env: dict[str, str], files: Mapping[str, str]) -> Program:
    """Configure CoreDNS from its Corefile. If that is invalid, return a program that logs the error and exits."""
    path = origin.option("conf")
    if not path:
        path = "/Corefile"
        program = program.but(files={path: USUAL, **program.files})
        files = {**program.files, **files}
    if path not in files:
        return _failing_program(program, f"loading Caddyfile via flag: open {path}: no such file or directory")
    try:
        running = configure(path, files, env)
    except Mistake as mistake:
        return _failing_program(program, str(mistake))
    own = (resolver.own_address(files), env.get("KUBE_DNS_SERVICE_HOST", ""))
    zone = circle(running, files, own)
    version = origin.image.partition("@")[0].rpartition(":")[2].removeprefix("v")
    lines = [QUOTA, *running.keys]
    lines += [running_configuration(files[path])] if running.reload else []
    lines += [f"CoreDNS-{version if version[:1].isdigit() else VERSION}", BUILD, *running.notices]
    said = tuple((200 * MILLISECOND, line) for line in lines)
    if zone:
        text = LOOP.format(zone, "" if zone == "." else zone)
        return program.but(logs=(*said, (600 * MILLISECOND, text)), runs_for=600 * MILLISECOND, exit_code=1)
    return program.but(ports=running.ports, logs=said, stop_after=running.lameduck, server=CoreDNS(path))


def _failing_program(program: Program, text: str) -> Program:
    return program.but(
        ports=(), ready_after=SECOND, logs=((20 * MILLISECOND, QUOTA), (20 * MILLISECOND, text)),
        runs_for=30 * MILLISECOND, exit_code=1, server=None,
    )  # fmt: skip


def create(origin: Origin, env: Env, program: Program) -> Server:
    """Return a CoreDNS that reads the Corefile named by `-conf`."""
    return CoreDNS(origin.option("conf") or "Corefile")
