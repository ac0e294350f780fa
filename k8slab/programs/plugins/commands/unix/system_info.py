"""`uname`, `free`, `df`, `mount`, `hostname`, `which`, `stty` and `sysctl`."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.machine.memory import fstab_notice
from k8slab.programs.plugins.commands.unix.stat_command import human
from k8slab.programs.runtime import node_queries
from k8slab.programs.runtime.date_format import strftime
from k8slab.programs.runtime.mounts import SHARED
from k8slab.programs.runtime.network_interfaces import address_of
from k8slab.programs.runtime.options import Options, accept_only, no_effect, parse, refuse, usage
from k8slab.programs.runtime.outcome import Refused
from k8slab.programs.runtime.path_lookup import found_in_path
from k8slab.programs.runtime.plugin import Argv
from k8slab.programs.runtime.process_files import TAKEN
from k8slab.programs.runtime.system_files import (
    BUILD,
    DISK,
    GVISOR,
    KERNEL,
    MOUNTED,
    OWN_FILES,
    SETTINGS,
    Memory,
    memory_of,
    mount_table,
    place_of,
)

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext, TerminalContext

SYS_ADMIN, SYSLOG = 1 << 21, 1 << 34
"""The bits of CAP_SYS_ADMIN and CAP_SYSLOG, which privileged containers have."""
OF_KERNEL = ("tmpfs", "proc", "sysfs", "bpf", "cgroup2", "debugfs", "tracefs", "securityfs")
"""File systems that need no device."""
INODE_KB, FILE_KB = 16, 64
"""File systems have one inode per 16 KiB, and the average file has 64 KiB."""


def uname(shell: Context, argv: Argv) -> int:
    """Run `uname` or `arch`."""
    if argv[0].endswith("arch"):
        shell.write("x86_64\n")
        return 0
    options = parse(shell, argv, "asnrvmpio", {"all": "a", "kernel-release": "r", "machine": "m"})
    kernel, build = GVISOR if shell.identity.confinement.is_gvisor else (KERNEL, BUILD)
    parts = {
        "s": "Linux",
        "n": shell.hostname,
        "r": kernel,
        "v": build,
        "m": "x86_64",
        "o": "Linux" if shell.commands is not None and "apk" in shell.commands and not shell.gnu else "GNU/Linux",
    }
    wanted = "snrvmo" if "a" in options else "".join(letter for letter in "snrvmpio" if letter in options) or "s"
    shell.write(" ".join(parts.get(letter, "unknown") for letter in wanted) + "\n")
    return 0


def kernel_log(shell: Context, argv: Argv) -> int:
    """Run `dmesg`. Containers without CAP_SYSLOG cannot read the node's kernel log; gVisor has its own log."""
    if shell.identity.capabilities & SYSLOG and not shell.identity.uid:
        from k8slab.programs.plugins.nodetools.netfilter.conntrack import messages

        return messages(shell, argv)
    if not shell.identity.confinement.is_gvisor:
        why = "dmesg: read kernel buffer failed" if shell.gnu else "dmesg: klogctl"
        shell.complain(f"{why}: Operation not permitted")
        return 1
    for place, line in enumerate(("Starting gVisor...", "Preparing for the zombie uprising...", "Ready!")):
        shell.write(f"[{place * 0.412:>12.6f}] {line}\n")
    return 0


def processors(shell: Context, argv: Argv, cores: int = 0) -> int:
    """Run `nproc`."""
    accept_only(shell, argv, "--all")
    shell.write(f"{cores or shell.identity.machine.cores}\n")
    return 0


