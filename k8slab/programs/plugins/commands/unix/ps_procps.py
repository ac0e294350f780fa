"""`ps` and `top` from procps, as in most images that are not based on BusyBox."""

from __future__ import annotations

import re
from collections.abc import Mapping
from itertools import pairwise
from types import MappingProxyType
from typing import TYPE_CHECKING, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.commands.unix.system_info import standing
from k8slab.programs.runtime import node_queries, queries, titles
from k8slab.programs.runtime.date_format import strftime
from k8slab.programs.runtime.options import parse
from k8slab.programs.runtime.procfs import name_of
from k8slab.programs.runtime.registry import plugins
from k8slab.programs.runtime.system_files import CORES, USUAL_MEMORY, Memory
from k8slab.programs.runtime.users import group_names, user_names

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]


class Column(NamedTuple):
    """A column for `-o`: its title, its width, and whether it is left-aligned."""

    title: str
    width: int
    left: bool = False


class Load(NamedTuple):
    """A process's resource usage: percent of a CPU core, percent of memory, memory in KiB, and other details."""

    cpu: float = 0.0
    share: float = 0.1
    size: int = 3584
    task: titles.ProcessDetails | None = None
    runs: bool = False

    @property
    def mapped(self) -> int:
        """The virtual memory size in KiB."""
        return self.size + 1040


SLIGHT = Load()
UNKNOWN: Mapping[int, Load] = MappingProxyType({})
COLUMNS = {
    "pid": Column("PID", 7), "ppid": Column("PPID", 7), "user": Column("USER", 8, True), "uid": Column("UID", 5),
    "euser": Column("EUSER", 8, True), "comm": Column("COMMAND", 15, True), "args": Column("COMMAND", 27, True),
    "cmd": Column("CMD", 27, True), "command": Column("COMMAND", 27, True), "%cpu": Column("%CPU", 4),
    "pcpu": Column("%CPU", 4), "%mem": Column("%MEM", 4), "pmem": Column("%MEM", 4), "rss": Column("RSS", 5),
    "vsz": Column("VSZ", 6), "stat": Column("STAT", 4, True), "s": Column("S", 1, True), "state": Column("S", 1, True),
    "tty": Column("TT", 8, True), "tt": Column("TT", 8, True), "time": Column("TIME", 8),
    "etime": Column("ELAPSED", 11),
    "ni": Column("NI", 3), "pri": Column("PRI", 3), "nlwp": Column("NLWP", 4), "start": Column("STARTED", 8),
    "stime": Column("STIME", 5, True), "lstart": Column("STARTED", 24), "pgid": Column("PGID", 7), "c": Column("C", 2),
    "group": Column("GROUP", 8, True), "gid": Column("GID", 5), "etimes": Column("ELAPSED", 7), "sid": Column("SID", 7),
    "bsdtime": Column("TIME", 6), "ucmd": Column("CMD", 15, True), "tname": Column("TTY", 8, True),
    "start_time": Column("START", 5, True), "nice": Column("NI", 3), "ruser": Column("RUSER", 8, True),
}  # fmt: skip
FIRST_OF_PROGRAM = 26
"""Child processes of the container's program have PIDs above this one."""
FORMS = {
    "u": "user,pid,%cpu,%mem,vsz,rss,tname,stat,start_time,bsdtime,command",
    "f": "user=UID,pid,ppid,c,stime,tname,time,cmd",
    "x": "pid,tname,stat,bsdtime,command",
    "": "pid,tname,time,ucmd",
}
"""The columns of `ps aux`, `ps -f`, `ps ax` and `ps`."""


