"""Virtual files that the kernel generates (/proc, /sys), and those that come with a distribution."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from math import ceil, log2
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime import queries, titles
from k8slab.programs.runtime.resolver import gateway_of, peer_of
from k8slab.programs.runtime.sockets import table
from k8slab.programs.runtime.users import group, living_at, passwd, shadow, user

with lazy_imports(globals()):
    from k8slab.programs.runtime.procfs import name_of, privileges

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext
    from k8slab.programs.runtime.mounts import Mount

KERNEL, BUILD = "6.1.0-41-amd64", "#1 SMP PREEMPT_DYNAMIC Debian 6.1.158-1 (2025-11-09)"
"""The nodes' kernel, as `uname -r` and `uname -v` print it."""
GVISOR = ("4.4.0", "#1 SMP Sun Jan 10 15:06:54 PST 2016")
"""The kernel release and version that gVisor reports."""
MEMORY_KB, SWAP_KB = 8_130_172, 0
CORES = 4


class Memory(NamedTuple):
    """A node's memory in KiB: total, free, page cache and swap."""

    total: int
    free: int
    cached: int
    swap: int = SWAP_KB

    @property
    def used(self) -> int:
        """The memory used by processes."""
        return self.total - self.free - self.cached

    @property
    def available(self) -> int:
        """The memory available to processes; not all of the page cache can be reclaimed."""
        return self.free + max(0, self.cached - 100_440)


USUAL_MEMORY = Memory(MEMORY_KB, 4_210_544, 2_392_212)


