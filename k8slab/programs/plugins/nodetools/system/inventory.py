"""`lsblk`, `findmnt`, `timedatectl` and other commands that describe a node's hardware and system."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.machine.journal_format import MONTHS
from k8slab.programs.machine.memory import memory
from k8slab.programs.plugins.commands.unix.system_info import booted
from k8slab.programs.plugins.nodetools.systemd.status import moment
from k8slab.programs.runtime import node_queries, queries
from k8slab.programs.runtime.options import no_effect, parse
from k8slab.programs.runtime.procfs import HOSTS, SHARED, namespace
from k8slab.programs.runtime.system_files import mount_table

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
FILESYSTEM = "6d2c1f0e-5b7a-4c39-9e8d-1a2b3c4d5e6f"
"""The UUID of the node's file system."""
PARTITION = "0f1e2d3c-01"


NUMBERS = ("NPROCS", "PID", "RM", "SIZE", "RO", "FSAVAIL", "FSUSE%")


def _columns(rows: list[list[str]], headed: bool = True) -> str:
    """Format rows as columns separated by one space, with numbers right-aligned."""
    shown = rows if headed else rows[1:]
    widths = [max((len(row[at]) for row in shown), default=0) for at in range(len(rows[0]))]
    sides = [str.rjust if name in NUMBERS else str.ljust for name in rows[0]]
    lines = (" ".join(side(cell, width) for side, cell, width in zip(sides, row, widths, strict=True)) for row in shown)
    return "".join(line.rstrip() + "\n" for line in lines)


def findmnt(shell: Context, argv: Argv) -> int:
    """Run `findmnt`.

    It filters by mount point or device, by contained file (`-T`) or by type (`-t`); `-o` selects columns.
    """
    options = parse(shell, argv, "no:T:t:lDAraS:M:iJm", {
        "noheadings": "n", "output": "o", "target": "T", "types": "t", "list": "l", "df": "D", "source": "S",
        "mountpoint": "M", "all": "A", "raw": "r", "json": "J", "real": "a",
        "verify": "x",
    })  # fmt: skip
    if "x" in options:
        shell.write("Success, no errors or warnings detected\n")
        return 0
    table = [line.split() for line in mount_table(shell).splitlines()]
    roots = {row[4]: row[3] for row in map(str.split, shell.files.get("/proc/self/mountinfo", "").splitlines())}
    parts = {place: f"[{root}]" for place, root in roots.items() if root != "/"}
    mounts = found = [(place, device + parts.get(place, ""), kind, flags) for device, place, kind, flags, *_ in table]
    if "T" in options:
        path = shell.path(options.get("T"))
        fits = [each for each in mounts if path == each[0] or path.startswith(each[0].rstrip("/") + "/")]
        found = [max(fits, key=lambda each: len(each[0]))]
    for wanted in (*options.words, options.get("S"), options.get("M")):
        found = [each for each in found if not wanted or wanted.rstrip("/") in (each[0].rstrip("/"), each[1])]
    found = [each for each in found if options.get("t", each[2]) == each[2]]
    if not found:
        return 1
    names = ("TARGET", "SOURCE", "FSTYPE", "OPTIONS")
    wanted_names = [name for name in options.get("o", ",".join(names)).upper().split(",") if name in names]
    rows = [dict(zip(names, each, strict=True)) for each in found]
    if "J" in options:
        low = [{name.lower(): value for name, value in row.items()} for row in rows]
        shell.write(json.dumps({"filesystems": low}, indent=3) + "\n")
        return 0
    shell.write(_columns([wanted_names, *([row[name] for name in wanted_names] for row in rows)], "n" not in options))
    return 0


def lsblk(shell: Context, argv: Argv) -> int:
    """Run `lsblk`, which lists disks. `-f` adds their file systems, and `-o` selects columns."""
    options = parse(shell, argv, "fo:pndabJlrS", {
        "fs": "f", "output": "o", "paths": "p", "noheadings": "n", "nodeps": "d", "all": "a", "bytes": "b",
        "json": "J", "list": "l", "raw": "r",
    })  # fmt: skip
    place = "/" if shell.is_machine else "/etc/hosts"
    disks = [
        {"NAME": "sda", "MAJ:MIN": "  8:0", "RM": "0", "SIZE": "100G", "RO": "0", "TYPE": "disk"},
        {"NAME": "sda1", "MAJ:MIN": "  8:1", "RM": "0", "SIZE": "99.9G", "RO": "0", "TYPE": "part",
         "MOUNTPOINTS": place, "FSTYPE": "ext4", "FSVER": "1.0", "UUID": FILESYSTEM, "FSAVAIL": "83.2G",
         "FSUSE%": "14%"},
    ]  # fmt: skip
    usual = "NAME,FSTYPE,FSVER,LABEL,UUID,FSAVAIL,FSUSE%,MOUNTPOINTS" if "f" in options else (
        "NAME,MAJ:MIN,RM,SIZE,RO,TYPE,MOUNTPOINTS"
    )  # fmt: skip
    names = options.get("o", usual).upper().replace("MOUNTPOINT,", "MOUNTPOINTS,").split(",")
    rows = [names]
    for disk in disks[:1] if "d" in options else disks:
        cells = {**disk, "MOUNTPOINT": disk.get("MOUNTPOINTS", "")}
        cells["NAME"] = ("/dev/" if "p" in options else "") + disk["NAME"]
        if disk["TYPE"] == "part" and not {"l", "r"} & options.values.keys():
            cells["NAME"] = f"└─{cells['NAME']}"
        rows.append([cells.get(name, "") for name in names])
    shell.write(_columns(rows, "n" not in options))
    return 0


