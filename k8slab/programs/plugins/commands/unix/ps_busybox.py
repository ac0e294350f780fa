"""The process list of a container, and BusyBox's `ps` and `top`."""

from __future__ import annotations

import re
from itertools import count, pairwise
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.commands.unix import ps_procps
from k8slab.programs.plugins.commands.unix.processes import table
from k8slab.programs.plugins.commands.unix.ps_procps import Load, load_of, values_of
from k8slab.programs.runtime.jobs import written
from k8slab.programs.runtime.options import accept_only
from k8slab.programs.runtime.system_files import memory_of, tasks_of
from k8slab.programs.runtime.titles import ProcessDetails

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
Rows = list[tuple[int, str]]
_COLUMNS = {
    "user": (-8, "USER"), "group": (-8, "GROUP"), "comm": (-16, "COMMAND"), "args": (-1, "COMMAND"), "pid": (5, "PID"),
    "ppid": (5, "PPID"), "pgid": (5, "PGID"), "etime": (7, "ELAPSED"), "nice": (5, "NI"), "rgroup": (-8, "RGROUP"),
    "ruser": (-8, "RUSER"), "time": (5, "TIME"), "tty": (-6, "TT"), "vsz": (4, "VSZ"), "sid": (5, "SID"),
    "stat": (-4, "STAT"), "rss": (4, "RSS"),
}  # fmt: skip
"""The columns of BusyBox's `ps -o`, each with its width (negative if left-aligned) and title."""
PTS = 136
"""The major device number of pseudo-terminals, which BusyBox prints instead of their names."""


def census(shell: JobContext, argv: Argv) -> tuple[Rows, dict[int, Load]]:
    """Return all processes, including this command and the rest of its pipeline, with their resource usage."""
    rows, tasks = dict(table(shell)), dict(tasks_of(shell))
    # In a shared PID namespace, the container's main process is not PID 1.
    mine = next((pid for pid, task in tasks.items() if task.line), shell.pid)
    own = tasks.get(mine, ProcessDetails())
    asking = ProcessDetails(mine, shell.identity.uid, own.terminal, front=True)
    for job in (*shell.inherited, *shell.jobs):
        used = [(kind, amount) for at, kind, amount, _ in job.effects if at <= shell.now]
        cpu, memory = (sum(amount for kind, amount in used if kind == wanted) for wanted in ("cpu", "memory"))
        cpu = min(cpu, shell.identity.cpu or cpu)
        tasks[job.pid] = asking._replace(age=shell.now - job.start, cpu=cpu, memory=memory, front=False)
    line = " ".join(argv).replace("\n", " ")
    free = (number for number in count(mine + 1) if number not in rows)
    replaces = not shell.nesting and (argv == list(shell.successor) or rows.get(mine) == line)
    if replaces:
        pid, tasks[mine] = mine, own._replace(cpu=0, front=True)
    else:
        pid = next(free)
        tasks[pid], tasks[mine] = asking, own._replace(cpu=0, memory=0)
        if own.line:  # The shell is still running, because it replaces itself only with its last command.
            rows[mine] = own.line.replace("\n", " ")
    rows[pid] = line
    for command, number in zip(filter(None, map(written, shell.readers)), free, strict=False):
        rows[number], tasks[number] = command, asking
    total = shell.identity.machine.memory
    return sorted(rows.items()), {number: load_of(task, total, number == pid) for number, task in tasks.items()}


def _is_procps(shell: Context) -> bool:
    """Return whether `ps` and `top` come from procps, which replaces the BusyBox versions when installed."""
    return bool(shell.installed("vmstat")) if shell.commands is not None and "apk" in shell.commands else shell.gnu


def ps(shell: JobContext, argv: Argv) -> int:
    """Run `ps`, which lists the container's processes in the format of BusyBox or procps."""
    rows, loads = census(shell, argv)
    if _is_procps(shell):
        return ps_procps.ps(shell, rows, argv, loads)
    accept_only(shell, argv, "-[AadeflTuwx]*(o.*)?")
    words = [part for word in argv for part in (["-o", word[2:]] if re.match("-o.", word) else [word])]
    wanted = ",".join(word for flag, word in pairwise(words) if re.fullmatch("-[aefAlw]*o", flag))
    return _chosen(shell, rows, loads, (wanted or "pid,user,time,args").split(","))


