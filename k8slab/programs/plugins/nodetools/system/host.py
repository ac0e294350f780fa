"""`hostname`, `ssh`, `reboot`, `lsb_release` and other commands of a node."""

from __future__ import annotations

import json
import re
from shlex import quote
from typing import TYPE_CHECKING

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.nodetools.system.kubernetes_packages import installed
from k8slab.programs.runtime import node_queries
from k8slab.programs.runtime.options import accept_only, no_effect, parse
from k8slab.programs.runtime.origin import klog
from k8slab.programs.runtime.outcome import Leave
from k8slab.programs.runtime.path_lookup import found_in_path
from k8slab.programs.runtime.system_files import KERNEL

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext, TerminalContext

Argv = list[str]


def kubelet(shell: Context, argv: Argv) -> int:
    """Run `kubelet --version`. A second kubelet fails to start because its port is in use."""
    if argv[0].startswith("/usr/local/") and argv[0] not in shell.files.plain():
        # a unit file with this wrong path is a common fault
        shell.complain(f"bash: {argv[0]}: No such file or directory")
        return 127
    if "--version" not in argv:
        taken = "listen tcp 0.0.0.0:10250: bind: address already in use"
        if shell.ask(node_queries.ServiceStatus("kubelet"))["state"] == "active":
            shell.complain(
                klog(shell.wall + shell.now, f'"Failed to listen and serve" err="{taken}"', "server.go:182", "E")
            )
        else:
            shell.complain(
                not_simulated(
                    "k8slab: only systemd starts the kubelet here: systemctl start kubelet; journalctl -u kubelet"
                )
            )
        return 1
    shell.write(f"Kubernetes v{installed(shell.files, 'kubelet')}\n")
    return 0


def hostname(shell: Context, argv: Argv) -> int:
    """Run `hostname`, with -i and -I. Setting a name writes it to `/etc/hostname`."""
    accept_only(shell, argv, "-[fisIb]|--(fqdn|long|short|ip-address|all-ip-addresses)")
    words = [word for word in argv[1:] if not word.startswith("-")]
    if words:
        shell.store("/etc/hostname", f"{words[0]}\n")
        return 0
    facts = json.loads(shell.ask(node_queries.NodeFacts()))
    name = str(shell.files.get("/etc/hostname", "")).strip() or facts["name"]
    shell.write((facts["address"] if any("i" in word.lower() for word in argv[1:2]) else name) + "\n")
    return 0


def keys(shell: Context, argv: Argv) -> int:
    """Run `apt-key` or `add-apt-repository`, which have no effect."""
    return no_effect(shell, argv)


def ssh(shell: TerminalContext, argv: Argv) -> int:
    """Run `ssh [USER@]MACHINE [COMMAND]`. The command runs as root if the node has no such user."""
    words = list(argv[1:])
    user = ""
    while words and words[0].startswith("-"):
        user = words[1] if words[0] == "-l" and len(words) > 1 else user
        words = words[2:] if words[0] in ("-i", "-p", "-l", "-o", "-F") else words[1:]
    if not words:
        shell.complain("usage: ssh [-46AaCfGgKkMNnqsTtVvXxYy] destination [command [argument ...]]")
        return 255
    host, script = words[0].rpartition("@")[2], " ".join(words[2:] if words[1:2] == ["--"] else words[1:])
    script = script or ("" if shell.is_terminal else shell.slurp())  # without a script, the session is interactive
    user = words[0].rpartition("@")[0] or user
    if script and user not in ("", "root") and not shell.ask(node_queries.Login(host, f"id {quote(user)}", ""))[0]:
        script = f"su - {quote(user)} -c {quote(script)}"
    typed = "" if shell.is_terminal or shell.stdin is None else shell.slurp()
    code, out, err = shell.ask(node_queries.Login(host, script, typed, streams=True))
    shell.write(out)
    shell.write(err, 2)
    return int(code)


def reboot(shell: Context, argv: Argv) -> int:
    """Run `reboot`, which restarts the node."""
    shell.ask(node_queries.Reboot())
    raise Leave(0)


def release(shell: Context, argv: Argv) -> int:
    """Run `lsb_release` or `hostnamectl`."""
    name = re.search(r'PRETTY_NAME="(.*)"', shell.files.get("/etc/os-release", ""))
    system = name[1] if name else "Linux"
    if argv[0].endswith("hostnamectl") and argv[1:2] in (["set-hostname"], ["hostname"]) and len(argv) > 2:
        shell.store("/etc/hostname", f"{argv[2]}\n")
        return 0
    if argv[0].endswith("hostnamectl") and any(word.startswith("set-") for word in argv[1:]):
        return no_effect(shell, argv)
    if argv[0].endswith("hostnamectl"):
        host = shell.files.get("/etc/hostname", "").strip()
        shell.write(f" Static hostname: {host}\n       Icon name: computer-vm\n         Chassis: vm\n")
        shell.write(f"  Virtualization: kvm\nOperating System: {system}\n          Kernel: Linux {KERNEL}\n")
        shell.write("    Architecture: x86-64\n")
        return 0
    options = parse(shell, argv, "aidrcsv", {"all": "a", "id": "i", "description": "d", "release": "r",
                                             "codename": "c", "short": "s"})  # fmt: skip
    found = re.search(r"(\S+).*?([\d.]+)(?: \((\w+)\))?", system)
    owner, version, code = found.groups() if found else (system, "", "")
    rows = {"i": ("Distributor ID", owner), "d": ("Description", system), "r": ("Release", version),
            "c": ("Codename", code or "n/a")}  # fmt: skip
    shell.complain("No LSB modules are available.")
    for letter, (title, value) in rows.items():
        if letter in options or "a" in options:
            shell.write(f"{value}\n" if "s" in options else f"{title}:\t{value}\n")
    return 0


def gpg(shell: Context, argv: Argv) -> int:
    """Run `gpg --dearmor` or `gpg --import` for package repository keys, which are not verified."""
    options = parse(shell, argv, "o:", {"output": "o", "dearmor": "d", "import": "i", "yes": "y", "batch": "b",
                                        "version": "v"})  # fmt: skip
    if "v" in options:
        shell.write("gpg (GnuPG) 2.2.40\nlibgcrypt 1.10.1\n")
        return 0
    paths = [shell.path(word) for word in options.words]
    if missing := [path for path in paths if path not in shell.files]:
        shell.complain(f"gpg: can't open '{missing[0]}': No such file or directory")
        return 2
    text = "".join(str(shell.files[path]) for path in paths) if paths else shell.slurp()
    if "o" in options:
        shell.store(shell.path(options.get("o")), text)
    elif "d" in options:
        shell.write(text)
    else:
        return no_effect(shell, argv)
    return 0


def whereis(shell: JobContext, argv: Argv) -> int:
    """Run `whereis`, which prints the paths of programs."""
    for name in argv[1:]:
        if not name.startswith("-"):
            place = found_in_path(shell, name)
            shell.write(f"{name}: {place}\n" if place else f"{name}:\n")
    return 0