def fdisk(shell: Context, argv: Argv) -> int:
    """Run `fdisk -l`, which lists the disk and its partition. Changing them is not simulated."""
    names = [word for word in argv[1:] if not word.startswith("-")]
    if "-l" not in argv:
        shell.complain(not_simulated("k8slab: only `fdisk -l` is simulated"))
        return 1
    for name in names:
        if name not in ("/dev/sda", "/dev/sda1"):
            shell.complain(f"fdisk: cannot open {name}: No such file or directory")
            return 1
    shell.write(
        "Disk /dev/sda: 100 GiB, 107374182400 bytes, 209715200 sectors\nUnits: sectors of 1 * 512 = 512 bytes\n"
        "Sector size (logical/physical): 512 bytes / 512 bytes\nI/O size (minimum/optimal): 512 bytes / 512 bytes\n"
        "Disklabel type: dos\nDisk identifier: 0x0f1e2d3c\n\n"
        "Device     Boot Start       End   Sectors  Size Id Type\n"
        "/dev/sda1  *     2048 209713151 209711104  100G 83 Linux\n"
    )
    return 0


def blkid(shell: Context, argv: Argv) -> int:
    """Run `blkid`."""
    shell.write(f'/dev/sda1: UUID="{FILESYSTEM}" BLOCK_SIZE="4096" TYPE="ext4" PARTUUID="{PARTITION}"\n')
    return 0


def timedatectl(shell: Context, argv: Argv) -> int:
    """Run `timedatectl`, which shows the node's clock. It cannot set the time, because the lab controls it."""
    words = [word for word in argv[1:] if not word.startswith("-")]
    if words[:1] == ["list-timezones"]:
        shell.write("UTC\n")
        return 0
    if words and words[0] not in ("status", "show"):
        return no_effect(shell, argv)
    wall = shell.wall + shell.now
    now = moment(wall)
    rows = {"Local time": now, "Universal time": now, "RTC time": now.removesuffix(" UTC"),
            "Time zone": "Etc/UTC (UTC, +0000)", "System clock synchronized": "yes", "NTP service": "active",
            "RTC in local TZ": "no"}  # fmt: skip
    shell.write("".join(f"{name:>25}: {value}\n" for name, value in rows.items()))
    return 0


def last(shell: Context, argv: Argv) -> int:
    """Run `last` or `lastb`. Only boots are listed, because there are no console logins."""
    begun = moment(booted(shell))
    day, stamp, clock = begun[:3], begun[4:14], begun[15:20]
    when = f"{day} {MONTHS[int(stamp[5:7]) - 1]} {int(stamp[8:]):>2} {clock}"
    if not argv[0].endswith("lastb"):
        shell.write(f"reboot   system boot  6.1.0-41-amd64   {when}   still running\n")
    shell.write(f"\n{'btmp' if argv[0].endswith('lastb') else 'wtmp'} begins {when}:00 {stamp[:4]}\n")
    return 0


