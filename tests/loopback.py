"""A network namespace that has only loopback, for real programs that might dial the addresses of a cluster."""

from __future__ import annotations

import os
import shutil
import socket
import subprocess
import sys

_ENTERED = "K8SLAB_NETWORK_NAMESPACE"
"""The variable that marks a command which `isolate` has started again."""


def require_loopback() -> None:
    """Exit with an explanation unless loopback is this process's only network interface."""
    others = [name for _, name in socket.if_nameindex() if name != "lo"]
    if others:
        sys.exit(f"This runs only in a network namespace that has just loopback, but found {', '.join(others)}.")


def isolated(command: list[str]) -> list[str]:
    """Return a command line that runs `command` in a new network namespace, with loopback up."""
    if not (shutil.which("unshare") and shutil.which("ip")):
        sys.exit("This needs Linux, with `unshare` (util-linux) and `ip` (iproute2).")
    unshare = ["unshare", "--net", *(["--map-root-user"] if os.geteuid() else [])]
    trial = subprocess.run([*unshare, "true"], capture_output=True, text=True, check=False)
    if trial.returncode:
        sys.exit(f"Cannot create a network namespace ({trial.stderr.strip()}). Run this as root.")
    return [*unshare, "sh", "-c", 'ip link set lo up && exec "$@"', "sh", *command]


def isolate() -> None:
    """Start the current command again in a new network namespace, and return only inside it."""
    if _ENTERED not in os.environ:
        command = isolated([sys.executable, *sys.orig_argv[1:]])
        os.execvpe(command[0], command, {**os.environ, _ENTERED: "1"})
    require_loopback()