def processor_table(shell: Context, argv: Argv, cores: int = 0) -> int:
    """Run `lscpu`."""
    cores = cores or shell.identity.machine.cores
    numbers = ",".join(map(str, range(cores)))
    rows = {
        "Architecture": "x86_64", "CPU op-mode(s)": "32-bit, 64-bit",
        "Address sizes": "46 bits physical, 48 bits virtual",
        "Byte Order": "Little Endian", "CPU(s)": cores, "On-line CPU(s) list": f"0-{cores - 1}",
        "Vendor ID": "GenuineIntel", "Model name": "Virtual CPU", "Thread(s) per core": 1,
        "Core(s) per socket": cores,
        "Socket(s)": 1, "BogoMIPS": "4800.00", "Hypervisor vendor": "KVM", "Virtualization type": "full",
        "NUMA node(s)": 1, "NUMA node0 CPU(s)": numbers,
    }  # fmt: skip
    shell.write("".join(f"{name + ':':<25}{value}\n" for name, value in rows.items()))
    return 0


def free(shell: Context, argv: Argv, memory: Memory | None = None) -> int:
    """Run `free`, with -b, -m, -g, -k, -t and -h."""
    options = parse(shell, argv, "bkmghtw", {"human": "h", "mega": "m", "giga": "g", "total": "t"})
    memory = memory or memory_of(shell)
    unit = next((1024**power for power, letter in enumerate("bkmg") if letter in options), 1024)
    amounts = (memory.total, memory.used, memory.free, 1820, memory.cached, memory.available)

    def shown(amount: int) -> str:
        if "h" in options and shell.gnu:
            return f"{human(amount * 1024)}i" if amount else "0B"
        return human(amount * 1024, False) if "h" in options else str(amount * 1024 // unit)

    lead = 8 if shell.gnu else 7
    shell.write(f"{'':{lead}}{'total':>12}{'used':>12}{'free':>12}{'shared':>12}{'buff/cache':>12}{'available':>12}\n")
    shell.write(f"{'Mem:':<{lead}}" + "".join(f"{shown(amount):>12}" for amount in amounts) + "\n")
    shell.write(
        f"{'Swap:':<{lead}}" + "".join(f"{shown(amount):>12}" for amount in (memory.swap, 0, memory.swap)) + "\n"
    )
    if "t" in options:
        sums = (memory.total + memory.swap, memory.used, memory.free + memory.swap)
        shell.write(f"{'Total:':<{lead}}" + "".join(f"{shown(amount):>12}" for amount in sums) + "\n")
    return 0


def booted(shell: Context) -> int:
    """Return the node's boot time in Unix microseconds."""
    return (shell.wall + shell.now) // SECOND * SECOND - int(float(shell.files["/proc/uptime"].split()[0])) * SECOND


def uptime(shell: Context, argv: Argv) -> int:
    """Run `uptime`, with -s and -p."""
    accept_only(shell, argv, "-[sp]|--since|--pretty")
    now = shell.wall + shell.now
    minutes = (now - booted(shell)) // SECOND // 60
    days, hours = minutes // 1440, minutes // 60 % 24
    amounts = {"week": days // 7, "day": days % 7, "hour": hours, "minute": minutes % 60}
    if {"-s", "--since"} & set(argv):
        shell.write(strftime("%F %T", booted(shell)) + "\n")
    elif {"-p", "--pretty"} & set(argv):
        parts = [f"{amount} {unit}{'s' * (amount > 1)}" for unit, amount in amounts.items() if amount]
        shell.write(f"up {', '.join(parts) or '0 minutes'}\n")
    else:
        shell.write(f" {standing(shell)}\n")
    return 0


def standing(shell: Context) -> str:
    """Return the line with the time, uptime and load average that `uptime` and `top` print."""
    now = shell.wall + shell.now
    hours, minutes = divmod((now - booted(shell)) // SECOND // 60, 60)
    days, hours = divmod(hours, 24)
    clock = f"{hours:>2}:{minutes:02d}" if hours else f"{minutes} min"
    since = f"{days} day{'s' * (days > 1)}, {clock}" if days else clock
    return f"{strftime('%T', now)} up {since},  0 users,  load average: 0.12, 0.08, 0.05"


def disk_free(shell: JobContext, argv: Argv) -> int:
    """Run `df` in a container, with -a, -h, -i, -m, -t, -T and -x."""
    options = parse(shell, argv, "hHkmTiaPt:x:B:", {"human-readable": "h", "print-type": "T"})
    memory, disk = (amount // 1024 for amount in shell.identity.machine[1:])
    taken = disk // TAKEN + shell.held_on_disk() // 1024
    # Other Pods and the node's files fill the disk too. Only `kubectl exec`, whose output is raw, asks the node,
    # because a container's script that asks in a loop cannot be fast-forwarded.
    if getattr(shell, "raw", False) and (node := shell.ask(node_queries.Resources())):
        taken = max(taken, (node["disk"] - node["room"]) // 1024)
    rows = [("overlay", "overlay", disk, taken, "/"), ("tmpfs", "tmpfs", 65_536, 0, "/dev")]
    for mount in shell.mounts:
        total, used = disk, taken
        if mount.size or mount.kind == "tmpfs":
            texts = (text for path, text in shell.files.items() if mount.holds(path) and text)
            pages = sum(-(-len(text) // 4096) if isinstance(text, str) else 1 for text in texts)
            total, used = mount.size // 1024 or memory, 4 * pages + shell.held_below(mount.path + "/") // 1024
        rows.append((mount.device, mount.kind, total, min(used, total), place_of(shell, mount)))
    own = [(DISK, "ext4", disk, taken, place) for place in OWN_FILES]
    for device, place, kind, *_ in map(str.split, shell.files.get(MOUNTED, "").splitlines()):
        rows.append((device, kind, memory // 2, 0, place))
    rows += own[:1] if shell.gnu and "a" not in options and not options.words else own
    if not any(row[4] == "/dev/shm" for row in rows):
        rows.append(("shm", "tmpfs", 65_536, shell.held_below(SHARED) // 1024, "/dev/shm"))
    if not options.words:
        rows += [("tmpfs", "tmpfs", memory // 2, 0, place) for place in ("/proc/acpi", "/sys/firmware")]
    return disks(shell, options, rows)


def disks(shell: Context, options: Options, rows: list[tuple[str, str, int, int, str]]) -> int:
    """Print the `df` table. Each row has the device, type, size and usage in KiB, and the mount point."""
    code, every = 0, rows
    if options.words:
        rows = []
    elif shell.gnu and "a" not in options:  # GNU df shows each device once, at its shortest mount point
        shortest = min((row[4] for row in rows if row[0] == DISK), key=len)
        rows = [row for row in rows if row[0] != DISK or row[4] == shortest]
    for word in options.words:
        path = shell.files.real(shell.path(word))
        if not shell.files.exists(path):
            shell.complain(f"df: {word}: " + ("No such file or directory" if shell.gnu else "can't find mount point"))
            code = 1
            continue
        fits = [row for row in every if path == row[4] or path.startswith(row[4].rstrip("/") + "/")]
        rows.append(max(fits, key=lambda row: len(row[4])))
    if code and not rows:
        return code
    rows = [row for row in rows if options.get("t", row[1]) == row[1] != options.get("x")]
    if not rows:
        shell.complain("df: no file systems processed")
        return 1
    brief = "h" in options or "H" in options
    if shell.gnu:  # the last size option wins
        brief = [name for name in options.values if name in "hHkm"][-1:] in (["h"], ["H"])
    blocks = "1M-blocks" if "m" in options else "1K-blocks"
    amounts = ["Size" if brief else blocks, "Used", "Avail" if brief and shell.gnu else "Available", "Use%"]
    if "i" in options:
        amounts = ["Inodes", "IUsed", "IFree", "IUse%"]
        rows = [(*row[:2], row[2] // INODE_KB, row[3] // FILE_KB, row[4]) for row in rows]
    head = ["Filesystem", *(["Type"] if "T" in options else []), *amounts, "Mounted on"]
    cells, unit = [head], 1 if "i" in options else 1024
    for device, kind, total, used, place in rows:
        amounts = [
            human(each * unit, shell.gnu) if brief else str(each // (1024 if "m" in options and unit > 1 else 1))
            for each in (total, used, total - used)
        ]
        cells.append([device, *([kind] if "T" in options else []), *amounts, f"{-(-used * 100 // total)}%", place])
    least = [14, *([4] if "T" in options else []), 5, 5, 5, 4, 0]
    least = least if shell.gnu else [20, *([10] if "T" in options else []), 9, 9, 9, 4, 0]
    widths = [max(least[i], *(len(row[i]) for row in cells)) for i in range(len(head))]
    for row in cells:
        left = 2 if "T" in options else 1
        parts = [cell.ljust(widths[i]) if i < left else cell.rjust(widths[i]) for i, cell in enumerate(row[:-1])]
        shell.write(" ".join([*parts, row[-1]]) + "\n")
    return code


def mount(shell: Context, argv: Argv) -> int:
    """Run `mount`, which lists the mounts.

    Only a privileged container can mount, and only virtual file systems such as tmpfs.
    """
    options = parse(shell, argv, "t:o:arwnv", {})
    kind = options.get("t")
    if len(options.words) == 2 and kind in OF_KERNEL and shell.identity.capabilities & SYS_ADMIN:
        device, place = options.words
        path = shell.path(place).rstrip("/")
        if not shell.files.is_directory(path):
            shell.complain(f"mount: {place}: mount point does not exist.")
            return 32
        shell.change(MOUNTED, shell.files.get(MOUNTED, "") + f"{device} {path} {kind} rw,relatime 0 0\n")
        return 0
    if "a" in options and shell.is_machine and (notice := fstab_notice(shell.files)):
        return refuse(shell, notice)
    if options.words and shell.is_machine and not shell.identity.uid:
        return refuse(shell, "k8slab: mounting a file system on a node is not simulated")
    if options.words:
        said = "permission denied (are you root?)" if not shell.gnu else f"{options.words[-1]}: permission denied."
        shell.complain(f"mount: {said}")
        return 1 if not shell.gnu else 32
    for line in mount_table(shell).splitlines() if "a" not in options else ():
        device, place, kind, flags, *_ = line.split()
        if options.get("t", kind) == kind:
            shell.write(f"{device} on {place} type {kind} ({flags})\n")
    return 0


def mountpoint(shell: Context, argv: Argv) -> int:
    """Run `mountpoint`, with -q."""
    options = parse(shell, argv, "qdnx", {"quiet": "q"})
    if len(options.words) != 1:
        return usage(shell, "mountpoint", "bad usage", "[-q] { [-dn] DIR | -x DEVICE }")
    path = shell.path(options.words[0]).rstrip("/") or "/"
    is_one = path in ("/", "/proc", "/dev", "/sys", "/dev/shm") or f" {path} " in mount_table(shell)
    if "q" not in options:
        shell.write(f"{options.words[0]} is {'' if is_one else 'not '}a mountpoint\n")
    return 0 if is_one else 1


# -- host name, terminal and kernel -----------------------------------------------------------------------------------


def hostname(shell: Context, argv: Argv) -> int:
    """Run `hostname`, with -f, -i, -s, -I and -d."""
    options = parse(
        shell, argv, "fisIdA", {"fqdn": "f", "ip-address": "i", "short": "s", "all-ip-addresses": "I", "domain": "d"}
    )
    name = shell.hostname
    if options.words and shell.identity.capabilities & SYS_ADMIN and not shell.identity.uid:
        shell.change("/etc/hostname", options.words[0] + "\n")
        return 0
    if options.words:
        shell.complain(
            "hostname: sethostname: Operation not permitted"
            if not shell.gnu
            else "hostname: you must be root to change the host name"
        )
        return 1
    address, full = address_of(shell)
    if "i" in options or "I" in options:
        shell.write(address + (" " if "I" in options else "") + "\n")
    elif "d" in options:
        shell.write(full.partition(".")[2] + "\n" * ("." in full))
    else:
        shell.write((full if "f" in options else name.partition(".")[0] if "s" in options else name) + "\n")
    return 0


def which(shell: JobContext, argv: Argv) -> int:
    """Run `which`."""
    status = 0
    for name in [word for word in argv[1:] if not word.startswith("-")]:
        path = found_in_path(shell, name)
        if path:
            shell.write(path + "\n")
        else:
            status = 1
    return status


def stty(shell: TerminalContext, argv: Argv) -> int:
    """Run `stty size`, which prints the terminal's rows and columns."""
    if not shell.is_terminal:
        quote = "'" if shell.gnu else ""
        shell.complain(f"stty: {quote}standard input{quote}: Inappropriate ioctl for device")
        return 1
    rows, columns = shell.input.size(shell.now)
    if "size" in argv:
        shell.write(f"{rows} {columns}\n")
    elif len(argv) == 1 or "-a" in argv:
        shell.write(f"speed 38400 baud; rows {rows}; columns {columns};\n")
    return 0


def terminal(shell: TerminalContext, argv: Argv) -> int:
    """Run `tty`."""
    shell.write("/dev/pts/0\n" if shell.is_terminal else "not a tty\n")
    return 0 if shell.is_terminal else 1


def _settings(shell: Context, paths: Argv, everything: bool) -> Argv:
    """Return the `name=value` settings in sysctl configuration files."""
    if everything:
        paths = sorted(path for path in shell.files if path.startswith("/etc/sysctl.d/") and path.endswith(".conf"))
        shell.write("".join(f"* Applying {path} ...\n" for path in paths))
    lines = [line.strip() for path in paths for line in str(shell.files.get(shell.path(path), "")).splitlines()]
    return ["=".join(map(str.strip, line.split("=", 1))) for line in lines if "=" in line and line[0] not in "#;"]


def load_modules(shell: Context, argv: Argv) -> int:
    """Run BusyBox `modprobe`. It works only in a privileged container that mounts the node's /lib/modules."""
    if not any(mount.path in ("/lib", "/lib/modules", "/") for mount in shell.mounts):
        shell.complain("modprobe: can't change directory to '/lib/modules': No such file or directory")
        return 1
    if not shell.identity.privileged:
        for name in argv[1:]:
            shell.complain(f"modprobe: can't load module {name}: Operation not permitted")
        return 1
    return no_effect(shell, argv)


def kernel_settings(shell: Context, argv: Argv) -> int:
    """Run `sysctl`. A container can read kernel parameters, but cannot change most of them."""
    status, words = 0, [word for word in argv[1:] if not word.startswith("-")]
    bare = any(re.fullmatch(r"-\w*n\w*|--values", word) for word in argv)
    if {"-p", "--load", "--system"} & set(argv):
        words = _settings(shell, words or ["/etc/sysctl.conf"], "--system" in argv)
    elif {"-a", "--all"} & set(argv):
        words = sorted(SETTINGS)
    for word in words:
        name, equals, value = word.partition("=")
        path = "/proc/sys/" + name.strip().replace(".", "/")
        if equals or "-w" in argv:
            try:
                if path in shell.files or not (shell.identity.privileged or shell.is_machine):
                    shell.store(path, value.strip() + "\n")
                shell.write(f"{name.strip()} = {value.strip()}\n")
            except Refused as refusal:
                key = f'setting key "{name.strip()}"' if shell.gnu else f"error setting key '{name.strip()}'"
                shell.complain(f"sysctl: {key}: {refusal.reason}")
                status = 1
        elif path in shell.files:
            text = shell.files[path].strip()
            shell.write(text + "\n" if bare else f"{name} = {text}\n")
        else:
            shell.complain(
                f"sysctl: error: '{name}' is an unknown key"
                if not shell.gnu
                else f"sysctl: cannot stat {path}: No such file or directory"
            )
            status = 1
    return status