def _chosen(shell: Context, rows: Rows, loads: dict[int, Load], names: Argv) -> int:
    """Print the selected columns, like BusyBox's `ps -o pid,comm`."""
    wanted = []
    for name in names:
        column, equals, title = name.partition("=")
        if column not in _COLUMNS:
            shell.complain(f"ps: bad -o argument '{column}', supported arguments: {','.join(_COLUMNS)}")
            return 1
        wanted.append((column, title if equals else _COLUMNS[column][1]))
    if any(title for _, title in wanted):
        shell.write(" ".join(f"{title:<{abs(_COLUMNS[name][0])}}" for name, title in wanted).rstrip() + "\n")
    for pid, command in rows:
        values = _values(shell, pid, command, loads)
        cells = ((values[name], _COLUMNS[name][0]) for name, _ in wanted)
        line = " ".join(f"{cell:<{-width}}" if width < 0 else f"{cell:>{width}}" for cell, width in cells)
        shell.write(line.rstrip() + "\n")
    return 0


def _values(shell: Context, pid: int, command: str, loads: dict[int, Load]) -> dict[str, str]:
    """Return a process's column values, with BusyBox's formats for times, terminals and large sizes."""
    values = values_of(shell, pid, command, loads)
    minutes, seconds = divmod(int(values["etimes"]), 60)
    sizes = {name: f"{int(values[name]) // 1024}m" for name in ("vsz", "rss") if len(values[name]) > 4}
    age = f"{minutes}:{seconds:02}" if minutes < 60 else f"{minutes // 60}h{minutes % 60:02}"
    terminal = values["tty"].replace("pts/", f"{PTS},")
    return values | sizes | {"time": values["bsdtime"], "etime": age, "tty": terminal, "stat": values["s"]}


def top(shell: JobContext, argv: Argv) -> int:
    """Run `top -b`, with -n and -d. Without -n, it runs until it is interrupted."""
    text = " ".join(argv[1:])
    rounds = int(found[1]) if (found := re.search(r"-\w*n\s*(\d+)", text)) else 0
    pause = int(found[1]) if (found := re.search(r"-\w*d\s*([1-9]\d*)", text)) else 3 if shell.gnu else 5
    order = found[1] if (found := re.search(r"-\w*o\s*[-+]?(\S+)", text)) else "%cpu"
    turn = 0
    while not rounds or turn < rounds:
        shell.sleep(pause * SECOND if turn else 0)
        shell.tick()
        rows, loads = census(shell, argv)
        rows = ps_procps.ordered(rows, f"-{order}", loads)
        if _is_procps(shell):
            ps_procps.top(shell, rows, loads, memory_of(shell), shell.identity.machine.cores)
        else:
            _top_screen(shell, rows, loads)
        turn += 1
    return 0


def _top_screen(shell: Context, rows: Rows, loads: dict[int, Load]) -> None:
    """Print one screen of BusyBox's `top`, in which 100% means all CPUs together."""
    memory, cores = memory_of(shell), shell.identity.machine.cores
    busy = min(98, 1 + round(sum(load.cpu for load in loads.values()) / cores))
    shell.write(
        f"Mem: {memory.total - memory.free}K used, {memory.free}K free, 1820K shrd, 0K buff, {memory.cached}K cached\n"
        f"CPU: {busy:>3}% usr   1% sys   0% nic {99 - busy:>3}% idle   0% io   0% irq   0% sirq\n"
        "Load average: 0.12 0.08 0.05 1/312 42\n  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND\n"
    )
    for pid, command in rows:
        values = _values(shell, pid, command, loads)
        share, cpu = float(values["%mem"]), float(values["%cpu"]) / cores
        start = "{pid:>5} {ppid:>5} {user:<8} {s:<4} {vsz:>5}".format_map(values)
        shell.write(f"{start} {share:>3.0f}%   0 {cpu:>3.0f}% {command}\n")
