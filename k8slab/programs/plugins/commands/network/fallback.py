"""`wget`, `curl` and the DNS tools in a container whose packages are unknown."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, TerminalContext


def fetch(shell: TerminalContext, argv: list[str]) -> int:
    """Run `wget` or `curl`."""
    from k8slab.programs.plugins.commands.network.curl import curl
    from k8slab.programs.plugins.commands.network.wget import busybox

    return (curl if argv[0].rpartition("/")[2] == "curl" else busybox)(shell, argv)


def look_up(shell: Context, argv: list[str]) -> int:
    """Run `nslookup`, `dig`, `host` or `getent`."""
    from k8slab.programs.plugins.commands.network.dns import dig, getent, host, nslookup

    commands = {"dig": dig.dig, "getent": getent.getent, "host": host.host, "nslookup": nslookup.busybox}
    return commands[argv[0].rpartition("/")[2]](shell, argv)
