"""`ssh`, `scp` and `sftp` in a container: connection attempts, with OpenSSH's messages."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.runtime import queries

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

FAILED = 255
PATIENCE = 127
"""Linux's timeout in seconds for a TCP connection attempt that gets no reply."""
TAKING = "bcDEeFIiJLlmOopPQRSWw"
"""The options that take a value."""


def ssh(shell: Context, argv: list[str]) -> int:
    """Attempt a connection. Logins always fail, because no simulated container runs a real sshd."""
    name, words, settings = argv[0].rpartition("/")[2], list(argv[1:]), {"p": "22", "P": "22"}
    while words and words[0].startswith("-"):
        option = words.pop(0)[1:]
        if option[:1] in TAKING:
            settings[option[:1]] = option[1:] or (words.pop(0) if words else "")
    places = [word for word in words if ":" in word] if name == "scp" else words[:1]
    if not places:
        shell.complain(f"usage: {name} [-46AaCfGgKkMNnqsTtVvXxYy] destination [command [argument ...]]")
        return FAILED if name == "ssh" else 1
    host = places[0].rpartition("@")[2].partition(":")[0]
    port = settings["P" if name == "scp" else "p"]
    status, _ = shell.ask(queries.Connect(host, int(port) if port.isdigit() else 22))
    if status == -1:
        unknown = "Name or service not known" if shell.gnu else "Name does not resolve"
        shell.complain(f"ssh: Could not resolve hostname {host}: {unknown}")
    elif status > 0:
        shell.complain(
            not_simulated(f"k8slab: port {port} of {host} responds, but SSH logins to containers are not simulated")
        )
    else:
        limit = re.fullmatch(r"ConnectTimeout=(\d+)", settings.get("o", ""))
        if status == -2:
            shell.sleep((int(limit[1]) if limit else PATIENCE) * SECOND)
        silence = "Connection timed out" if shell.gnu else "Operation timed out"
        reason = "Connection refused" if status == 0 else silence
        shell.complain(f"ssh: connect to host {host} port {port}: {reason}")
    if name != "ssh":
        shell.complain(f"{name}: Connection closed")
    return FAILED
