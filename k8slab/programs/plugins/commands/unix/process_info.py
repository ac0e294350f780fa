"""Commands that inspect processes: `lsof`, `pstree`, `pmap`, `pwdx`, `vmstat`."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.commands.unix.processes import table
from k8slab.programs.plugins.commands.unix.ps_procps import parent, user_of
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.options import parse
from k8slab.programs.runtime.procfs import name_of
from k8slab.programs.runtime.sockets import opened
from k8slab.programs.runtime.system_files import memory_of

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
_HEAD = f"{'COMMAND':<9} {'PID':>4} {'USER':>5}   {'FD':<5}{'TYPE':>6} {'DEVICE':>6} {'SIZE/OFF':>8} {'NODE':>8} NAME\n"


def open_files(shell: JobContext, argv: Argv) -> int:
    """Run `lsof`, which lists open directories, programs and sockets. It supports -i, -p, -t, -u, -c and file names."""
    if not shell.gnu:
        for pid, command in table(shell):
            for target in ("/dev/null", "pipe:[31337]", "pipe:[31338]"):
                shell.write(f"{pid}\t{_program(shell, command)}\t{target}\n")
        return 0
    words = [part for word in argv[1:] for part in (["-i", word[2:]] if word[:2] == "-i" and word[2:] else [word])]
    words = [f"-i{words[at + 1]}" if word == "-i" and words[at + 1 : at + 2] and ":" in words[at + 1] else word
             for at, word in enumerate(words) if not (at and words[at - 1] == "-i" and ":" in word)]  # fmt: skip
    wants_sockets = any(word.startswith("-i") for word in words)
    port = next((word.rpartition(":")[2] for word in words if word.startswith("-i") and ":" in word), "")
    options = parse(shell, ["lsof", *(word for word in words if not word.startswith("-i"))], "nPtlaUp:u:c:s:d:")
    sockets = [each for row in shell.ask(queries.Ports()) for each in opened(*row)]
    rows: list[tuple[int, str]] = []
    for pid, command in table(shell):
        name, user = name_of(command), user_of(shell, pid, command)
        chosen = {"p": str(pid), "u": user, "c": name}
        if any(key in options and options.get(key) != value for key, value in chosen.items()):
            continue
        start = f"{name[:9]:<9} {pid:>4} {user[:5]:>5}"
        if not wants_sockets:
            rows += [(pid, f"{start} {each}") for each in _held(shell, command)]
        for number, (address, own, program, owner) in enumerate(sockets, 5):
            if (owner == pid or program == name) and port in ("", str(own)):
                kind = "IPv6" if address in ("*", "[::]") else "IPv4"
                place = f"{number:>3}u {kind:>6} {20000 + own:>6} {'0t0':>8} {'TCP':>8}"
                rows.append(
                    (pid, f"{start} {place} {address.replace('0.0.0.0', '*').replace('[::]', '*')}:{own} (LISTEN)")
                )
    if options.words:
        paths = {shell.path(word) for word in options.words}
        rows = [row for row in rows if row[1].rpartition(" ")[2] in paths]
    if "t" in options:
        shell.write("".join(f"{pid}\n" for pid in dict.fromkeys(pid for pid, _ in rows)))
    elif rows:
        shell.write(_HEAD + "".join(line + "\n" for _, line in rows))
    return 0 if rows else 1


def _program(shell: Context, command: str) -> str:
    first = command.split()[0].rstrip(":") if command.split() else "sh"
    return first if first.startswith("/") else f"{'/usr' * shell.gnu}/bin/{first}"


def _held(shell: Context, command: str) -> list[str]:
    """Return the files that every process has open: working directory, root, executable and standard streams."""
    folder = f"{'DIR':>6} {'0,300':>6} {4096:>8} {1572866:>8}"
    pipe = f"{'FIFO':>6} {'0,14':>6} {'0t0':>8} {31337:>8} pipe"
    return [
        f"{'cwd':>4} {folder} {shell.cwd}",
        f"{'rtd':>4} {folder} /",
        f"{'txt':>4} {'REG':>6} {'0,300':>6} {1_240_936:>8} {1573105:>8} {_program(shell, command)}",
        f"{'0u':>4} {'CHR':>6} {'1,3':>6} {'0t0':>8} {5:>8} /dev/null",
        f"{'1w':>4} {pipe}",
        f"{'2w':>4} {pipe}",
    ]


def tree(shell: JobContext, argv: Argv) -> int:
    """Run `pstree`, with -p."""
    rows = table(shell)
    numbers = any(word.startswith("-") and "p" in word for word in argv[1:])

    def shown(pid: int, command: str) -> str:
        return name_of(command) + f"({pid})" * numbers

    children: dict[int, list[tuple[int, str]]] = {}
    for pid, command in rows:
        children.setdefault(parent(shell, pid) if pid != 1 else 0, []).append((pid, command))

    def lines(pid: int, command: str) -> list[str]:
        own, found = shown(pid, command), children.get(pid, [])
        several: dict[str, int] = {}
        for each in found:
            text = shown(*each)
            several[text] = several.get(text, 0) + 1
        below: list[list[str]] = []
        for each in found:
            count = several.pop(shown(*each), 0)
            if count:
                part = lines(*each)
                below.append([f"{count}*[{part[0]}]"] if count > 1 and len(part) == 1 else part)
        result = [own]
        for at, part in enumerate(below):
            last = at == len(below) - 1
            mark = ("---" if last else "-+-") if not at else " `-" if last else " |-"
            start = own if not at else " " * len(own)
            first = start + mark + part[0]
            rest = [" " * len(own) + ("   " if last else " | ") + line for line in part[1:]]
            result = [first, *rest] if not at else [*result, first, *rest]
        return result

    for pid, command in children.get(0, []):
        shell.write("".join(line + "\n" for line in lines(pid, command)))
    return 0


def directories(shell: JobContext, argv: Argv) -> int:
    """Run `pwdx`, which prints the working directories of processes."""
    known, status = dict(table(shell)), 0
    for word in argv[1:]:
        if word.isdigit() and int(word) in known:
            shell.write(f"{word}: {shell.files.get('/proc/1/cwd', '') or '/'}\n")
        else:
            shell.complain(f"{word}: No such process")
            status = 1
    return status


def memory_map(shell: JobContext, argv: Argv) -> int:
    """Run `pmap`, which prints an approximate memory map of a process."""
    known = dict(table(shell))
    for word in (word for word in argv[1:] if not word.startswith("-")):
        if not word.isdigit() or int(word) not in known:
            return 42 if shell.gnu else 1
        program = _program(shell, known[int(word)]).rpartition("/")[2]
        parts = (
            (0x55D0C0000000, 1212, "r-x--", program),
            (0x55D0C0330000, 48, "rw---", "  [ anon ]"),
            (0x7F1A2C000000, 1876, "r-x--", "libc.so.6"),
            (0x7FFD5A000000, 132, "rw---", "  [ stack ]"),
        )
        shell.write(f"{word}:   {known[int(word)]}\n")
        shell.write("".join(f"{at:016x} {size:>6}K {mode} {name}\n" for at, size, mode, name in parts))
        shell.write(f" total {sum(part[1] for part in parts):>16}K\n")
    return 0


def statistics(shell: Context, argv: Argv) -> int:
    """Run `vmstat [DELAY [COUNT]]`."""
    numbers = [int(word) for word in argv[1:] if word.isdigit()]
    rounds = numbers[1] if len(numbers) > 1 else 1 << 40 if numbers else 1
    shell.write(
        "procs -----------memory---------- ---swap-- -----io---- -system-- ------cpu-----\n"
        " r  b   swpd   free   buff  cache   si   so    bi    bo   in   cs us sy id wa st\n"
    )
    for turn in range(rounds):
        if turn:
            shell.sleep(numbers[0] * SECOND)
        shell.tick()
        _, free, cached, _ = memory_of(shell)
        shell.write(f" 1  0      0 {free:>6} {0:>6} {cached:>6}    0    0     4    12  210  380  1  1 98  0  0\n")
    return 0