def memory_of(shell: Context) -> Memory:
    """Return the memory of a container's node, with the typical proportion in use."""
    total = shell.identity.machine.memory // 1024
    return Memory(*(amount * total // MEMORY_KB for amount in USUAL_MEMORY))


SETTINGS = {
    "kernel.ostype": "Linux", "kernel.osrelease": KERNEL, "kernel.pid_max": "4194304", "kernel.panic": "10",
    "net.core.somaxconn": "4096", "net.ipv4.ip_forward": "1", "net.ipv4.ip_local_port_range": "32768\t60999",
    "net.ipv4.ip_unprivileged_port_start": "0", "net.bridge.bridge-nf-call-iptables": "1",
    "net.bridge.bridge-nf-call-ip6tables": "1", "vm.max_map_count": "65530", "vm.overcommit_memory": "1",
    "vm.swappiness": "60", "vm.drop_caches": "0", "fs.file-max": "9223372036854775807",
    "fs.inotify.max_user_watches": "65536", "fs.inotify.max_user_instances": "128", "fs.aio-max-nr": "65536",
    "kernel.msgmax": "8192", "kernel.msgmnb": "16384", "kernel.sem": "32000\t1024000000\t500\t32000",
    "kernel.shmall": "18446744073692774399", "kernel.shmmax": "18446744073692774399", "kernel.shmmni": "4096",
    "kernel.shm_rmid_forced": "0", "kernel.threads-max": "63305", "net.core.rmem_max": "212992",
    "net.core.wmem_max": "212992", "net.core.netdev_max_backlog": "1000", "net.ipv4.tcp_fin_timeout": "60",
    "net.ipv4.tcp_keepalive_time": "7200", "net.ipv4.tcp_keepalive_intvl": "75", "net.ipv4.tcp_keepalive_probes": "9",
    "net.ipv4.tcp_syncookies": "1", "net.ipv4.tcp_max_syn_backlog": "512", "net.ipv4.tcp_tw_reuse": "2",
    "net.ipv4.tcp_rmem": "4096\t131072\t6291456", "net.ipv4.tcp_wmem": "4096\t16384\t4194304",
    "net.ipv4.ping_group_range": "0\t2147483647", "net.ipv4.conf.all.forwarding": "1",
    "net.ipv4.conf.all.rp_filter": "0", "net.netfilter.nf_conntrack_max": "131072",
    "net.netfilter.nf_conntrack_count": "214", "net.netfilter.nf_conntrack_buckets": "32768",
    "net.ipv4.conf.default.rp_filter": "2", "net.ipv4.tcp_congestion_control": "cubic",
    "net.ipv6.conf.all.forwarding": "0", "net.ipv6.conf.all.disable_ipv6": "0",
    "net.ipv6.conf.default.disable_ipv6": "0", "net.ipv6.conf.lo.disable_ipv6": "0",
    "kernel.dmesg_restrict": "1",
    "kernel.unprivileged_bpf_disabled": "2", "kernel.kptr_restrict": "0", "vm.panic_on_oom": "0",
    "vm.dirty_ratio": "20", "vm.dirty_background_ratio": "10",
}  # fmt: skip
"""The settings that `sysctl` knows, with their values on a kubeadm node."""
MOUNTS = (
    "overlay / overlay rw,relatime 0 0",
    "proc /proc proc rw,nosuid,nodev,noexec,relatime 0 0",
    "tmpfs /dev tmpfs rw,nosuid,size=65536k,mode=755 0 0",
    "devpts /dev/pts devpts rw,nosuid,noexec,relatime,gid=5,mode=620,ptmxmode=666 0 0",
    "mqueue /dev/mqueue mqueue rw,nosuid,nodev,noexec,relatime 0 0",
    "sysfs /sys sysfs ro,nosuid,nodev,noexec,relatime 0 0",
    "cgroup /sys/fs/cgroup cgroup2 ro,nosuid,nodev,noexec,relatime 0 0",
)
"""The mounts of every container."""


MOUNTED = "/run/mount/utab"
"""The file that lists the mounts a container made itself, one per line."""


OF_MACHINE = tuple(f"/proc/{name}" for name in ("cpuinfo", "loadavg", "meminfo", "stat", "swaps", "uptime", "version"))
"""The /proc files that a container also sees under a hostPath mount of the node's root."""


class _Generators(dict[str, Any]):
    """The functions that generate files, by path. Each gets its shell on first use, because most scripts read none."""

    shell: JobContext

    def __getitem__(self, path: str) -> Callable[[], str]:
        read = super().__getitem__(path)
        return partial(read, self.shell) if read else str


def virtual_files(shell: JobContext, files: Mapping[str, Any]) -> Mapping[str, Callable[[], str]]:
    """Return a mapping from each virtual file's path to the function that generates its contents.

    `files` are the files on disk.
    """
    every = _Generators(_READERS)
    every.shell = shell
    for mount in shell.mounts:
        if mount.path and f"{mount.path}/proc/" in files:
            every |= {mount.path + path: _READERS[path] for path in OF_MACHINE}
    if shell.identity.privileged:
        every |= {f"/dev/{name}": None for name in HOST_DEVICES}
    return every


HOST_DEVICES = "autofs fuse kmsg loop-control loop0 mem net/tun port rtc0 tty0 tty1 ttyS0 sda sda1".split()
"""The node's devices, which only privileged containers have."""
DISK = "/dev/sda1"
OWN_FILES = ("/etc/hosts", "/dev/termination-log", "/etc/hostname", "/etc/resolv.conf")
"""Files that the kubelet mounts into every container from the node's disk."""
MACHINE_MOUNTS = (
    ("/", "/dev/sda1", "ext4", "rw,relatime,errors=remount-ro"),
    ("/sys", "sysfs", "sysfs", "rw,nosuid,nodev,noexec,relatime"),
    ("/sys/fs/cgroup", "cgroup2", "cgroup2", "rw,nosuid,nodev,noexec,relatime"),
    ("/proc", "proc", "proc", "rw,nosuid,nodev,noexec,relatime"),
    ("/dev", "udev", "devtmpfs", "rw,nosuid,relatime"),
    ("/dev/shm", "tmpfs", "tmpfs", "rw,nosuid,nodev"),
    ("/run", "tmpfs", "tmpfs", "rw,nosuid,nodev,noexec,relatime"),
)
"""A node's mounts, as (mount point, device, type, options)."""


def place_of(shell: Context, mount: Mount) -> str:
    """Return a volume's real mount point. /var/run links to /run in all but the smallest images."""
    linked = shell.commands is not None and ("bash" in shell.commands or "apk" in shell.commands)
    return mount.path.removeprefix("/var") if linked and mount.path.startswith("/var/run/") else mount.path


def machine_mounts(*further: tuple[str, str, str, str]) -> str:
    """Return a node's /proc/mounts. `further` are additional mounts, as (mount point, device, type, options)."""
    rows = (*MACHINE_MOUNTS, *further)
    return "".join(f"{device} {place} {kind} {flags} 0 0\n" for place, device, kind, flags in rows)


def mount_table(shell: Context) -> str:
    """Return the contents of /proc/mounts."""
    if shell.is_machine:
        return str(dict.get(shell.files, "/proc/mounts", machine_mounts()))
    root = MOUNTS[0].replace("rw", "ro") if shell.identity.read_only else MOUNTS[0]
    lines = [root, *(each.replace(" ro,", " rw,") if shell.identity.privileged else each for each in MOUNTS[1:])]
    for mount in shell.mounts:
        flags = f"{'ro' if mount.read_only else 'rw'},relatime"
        if mount.kind == "tmpfs":
            flags += f",size={(mount.size or shell.identity.machine.memory) // 1024}k,noswap"
        lines.append(f"{mount.device} {place_of(shell, mount)} {mount.kind} {flags} 0 0")
    lines += [f"{DISK} {place} ext4 rw,relatime 0 0" for place in OWN_FILES]
    lines += ["shm /dev/shm tmpfs rw,relatime,size=65536k 0 0"] * all(each.path != "/dev/shm" for each in shell.mounts)
    lines.extend(shell.files.get(MOUNTED, "").splitlines())
    return "".join(line + "\n" for line in lines)


def tasks_of(shell: Context) -> Mapping[int, titles.ProcessDetails]:
    """Return the details of a container's processes by PID; empty on a node, which reports them differently."""
    found = None if shell.is_machine else shell.ask(queries.Tasks())
    return found if isinstance(found, dict) else {}


def kind_at(shell: Context, path: str) -> str:
    """Return the type of the file system that holds a path, as `stat -f` names it."""
    rows = (line.split()[1:3] for line in mount_table(shell).splitlines())
    _, kind = max((len(place), kind) for place, kind in rows if f"{path}/".startswith(place.rstrip("/") + "/"))
    return {"cgroup2": "cgroup2fs", "overlay": "overlayfs", "ext4": "ext2/ext3"}.get(kind, kind)


def _release(shell: Context) -> str:
    return str(shell.files.get("/etc/os-release", ""))


def _first(shell: Context) -> str:
    """Return the command line of the container's PID 1, as `ps` shows it."""
    return str(shell.ask(queries.Processes())[0][1])


_SIZES = {
    "VmPeak": 4400, "VmSize": 4400, "VmLck": 0, "VmPin": 0, "VmHWM": 984, "VmRSS": 984, "RssAnon": 92, "RssFile": 892,
    "RssShmem": 0, "VmData": 324, "VmStk": 132, "VmExe": 812, "VmLib": 0, "VmPTE": 48, "VmSwap": 0,
}  # fmt: skip
"""The memory fields of `/proc/PID/status`, in KiB."""


def _status(shell: Context, is_self: bool = False) -> str:
    """Return /proc/1/status, or with `is_self` the same file with the reader's user and privileges."""
    who = shell.identity if is_self else tasks_of(shell).get(1, titles.ProcessDetails()).identity or shell.identity
    uid, gid, groups = who[:3]
    if not uid and not is_self and (server := user(shell, titles.owner(1, _first(shell)))):
        uid, gid = server.uid, server.gid
    return (
        f"Name:\t{name_of(_first(shell))}\nUmask:\t0022\nState:\tS (sleeping)\nTgid:\t1\nPid:\t1\nPPid:\t0\n"
        f"Uid:\t{uid}\t{uid}\t{uid}\t{uid}\nGid:\t{gid}\t{gid}\t{gid}\t{gid}\nGroups:\t{' '.join(map(str, groups))} \n"
        + "".join(f"{name}:\t{size:>8} kB\n" for name, size in _SIZES.items())
        + f"Threads:\t1\n{privileges(who, uid)}"
    )


def _uptime(shell: Context) -> str:
    seconds = shell.wall % (86_400 * 30 * SECOND) / SECOND + shell.now / SECOND
    return f"{seconds:.2f} {seconds * shell.identity.machine.cores * 0.9:.2f}\n"


def memory_table(memory: Memory) -> str:
    """Return the contents of /proc/meminfo."""
    buffers = min(182_300, memory.cached)
    rows = {
        "MemTotal": memory.total, "MemFree": memory.free, "MemAvailable": memory.available, "Buffers": buffers,
        "Cached": memory.cached - buffers, "SwapCached": 0, "Active": 1_604_280, "Inactive": 1_826_512,
        "SwapTotal": memory.swap, "SwapFree": memory.swap, "Dirty": 184, "Writeback": 0, "AnonPages": 1_040_264,
        "Mapped": 421_808, "Shmem": 1_820, "Slab": 214_936, "PageTables": 11_204, "CommitLimit": memory.total // 2,
        "Committed_AS": 2_930_448,
    }  # fmt: skip
    return "".join(f"{name + ':':<16}{amount:>8} kB\n" for name, amount in rows.items())


def processor_list(cores: int) -> str:
    """Return the contents of /proc/cpuinfo."""
    return "".join(
        f"processor\t: {number}\nvendor_id\t: GenuineIntel\ncpu family\t: 6\nmodel\t\t: 85\nmodel name\t: Virtual CPU\n"
        f"stepping\t: 7\ncpu MHz\t\t: 2400.000\ncache size\t: 16384 KB\nphysical id\t: 0\nsiblings\t: {cores}\n"
        f"core id\t\t: {number}\ncpu cores\t: {cores}\nbogomips\t: 4800.00\n\n"
        for number in range(cores)
    )


def _environment(shell: Context) -> str:
    return "".join(f"{name}={value}\0" for name, value in shell.env.items())


def _first_environment(shell: JobContext) -> str:
    """Return the environment of PID 1, which in a debug container belongs to the target container."""
    theirs = shell.ask(queries.Environment(1)) if shell.ask_outside and not shell.is_machine else None
    if not isinstance(theirs, dict) or theirs.items() <= shell.env.items():
        return _environment(shell)
    return "".join(f"{name}={value}\0" for name, value in theirs.items())


def _version(shell: Context) -> str:
    if shell.identity.confinement.is_gvisor:
        return f"Linux version {GVISOR[0]} {GVISOR[1]}\n"
    return f"Linux version {KERNEL} (debian-kernel) (gcc-12 (Debian 12.2.0-14+deb12u1) 12.2.0) {BUILD}\n"


def _memory_limit(shell: Context) -> str:
    return f"{shell.identity.memory or 'max'}\n"


def cpu_weight(request: int) -> int:
    """Convert a CPU request in millicores to a cgroup v2 cpu.weight, as runc does."""
    power = log2(max(2, request * 1024 // 1000))
    return min(10_000, ceil(round(float(10 ** ((power * power + 125 * power) / 612 - 7 / 34)), 6)))


def _cpu_limit(shell: Context) -> str:
    return f"{shell.identity.cpu * 100 or 'max'} 100000\n"


def _memory_kinds(shell: Context) -> str:
    """Return the contents of a container's memory.stat, rounded to pages."""
    used = int(shell.ask(queries.MemoryUsage())) // 4096 * 4096
    kernel = used // 16 // 4096 * 4096
    rest = {"kernel_stack": 16384, "pagetables": 45056, "percpu": 0, "sock": 0, "vmalloc": 0, "shmem": 0}
    kinds = {"anon": used - kernel, "file": 0, "kernel": kernel, **rest}
    return "".join(f"{name} {size}\n" for name, size in kinds.items())


def _setting(path: str, value: str, shell: Context) -> str:
    """Return a kernel setting. A node keeps changed values in its files; a container queries its Pod."""
    return (not shell.is_machine and shell.ask(queries.Sysctl(path))) or value + "\n"


def _limits(shell: Context) -> str:
    """Return the contents of /proc/1/limits."""
    rows = (
        ("Max cpu time", "unlimited", "seconds"), ("Max file size", "unlimited", "bytes"),
        ("Max stack size", "8388608", "bytes"), ("Max core file size", "unlimited", "bytes"),
        ("Max processes", "unlimited", "processes"), ("Max open files", "1048576", "files"),
        ("Max locked memory", "65536", "bytes"), ("Max address space", "unlimited", "bytes"),
    )  # fmt: skip
    head = f"{'Limit':<26}{'Soft Limit':<21}{'Hard Limit':<21}Units     \n"
    return head + "".join(f"{name:<26}{value:<21}{value:<21}{unit:<10}\n" for name, value, unit in rows)


def _maps(shell: Context) -> str:
    """Return the contents of /proc/1/maps: the memory regions of PID 1's executable and stack."""
    own = f"fe:00 260386                     /usr/bin/{name_of(_first(shell))}\n"
    parts = ("000-55b67bce0000 r--p 00000000", "000-55b67bce6000 r-xp 00002000", "000-55b67bcea000 rw-p 0000a000")
    starts = ("55b67bcde", "55b67bce0", "55b67bce9")
    lines = "".join(f"{start}{part} {own}" for start, part in zip(starts, parts, strict=True))
    return f"{lines}7ffd5a5c8000-7ffd5a5e9000 rw-p 00000000 00:00 0                          [stack]\n"


def _net_dev(shell: Context) -> str:
    """Return the contents of /proc/net/dev."""
    head = (
        "Inter-|   Receive                                                |  Transmit\n"
        " face |bytes    packets errs drop fifo frame compressed multicast|"
        "bytes    packets errs drop fifo colls carrier compressed\n"
    )
    idle = "   0    0    0     0"
    form = f"{{:>6}}: {{:>7}} {{:>7}} {idle}          0         0 {{:>8}} {{:>7}} {idle}       0          0\n"
    return head + form.format("lo", 0, 0, 0, 0) + form.format("eth0", 1086, 13, 726, 9)


def _processor_time(shell: Context) -> str:
    """Return the cpu.stat of a container's cgroup, with throttling counts if it has a CPU limit."""
    tasks, limit = tasks_of(shell).values(), shell.identity.cpu
    age, cpu = max((task.age for task in tasks), default=0), sum(task.cpu for task in tasks)
    used, periods = 20_000 + age * max(1, cpu) // 1000, age // 100_000 if limit else 0
    used += sum(task.served[0] for task in tasks)
    slowed = periods if cpu >= limit * 0.95 else min(periods, sum(task.served[1] for task in tasks))
    held = f"nr_periods {periods}\nnr_throttled {slowed}\nthrottled_usec {slowed * max(100, 1000 - limit) * 100}\n"
    return f"usage_usec {used}\nuser_usec {used * 2 // 3}\nsystem_usec {used - used * 2 // 3}\n{held}"


_KERNEL = {f"/proc/sys/{name.replace('.', '/')}": value for name, value in SETTINGS.items()}


def _interface_attribute(what: str, shell: Any) -> str:
    """Return a sysfs attribute of the container's network interface."""
    from k8slab.programs.runtime.network_interfaces import address_of, hardware

    address = address_of(shell)[0]
    return {"ifindex": "2\n", "iflink": f"{peer_of(address)}\n"}.get(what) or f"{hardware(address)}\n"


def _mtu(device: str, shell: Any) -> str:
    from k8slab.programs.runtime.network_interfaces import mtu_of

    return f"{mtu_of(shell, device)}\n"


def _mount_info(shell: Context) -> str:
    return mount_info(mount_table(shell), {mount.path: mount.source for mount in shell.mounts})


def mount_info(table: str, sources: Mapping[str, str]) -> str:
    """Return /proc/self/mountinfo: the mount table with IDs and the source directory of each mount."""
    rows = []
    for number, line in enumerate(table.splitlines(), 512):
        device, place, kind, flags, *_ = line.split()
        outer, root = 400 if place == "/" else 512, sources.get(place) or "/"
        rows.append(
            f"{number} {outer} 0:{number - 400} {root} {place} {flags} - {kind} {device} {flags.partition(',')[0]}\n"
        )
    return "".join(rows)


def _processor_use(shell: Context) -> str:
    """Return the contents of /proc/stat."""
    spent = (shell.wall + shell.now) // 10_000 % 10**8
    idle = spent * 98 // 100
    row = f"{spent // 100} 0 {spent // 100} {{}} 0 0 0 0 0 0\n"
    count = shell.identity.machine.cores
    cores = "".join(f"cpu{number} {row.format(idle)}" for number in range(count))
    return f"cpu  {row.format(idle * count)}{cores}btime {shell.wall // SECOND - 2_073_600}\nprocesses 312\n"


def _address(shell: Any) -> str:
    from k8slab.programs.runtime.network_interfaces import address_of

    return address_of(shell)[0]


def _little_endian_hex(address: str) -> str:
    return "".join(f"{int(part):02X}" for part in reversed(address.split(".")))


def _routes(shell: Context) -> str:
    """Return the contents of /proc/net/route."""
    network = _address(shell).rpartition(".")[0]
    head = "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\n"
    first = f"eth0\t00000000\t{_little_endian_hex(network + '.1')}\t0003\t0\t0\t0\t00000000\t0\t0\t0\n"
    return f"{head}{first}eth0\t{_little_endian_hex(network + '.0')}\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0\n"


def _neighbours(shell: Context) -> str:
    """Return the contents of /proc/net/arp."""
    from k8slab.programs.runtime.network_interfaces import hardware

    gateway = gateway_of(_address(shell))
    head = "IP address       HW type     Flags       HW address            Mask     Device\n"
    return f"{head}{gateway:<16} 0x1         0x2         {hardware(gateway)}     *        eth0\n"


_OF_PROCESSES: dict[str, Callable[[Context], str]] = {
    "mountinfo": _mount_info,
    "oom_score": lambda shell: "0\n",
    "oom_score_adj": lambda shell: f"{shell.identity.oom_score}\n",
    "stat": lambda shell: (
        f"1 ({name_of(_first(shell))}) S 0 1 1 0 -1 4194560 1204 0 12 0 1 2 0 0 20 0 1 0 {2400} 4505600 246\n"
    ),
    "loginuid": lambda shell: "4294967295",
    "sched": lambda shell: f"{name_of(_first(shell))} (1, #threads: 1)\n",
}
"""The generators of the files in each process's /proc directory."""

_READERS: dict[str, Callable[[JobContext], str]] = {
    "/etc/passwd": lambda shell: passwd(shell.commands, _release(shell)) + living_at(shell.env.get("HOME", ""))[0],
    "/etc/group": lambda shell: group(shell.commands, _release(shell)) + living_at(shell.env.get("HOME", ""))[1],
    "/etc/shadow": shadow,
    "/etc/mtab": mount_table,
    **{f"/proc/{who}/{name}": reader for who in ("1", "self") for name, reader in _OF_PROCESSES.items()},
    "/proc/stat": _processor_use,
    "/proc/net/route": _routes,
    "/proc/net/arp": _neighbours,
    "/proc/mounts": mount_table,
    "/proc/self/mounts": mount_table,
    "/proc/1/mounts": mount_table,
    "/proc/1/status": _status,
    "/proc/self/status": partial(_status, is_self=True),
    **dict.fromkeys(
        ("/proc/1/attr/current", "/proc/self/attr/current"), lambda shell: f"{shell.identity.confinement.profile}\n"
    ),
    "/proc/1/environ": _first_environment,
    "/proc/self/environ": _environment,
    **dict.fromkeys(("/proc/1/cgroup", "/proc/self/cgroup"), lambda shell: "0::/\n"),
    "/proc/1/cmdline": lambda shell: _first(shell).replace(" ", "\0") + "\0",
    "/proc/1/comm": lambda shell: name_of(_first(shell)) + "\n",
    "/proc/self/cmdline": lambda shell: "".join(word + "\0" for word in shell.doing),
    "/proc/self/comm": lambda shell: name_of(" ".join(shell.doing)) + "\n",
    **dict.fromkeys((f"/proc/self/fd/{number}" for number in range(4)), lambda shell: ""),
    **dict.fromkeys(("/proc/self/uid_map", "/proc/self/gid_map"), lambda shell: f"{0:>10} {0:>10} {4294967295:>10}\n"),
    "/sys/fs/cgroup/memory.max": _memory_limit,
    "/sys/fs/cgroup/cpu.max": _cpu_limit,
    "/sys/fs/cgroup/cpu.weight": lambda shell: f"{cpu_weight(shell.identity.request)}\n",
    "/sys/fs/cgroup/memory.swap.max": lambda shell: "0\n",
    "/sys/fs/cgroup/memory.events": lambda shell: "low 0\nhigh 0\nmax 0\noom 0\noom_kill 0\noom_group_kill 0\n",
    **{
        f"/sys/fs/cgroup/memory.{name}": lambda shell: f"{shell.ask(queries.MemoryUsage())}\n"
        for name in ("current", "peak")
    },
    "/sys/fs/cgroup/memory.stat": _memory_kinds,
    "/sys/fs/cgroup/cpu.stat": _processor_time,
    "/sys/fs/cgroup/cgroup.controllers": lambda shell: "cpuset cpu io memory hugetlb pids rdma misc\n",
    "/sys/fs/cgroup/cgroup.procs": lambda shell: "".join(f"{pid}\n" for pid, _ in shell.ask(queries.Processes())),
    "/sys/fs/cgroup/pids.current": lambda shell: f"{len(shell.ask(queries.Processes()))}\n",
    **dict.fromkeys(("/sys/fs/cgroup/pids.max", "/sys/fs/cgroup/memory.high"), lambda shell: "max\n"),
    **dict.fromkeys(("/proc/1/limits", "/proc/self/limits"), _limits),
    "/proc/net/dev": _net_dev,
    **dict.fromkeys(("/proc/1/maps", "/proc/self/maps"), _maps),
    "/proc/filesystems": lambda shell: "nodev\tsysfs\nnodev\ttmpfs\nnodev\tproc\n\text4\nnodev\toverlay\n",
    "/proc/cmdline": lambda shell: f"BOOT_IMAGE=/boot/vmlinuz-{KERNEL} root=/dev/sda1 ro quiet\n",
    "/sys/class/net/eth0/mtu": partial(_mtu, "eth0"),
    **{f"/sys/class/net/eth0/{name}": partial(_interface_attribute, name) for name in ("ifindex", "iflink", "address")},
    "/sys/class/net/eth0/operstate": lambda shell: "up\n",
    "/sys/class/net/lo/mtu": partial(_mtu, "lo"),
    **{path: partial(_setting, path, value) for path, value in _KERNEL.items()},
    "/proc/uptime": _uptime,
    "/proc/meminfo": lambda shell: memory_table(memory_of(shell)),
    "/proc/cpuinfo": lambda shell: processor_list(shell.identity.machine.cores),
    "/proc/version": _version,
    "/proc/net/tcp": partial(table, six=False),
    "/proc/net/tcp6": partial(table, six=True),
    "/proc/swaps": lambda shell: "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n",
    "/proc/loadavg": lambda shell: "0.12 0.08 0.05 1/312 42\n",
    "/proc/sys/kernel/hostname": lambda shell: shell.files.get("/etc/hostname", "localhost\n"),
    **dict.fromkeys(
        ("/dev/null", "/dev/zero", "/dev/urandom", "/dev/random", "/dev/tty", "/dev/full"), lambda shell: ""
    ),
    **dict.fromkeys(("/dev/stdin", "/dev/stdout", "/dev/stderr"), lambda shell: ""),
    **dict.fromkeys(("/dev/core", "/dev/ptmx", "/dev/pts/ptmx", "/dev/termination-log"), lambda shell: ""),
}
VIRTUAL = frozenset(_READERS)
"""The paths of the files that are generated when read."""