def lsmem(shell: Context, argv: Argv) -> int:
    """Run `lsmem`, which lists the node's memory in blocks of 128 MiB."""
    blocks = -(-shell.ask(node_queries.Resources())["memory"] // (128 << 20))
    size = f"{blocks / 8:.3g}G" if blocks >= 8 else f"{blocks * 128}M"
    row = [f"0x{0:016x}-0x{(blocks << 27) - 1:016x}", size, "online", "yes", f"0-{blocks - 1}"]
    shell.write(_columns([["RANGE", "SIZE", "STATE", "REMOVABLE", "BLOCK"], row]) + "\n")
    totals = {"Memory block size:": "128M", "Total online memory:": size, "Total offline memory:": "0B"}
    shell.write("".join(f"{name:<23} {amount:>5}\n" for name, amount in totals.items()))
    return 0


def vmstat(shell: Context, argv: Argv) -> int:
    """Run `vmstat`, with a delay and a count."""
    numbers = [int(word) for word in argv[1:] if word.isdigit()]
    shell.write("procs -----------memory---------- ---swap-- -----io---- -system-- ------cpu-----\n")
    shell.write(" r  b   swpd   free   buff  cache   si   so    bi    bo   in   cs us sy id wa st\n")
    for place in range(min(numbers[1], 60) if len(numbers) > 1 else 1):
        if place:
            shell.sleep(numbers[0] * SECOND)
        seen = memory(shell.ask(node_queries.Resources()), shell.files)
        shell.write(
            f" 1  0      0 {seen.free:>7}      0 {seen.cached:>7}    0    0     2    11  214  402  1  1 98  0  0\n"
        )
    return 0


def resolvectl(shell: Context, argv: Argv) -> int:
    """Run `resolvectl`, which shows the node's DNS servers, or `resolvectl query NAME`."""
    words = [word for word in argv[1:] if not word.startswith("-")]
    if words[:1] == ["query"]:
        code = 0
        for name in words[1:]:
            found = shell.ask(queries.Resolve(name)).addresses
            if found:
                shell.write(f"{name}: {found[0]}\n")
            else:
                shell.complain(f"{name}: resolve call failed: '{name}' not found")
                code = 1
        return code
    if words[:1] in (["flush-caches"], ["reset-statistics"]):
        return 0
    if len(words) > 2:  # A link and a value make the command a change of settings.
        return no_effect(shell, argv)
    servers = [line.split()[1] for line in str(shell.files.get("/etc/resolv.conf", "")).splitlines() if "names" in line]
    shell.write(
        "Global\n       Protocols: -LLMNR -mDNS -DNSOverTLS DNSSEC=no/unsupported\nresolv.conf mode: uplink\n\n"
        f"Link 2 (eth0)\n    Current Scopes: DNS\nCurrent DNS Server: {servers[0] if servers else ''}\n"
        f"       DNS Servers: {' '.join(servers)}\n"
    )
    return 0


def loginctl(shell: Context, argv: Argv) -> int:
    """Run `loginctl`. A node has no login sessions."""
    if any(not word.startswith(("-", "list-")) for word in argv[1:]):
        return no_effect(shell, argv)
    shell.write("No sessions.\n")
    return 0


def analyze(shell: Context, argv: Argv) -> int:
    """Run `systemd-analyze`, with `blame`."""
    if "blame" in argv:
        shell.write("1.204s containerd.service\n 412ms systemd-networkd.service\n 208ms apparmor.service\n")
    elif any(not word.startswith(("-", "time")) for word in argv[1:]):
        return no_effect(shell, argv)
    else:
        shell.write("Startup finished in 1.812s (kernel) + 3.305s (userspace) = 5.117s\n")
    return 0


def lsns(shell: Context, argv: Argv) -> int:
    """Run `lsns`, which lists the Linux namespaces of the node and its Pods. -t filters by type and -p by process."""
    options = parse(shell, argv, "t:p:no:lru", {"type": "t", "task": "p", "noheadings": "n", "output": "o"})
    kinds = [options.get("t")] if "t" in options else [kind for kind in HOSTS if kind not in ("time", "user")]
    inside = {each["pid"]: each["pod"] for each in shell.ask(node_queries.Containers()) if each["running"]}
    pods = [each for each in shell.ask(node_queries.Sandboxes()) if each["ready"]]
    on_host, pauses = (
        {each["name"] for each in pods if each["is_on_host"]},
        {each["pid"]: each["name"] for each in pods},
    )
    found: dict[tuple[int, str], list[tuple[int, str]]] = {}
    # A namespace is listed under its oldest process, so sort PID 1 first and the Pods' pause processes next.
    for pid, line in sorted(shell.ask(queries.Processes()), key=lambda each: (each[0] != 1, each[0] not in pauses)):
        pod = inside.get(pid) or pauses.get(pid, "")
        for kind in kinds if options.get("p", str(pid)) == str(pid) else ():
            host = "" if pod in on_host and kind in SHARED else pod
            # the pause process shares only the other namespaces with its Pod
            if pid in pauses and kind in ("mnt", "pid", "cgroup"):
                host = "" if kind == "cgroup" else f"{pod}/pause"
            found.setdefault((namespace(kind, host), kind), []).append((pid, line))
    rows = [["NS", "TYPE", "NPROCS", "PID", "USER", "COMMAND"]]
    rows += [[str(ns), kind, str(len(of)), str(of[0][0]), "root", of[0][1]] for (ns, kind), of in sorted(found.items())]
    shell.write(_columns(rows, "n" not in options))
    return 0
