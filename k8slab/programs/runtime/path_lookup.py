"""The search for a command in PATH, as `which` and `type` do it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.runtime.options import is_musl
from k8slab.programs.runtime.registry import plugins

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

_IN_SBIN = frozenset("nginx nginx-debug mysqld iptables nft conntrack useradd groupadd usermod service".split())
_IN_BIN = frozenset(
    [
        "ash",
        "cat",
        "chgrp",
        "chmod",
        "chown",
        "cp",
        "date",
        "dd",
        "df",
        "dmesg",
        "dnsdomainname",
        "echo",
        "egrep",
        "false",
        "fgrep",
        "fsync",
        "getopt",
        "grep",
        "gunzip",
        "gzip",
        "hostname",
        "ipcalc",
        "kill",
        "link",
        "linux32",
        "ln",
        "login",
        "ls",
        "mkdir",
        "mknod",
        "mktemp",
        "more",
        "mount",
        "mountpoint",
        "mv",
        "netstat",
        "nice",
        "pidof",
        "ping",
        "ping6",
        "printenv",
        "ps",
        "pwd",
        "rev",
        "rm",
        "rmdir",
        "sed",
        "sh",
        "sleep",
        "stat",
        "stty",
        "su",
        "sync",
        "tar",
        "touch",
        "true",
        "umount",
        "uname",
        "usleep",
        "watch",
        "zcat",
    ]
)


def found_in_path(shell: JobContext, name: str) -> str:
    """Return the path at which PATH finds a command, or an empty string."""
    from k8slab.programs.runtime.packages import PACKAGES

    if "/" in name:
        return name if shell.path(name) in shell.files else ""
    for folder in shell.vars.get("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin").split(":"):
        found = f"{folder or '.'}/{name}"
        if shell.path(found) in shell.files and not shell.files.is_program(shell.path(found)):
            return found
    if not shell.in_path(name):
        return ""
    if shell.installed(name) is None and name not in shell.programs and name not in shell.checks:
        return ""
    if any(variable in shell.env and name.startswith(names) for variable, names in plugins().local_commands.items()):
        return f"/usr/local/bin/{name}"
    if name in _IN_SBIN:
        return f"/usr/sbin/{name}"
    if shell.gnu:
        return f"/usr/bin/{name}"
    if name in ("apk", "ip", "ifconfig", "route") and is_musl(shell):
        return f"/sbin/{name}"
    # The BusyBox image has all its commands in one directory.
    plain = shell.commands is not None and not is_musl(shell) and name in PACKAGES["busybox"].split()
    return f"/bin/{name}" if plain or name in _IN_BIN or name == "bash" else f"/usr/bin/{name}"
