"""agnhost with the suite's subcommands. The package's own agnhost runs the others."""

from __future__ import annotations

from k8slab.programs.plugins.apps.samples import agnhost as packaged
from k8slab.programs.runtime.context import JobContext
from k8slab.programs.runtime.numbers_text import duration
from k8slab.programs.runtime.origin import Origin, klog
from k8slab.programs.runtime.plugin import Files
from k8slab.programs.runtime.program import Program
from tests.upstream.images import guestbook, mounttest, nettest, webhook_server


def generate_logs(shell: JobContext, origin: Origin) -> int:
    """Run `logs-generator`, which spreads numbered request lines evenly over a duration."""
    total = int(origin.option("log-lines-total", "t"))
    pause = duration(origin.option("run-duration", "d")) // total
    for number in range(total):
        shell.tick()
        namespace = ("default", "kube-system", "ns")[number % 3]
        line = f"{number} GET /api/v1/namespaces/{namespace}/pods/pod-{number} 200"
        shell.complain(klog(shell.wall + shell.now, line, "logs_generator.go:76"))
        shell.sleep(pause)
    return 0


COMMANDS = {"guestbook": guestbook.run, "logs-generator": generate_logs, "mounttest": mounttest.run}
SERVERS = {
    "crd-conversion-webhook": webhook_server.prepare,
    "nettest": nettest.prepare,
    "webhook": webhook_server.prepare,
}


def prepare(program: Program, origin: Origin, env: dict[str, str], files: Files) -> Program | None:
    """Return the program for a command line, or None if it runs as a command."""
    subcommand = packaged.subcommand(origin)
    if subcommand in COMMANDS:
        return None
    if subcommand in SERVERS:
        return SERVERS[subcommand](program, origin, files)
    return packaged.prepare(program, origin, env)


def agnhost(shell: JobContext, argv: list[str]) -> int:
    """Run agnhost as a command."""
    origin = Origin(shell.image, tuple(argv))
    command = COMMANDS.get(packaged.subcommand(origin))
    return command(shell, origin) if command else packaged.agnhost(shell, argv)