def load_of(task: titles.ProcessDetails, total: int, runs: bool) -> Load:
    """Return the resource usage of a container's process on a node with `total` bytes of memory."""
    size = max(SLIGHT.size, task.memory // 1024)
    return Load(task.cpu // 10 * 1.0, 100 * size * 1024 / total, size, task, runs or task.cpu >= 100)


def uid_of(shell: Context, pid: int, command: str, task: titles.ProcessDetails | None = None) -> int:
    """Return the UID of a process. Servers that start as root switch to their own users."""
    name = titles.owner(pid, command)
    numbers = {each[0]: each[1] for each in (*plugins().accounts.values(), ("www-data", 33))} | {
        each: uid for uid, each in user_names(shell).items()
    }
    return (task or shell.identity).uid or int(numbers.get(name, 0))


def user_of(shell: Context, pid: int, command: str, task: titles.ProcessDetails | None = None) -> str:
    """Return the user name of a process, or its UID if the container has no name for it."""
    uid = uid_of(shell, pid, command, task)
    return user_names(shell).get(uid, str(uid) if uid else "root")[:8]


def parent(shell: Context, pid: int) -> int:
    """Return a process's parent PID: the container's program, the container runtime (0) or the calling shell."""
    if any(pid == number for number, _ in shell.ask(queries.Processes())):
        parents = shell.ask(node_queries.Parents()) if shell.is_machine else {}
        return int(parents.get(pid, pid > FIRST_OF_PROGRAM))
    return shell.pid if pid != shell.pid else 0


def values_of(shell: Context, pid: int, command: str, loads: Mapping[int, Load]) -> dict[str, str]:
    """Return the value of each column for a process."""
    load, now = loads.get(pid, SLIGHT), shell.wall + shell.now
    task = load.task or titles.ProcessDetails(
        parent(shell, pid), shell.identity.uid, age=(now - shell.files.begun) * (pid == 1 or pid > FIRST_OF_PROGRAM)
    )
    user, uid = user_of(shell, pid, command, task), uid_of(shell, pid, command, task)
    state = "R" if load.runs or command.startswith("ps") else "S"
    leads = not task.parent if load.task else pid == 1
    spent, gid = int(task.age * load.cpu / 100) // SECOND, shell.identity.gid if shell.identity.uid else uid
    known = {
        ("pid", "pgid"): pid, ("ppid",): task.parent, ("sid",): pid if leads else task.parent, ("uid",): uid,
        ("user", "euser", "ruser"): user, ("gid",): gid, ("group", "rgroup"): group_names(shell).get(gid, gid),
        ("comm", "ucmd"): name_of(command), ("args", "cmd", "command"): command,
        ("rss",): load.size, ("vsz",): load.mapped, ("s", "state"): state,
        ("stat",): state + "s" * leads + "+" * (task.front and task.terminal >= 0),
        ("tty", "tt", "tname"): f"pts/{task.terminal}" if task.terminal >= 0 else "?",
        ("time",): f"{spent // 3600:02}:{spent // 60 % 60:02}:{spent % 60:02}",
        ("bsdtime",): f"{spent // 60}:{spent % 60:02}",
        ("etime",): _elapsed(task.age), ("etimes",): task.age // SECOND,
        ("%cpu", "pcpu"): f"{load.cpu:.1f}", ("%mem", "pmem"): f"{load.share:.1f}", ("c",): min(99, int(load.cpu)),
        ("ni", "nice"): 0, ("pri",): 19, ("nlwp",): 1, ("start",): strftime("%H:%M:%S", now - task.age),
        ("stime", "start_time"): strftime("%H:%M", now - task.age),
        ("lstart",): strftime("%a %b %e %H:%M:%S %Y", now - task.age),
    }  # fmt: skip
    return {name: str(value) for names, value in known.items() for name in names}


def _elapsed(age: int) -> str:
    """Format a process's elapsed time like ps: [[days-]hours:]minutes:seconds."""
    minutes, seconds = divmod(age // SECOND, 60)
    hours, minutes = divmod(minutes, 60)
    days, hours = divmod(hours, 24)
    return f"{days}-" * (days > 0) + f"{hours:02}:" * (days + hours > 0) + f"{minutes:02}:{seconds:02}"


def ordered(rows: list[tuple[int, str]], order: str, loads: Mapping[int, Load]) -> list[tuple[int, str]]:
    """Sort processes by a key such as `--sort=-%mem`. Keys other than CPU and memory sort by PID."""
    name = order.partition(",")[0].lstrip("+-").lower()
    field = "cpu" if "cpu" in name else "size" if re.search("mem|rss|res|vsz", name) else ""
    amounts = {pid: getattr(loads.get(pid, SLIGHT), field) if field else pid for pid, _ in rows}
    return sorted(rows, key=lambda row: amounts[row[0]], reverse=order.startswith("-"))


def ps(shell: Context, rows: list[tuple[int, str]], argv: Argv, loads: Mapping[int, Load] = UNKNOWN) -> int:
    """Run `ps`, with BSD options (`aux`) and Unix options (-e, -f, -o, -p, -u, -C, --sort, --no-headers).

    Args:
        shell: the command's context.
        rows: the PID and command line of each process.
        argv: the command line.
        loads: the resource usage by PID, if it is known.
    """
    # procps treats `-aux` as `aux`, because there is no user named x.
    old = bool(re.fullmatch(r"[a-zA-Z]+|-[aef]*u[aef]*x\w*|-a?x\w*", "".join(argv[1:2])))
    words = [f"-{argv[1].lstrip('-')}", *argv[2:]] if old else argv[1:]
    forms = [form for flag, form in pairwise(words) if flag == "-o"]
    long = {"sort": "1", "no-headers": "2", "no-heading": "2", "forest": "3", "pid": "p", "format": "o", "ppid": "4"}
    letters = "axuwfejlcho:p:1:234:" if old else "AaedfFlxwHjZTLmo:p:q:u:C:U:1:234:"
    options = parse(shell, ["ps", *words], letters, long)
    values = {pid: values_of(shell, pid, command, loads) for pid, command in rows}
    given = {"p": ("pid",), "q": ("pid",), "C": ("comm",), "4": ("ppid",), "U": ("user", "uid")}
    given |= {} if old else {"u": given["U"]}
    picked = [(column, word) for key in given if key in options for word in options.get(key).split(",")
              for column in given[key]]  # fmt: skip
    picked += [("pid", word) for word in options.words if word.isdecimal()]
    if picked and (old or not options.values.keys() & set("Ae")):
        rows = [row for row in rows if any(values[row[0]][column] == word for column, word in picked)]
    elif not old and not options.values.keys() & set("Aeax") and shell.pid in values:
        rows = [row for row in rows if all(values[row[0]][key] == values[shell.pid][key] for key in ("tty", "uid"))]
    rows = ordered(rows, options.get("1"), loads) if "1" in options else rows
    if "3" in options or (old and "f" in options):
        rows = _forest(rows, values)
    usual = ("u" if "u" in options else "x") if old else "f" if options.values.keys() & {"f", "F"} else ""
    form = ",".join(forms) if len(forms) > 1 else options.get("o", FORMS[usual])
    _chosen(shell, [values[pid] for pid, _ in rows], form, not options.values.keys() & {"2", "h"})
    return 0 if rows else 1


def _forest(rows: list[tuple[int, str]], values: dict[int, dict[str, str]]) -> list[tuple[int, str]]:
    """Order processes as a tree, and indent their commands in `values`. Children of PID 1 are not indented."""
    shown = dict(rows)
    above = {pid: up for pid in shown if (up := int(values[pid]["ppid"])) in shown and up not in (1, pid)}
    left, placed = [(pid, "", "") for pid in reversed(shown) if pid not in above], []
    while left:
        pid, mark, indent = left.pop()
        placed.append((pid, shown[pid]))
        values[pid] |= {name: mark + values[pid][name] for name in ("args", "cmd", "command", "comm", "ucmd")}
        own = [each for each in reversed(shown) if above.get(each) == pid]
        left += [(each, f"{indent} \\_ ", indent + (" |  " if at else "    ")) for at, each in enumerate(own)]
    return placed


def _chosen(shell: Context, rows: list[dict[str, str]], form: str, heads: bool) -> None:
    """Print the selected columns, as for `-o pid,comm` or `-o pid= -o comm=`."""
    wanted = []
    for word in re.split(r"[, ]+", form):
        name, equals, title = word.partition("=")
        column = COLUMNS.get(name, Column(name.upper(), 8, True))
        wanted.append((name, column._replace(title=title) if equals else column))
    table = [[column.title for _, column in wanted]] if heads and any(column.title for _, column in wanted) else []
    table += [[values.get(name, "-") for name, _ in wanted] for values in rows]
    for row in table:
        cells = [
            f"{cell:<{column.width}}" if column.left else f"{cell:>{column.width}}"
            for cell, (_, column) in zip(row, wanted, strict=True)
        ]
        shell.write(" ".join(cells).rstrip() + "\n")


def top(
    shell: Context,
    rows: list[tuple[int, str]],
    loads: Mapping[int, Load] = UNKNOWN,
    memory: Memory = USUAL_MEMORY,
    cores: int = CORES,
) -> None:
    """Print one screen of `top -b`."""
    shell.write(f"top - {standing(shell)}\n")
    table = [values_of(shell, pid, command, loads) for pid, command in rows]
    running = max(1, sum(values["s"] == "R" for values in table))
    busy = min(99, 1 + sum(float(values["%cpu"]) for values in table) / cores)
    shell.write(
        f"Tasks: {len(rows):>3} total, {running:>3} running, {len(rows) - running:>3} sleeping, "
        "  0 stopped,   0 zombie\n"
        f"%Cpu(s):{busy:>5.1f} us,  1.0 sy,  0.0 ni,{99 - busy:>5.1f} id,  0.0 wa,  0.0 hi,  0.0 si,  0.0 st \n"
    )
    total, free, cached, swap, used, left = (
        f"{size / 1024:>8.1f}" for size in (*memory, memory.used, memory.available)
    )
    shell.write(f"MiB Mem : {total} total, {free} free, {used} used, {cached} buff/cache\n")
    shell.write(f"MiB Swap: {swap} total, {swap} free,      0.0 used. {left} avail Mem \n\n")
    shell.write("    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND\n")
    row = "{pid:>7} {user:<8}  20   0 {vsz:>7} {rss:>6}   3072 {s} {pcpu:>5} {pmem:>5} {bsdtime:>6}.01 {comm}\n"
    shell.write("".join(map(row.format_map, table)))
