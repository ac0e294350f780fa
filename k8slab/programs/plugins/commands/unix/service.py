"""`service`, which starts and stops servers in Debian images without systemd."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.plugins.commands.unix.processes import kill, table
from k8slab.programs.runtime.console import NULL
from k8slab.programs.runtime.options import no_effect
from k8slab.programs.runtime.procfs import name_of

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

Argv = list[str]
_VERBS = {"start": "Starting", "stop": "Stopping", "restart": "Restarting", "reload": "Reloading"}
_SIGNALS = {"stop": "TERM", "reload": "HUP"}
NOT_RUNNING = 3
_SERVERS = {"nginx": "nginx", "apache2": "apachectl", "cron": "cron"}
"""The start command of each server that can be installed in a lab."""
_TITLES = {"apache2": "Apache httpd web server", "cron": "periodic command scheduler"}


def service(shell: JobContext, argv: Argv) -> int:
    """Run `service NAME start|stop|restart|reload|status`."""
    if argv[1:2] == ["--status-all"]:
        titles = {name_of(title).removesuffix("d") for _, title in table(shell)}
        known = [name for name in (*_SERVERS, "cron", "ssh", "procps") if shell.installed(_SERVERS.get(name, name))]
        shell.write("".join(f" [ {'+' if name in titles else '-'} ]  {name}\n" for name in sorted(known)))
        return 0
    if len(argv) < 3:
        shell.complain("Usage: service < option > | --status-all | [ service_name [ command | --full-restart ] ]")
        return 1
    name, action = argv[1:3]
    running = [pid for pid, title in table(shell) if name_of(title) in (name, name + "d")]
    if not running and shell.installed(name) is None and name not in shell.programs:
        shell.complain(f"{name}: unrecognized service")
        return 1
    ubuntu = "ubuntu" in str(shell.files.get("/etc/os-release", ""))
    if action == "status":
        said = (f" * {name} is running", f" * {name} is not running") if ubuntu or name == "apache2" else (
            f"{name} is running.", f"{name} is not running ... failed!")  # fmt: skip
        shell.write(said[not running] + "\n")
        return 0 if running else NOT_RUNNING
    if action not in _VERBS:
        shell.write(f"Usage: /etc/init.d/{name} {{start|stop|status|restart|reload}}\n")
        return NOT_RUNNING
    if running and (action in _SIGNALS or (name, action) == ("nginx", "restart")):
        kill(shell, ["kill", f"-{_SIGNALS.get(action, 'HUP')}", str(running[0])])
    elif not running and action in ("start", "restart") and name in _SERVERS:
        with shell.apart():
            shell.outputs[1] = shell.outputs[2] = NULL
            if shell.command([_SERVERS[name]]):
                return 1
    elif action == "restart" or (action == "start" and not running):
        return no_effect(shell, argv)
    about = _TITLES.get(name, name)
    if ubuntu:
        shell.write(f" * {_VERBS[action]} {about} {name}\n   ...done.\n")
    else:
        shell.write(f"{_VERBS[action]} {about}: {name}.\n")
    return 0
