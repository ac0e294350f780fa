"""`getent`: looks up hosts with the C library's resolver, and other databases in their files."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.runtime import queries

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context
    from k8slab.programs.runtime.resolver import Lookup

Argv = list[str]
HOSTS = ("hosts", "ahosts", "ahostsv4")


def getent(shell: Context, argv: Argv) -> int:
    """Run `getent hosts NAME` or `getent passwd [NAME]`."""
    words = argv[1:]
    if words[:1] and words[0] in HOSTS and len(words) > 1:
        if words == ["hosts", "localhost"]:  # getent looks up IPv6 first
            shell.write(f"{'::1':<15} localhost ip6-localhost ip6-loopback\n")
            return 0
        found: Lookup = shell.ask(queries.Resolve(words[1]))
        shell.sleep(found.took)
        for address in found.addresses:
            if words[0] == "hosts":
                shell.write(f"{address:<15} {found.name}\n")
            else:
                name = found.name if address == found.addresses[0] else ""
                shell.write(f"{address:<15} STREAM {name}\n{address:<15} DGRAM  \n{address:<15} RAW    \n")
        return 0 if found.addresses else 2
    lines = str(shell.files.get(f"/etc/{words[0]}", "")).splitlines() if words else []
    lines = [line for line in lines if len(words) < 2 or {*words[1:]} & {*line.split(":")[:3:2]}]
    shell.write("".join(line + "\n" for line in lines))
    return 0 if lines else 2
