"""Process commands: kill, pgrep, and wrappers such as timeout, nohup, chroot and watch."""

from __future__ import annotations

import re
import textwrap
from operator import itemgetter
from typing import TYPE_CHECKING, Any

from k8slab.base.patterns import PatternError
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.plugins.commands.unix.date import interval
from k8slab.programs.plugins.commands.unix.ps_procps import parent, uid_of, user_of
from k8slab.programs.plugins.commands.unix.user_management import as_user
from k8slab.programs.runtime import identity, queries
from k8slab.programs.runtime.appended_files import whole
from k8slab.programs.runtime.console import ALTERNATE, CLEAR, NORMAL
from k8slab.programs.runtime.globs import posix_error, regex
from k8slab.programs.runtime.jobs import named
from k8slab.programs.runtime.numbers_text import duration
from k8slab.programs.runtime.options import parse, usage
from k8slab.programs.runtime.outcome import FOREVER, Blocked, Horizon, Interrupted, Leave
from k8slab.programs.runtime.procfs import name_of
from k8slab.programs.runtime.signals import EVERYBODY, NAMES, OWN, SIGNALS, is_fatal
from k8slab.programs.runtime.system_files import tasks_of

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
KILL = SIGNALS["KILL"]


def table(shell: JobContext) -> list[tuple[int, str]]:
    """Return the PID and command line of each process in the container."""
    rows = [(int(pid), command.replace("\n", " ")) for pid, command in shell.ask(queries.Processes())]
    known, jobs = dict(rows), [*shell.inherited, *shell.jobs]
    rows.extend((job.pid, job.command) for job in jobs if job.end > shell.now and job.command and job.pid not in known)
    return rows


def kill(shell: JobContext, argv: Argv) -> int:
    """Run `kill`. As on Linux, PID 1 cannot be killed with SIGKILL from inside its container."""
    words = list(argv[1:])
    if words and words[0] == "-l":
        if len(words) > 1:
            number = int(words[1]) & 127 if words[1].isdigit() else 0
            name = NAMES.get(number, "")
            shell.write((name or str(SIGNALS.get(words[1].removeprefix("SIG"), words[1]))) + "\n")
        else:
            shell.write(_signals(shell.dialect))
        return 0
    first = words[0] if words else ""
    number = _signal(words)
    if number is None:
        name = first.lstrip("-")
        said = {"bash": f"{name}: invalid signal specification", "dash": f"Illegal option -{name[:1]}"}
        shell.tool_fault(said.get(shell.dialect, f"bad signal name '{name}'"), "kill")
        return 2 if shell.dialect == "dash" else 1
    if not words:
        return _missing_target(shell)
    status = 0
    for word in words:
        status = _send(shell, word, number) or status
    return status


def _missing_target(shell: JobContext) -> int:
    """Print the shell's error for `kill` without a target, and return the exit code."""
    if shell.dialect == "ash":
        shell.complain("sh: you need to specify whom to kill")
        return 1
    if shell.dialect == "dash":
        form = "Usage: kill [-s sigspec | -signum | -sigspec] [pid | job]... or\nkill -l [exitstatus]"
        shell.fault(form, "kill")
    else:
        shell.complain("kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]")
    return 2


def _signals(dialect: str) -> str:
    """Return the list of signals in the format of the given shell's `kill -l`."""
    if dialect == "dash":
        return "".join(f"{name}\n" for name in ("0", *SIGNALS))
    if dialect != "bash":
        return "".join(f"{number:>2}) {name}\n" for name, number in SIGNALS.items())
    real = SIGNALS | {"RTMIN": 34, "RTMAX": 64}
    real |= {f"RTMIN+{more}": 34 + more for more in range(1, 16)} | {
        f"RTMAX-{less}": 64 - less for less in range(1, 15)
    }
    cells = [
        f"{number:>2}) SIG{name.replace('POLL', 'IO')}" for name, number in sorted(real.items(), key=itemgetter(1))
    ]
    return "".join("\t".join(cells[at : at + 5]) + "\n" for at in range(0, len(cells), 5))


def _signal(words: list[str]) -> int | None:
    """Remove the signal option from the words and return its number: SIGTERM by default, None for an unknown name."""
    name = "TERM"
    if words and words[0] == "-s" and len(words) > 1:
        name = words[1]
        del words[:2]
    elif words and words[0].startswith("-"):
        name = words.pop(0)[1:]
    if name.isdigit():
        return int(name)
    return SIGNALS.get(name.upper().removeprefix("SIG"))


def _send(shell: JobContext, word: str, number: int) -> int:
    if word.startswith("%"):
        job = named(shell, word)
        if job is None:
            shell.fault(f"No such job: {word}" if shell.dialect == "dash" else f"{word}: no such job", "kill")
            return 1
        word = str(job.pid)
    if not re.fullmatch(r"-?\d+", word):
        said = {"bash": f"{word}: arguments must be process or job IDs", "dash": f"Illegal number: {word}"}
        shell.tool_fault(said.get(shell.dialect, f"invalid number '{word}'"), "kill")
        return 2 if shell.dialect == "dash" else 1
    pid = int(word)
    if pid == shell.pid and not (pid == 1 and _sees_neighbours(shell) and dict(table(shell)).get(1) != "/pause"):
        return _signal_self(shell, pid, number)
    job = next((job for job in (*shell.jobs, *shell.inherited) if job.pid == pid), None)
    if job is not None and (job in shell.jobs or job.start >= 0):
        if job.end <= shell.now:
            return _no_such_process(shell, pid)
        if number == SIGNALS["HUP"] and job.command.startswith("nginx"):
            return shell.start("kill", ["nginx", "-s", "reload"])
        if is_fatal(number):
            shell.end_job(job, number)
        return 0
    earlier = [job for job in shell.inherited if job.pid == pid and job.start < 0 and job.end > shell.now]
    running = {} if earlier else dict(table(shell))
    if not earlier and pid not in running:
        return _no_such_process(shell, pid)
    if not earlier and not _may_signal(shell, pid, running[pid]):
        whom = {"bash": f"({pid}) - ", "dash": ""}.get(shell.dialect, f"can't kill pid {pid}: ")
        if shell.doing[:1] == ("pkill",):
            shell.complain(f"pkill: killing pid {pid} failed: Operation not permitted")
        else:
            shell.tool_fault(f"{whom}Operation not permitted", "kill")
        return 1
    if is_fatal(number) and not (pid == 1 and number == KILL):
        shell.emit("signal", (pid, number))
        if _sees_neighbours(shell):  # No exec session exists to forward the signal to the other containers' processes.
            shell.ask(queries.SendSignal(pid, number))
        for job in earlier:
            job.end = shell.now
    return 0


def _sees_neighbours(shell: Context) -> bool:
    """Return whether the script is a container's main process in a shared PID namespace, and so is not PID 1."""
    return any(task.line and pid != 1 for pid, task in tasks_of(shell).items())


def _may_signal(shell: Context, pid: int, command: str) -> bool:
    """Return whether the user may signal a process. Only root with CAP_KILL may signal other users' processes."""
    who = shell.identity
    if not who.uid and who.capabilities & identity.KILL:
        return True
    return uid_of(shell, pid, command, tasks_of(shell).get(pid)) == who.uid


def _signal_self(shell: JobContext, pid: int, number: int) -> int:
    name = NAMES.get(number, "")
    if shell.background and shell.launcher == pid:  # In a background job, `$$` is the PID of the parent shell.
        shell.effects += [(shell.now, "file", OWN, name)] * is_fatal(number)
        return 0
    if name in shell.traps:
        shell.signal(name)
        return 0
    # The kernel protects the first process of a container from signals that it does not handle.
    if not is_fatal(number) or pid == 1:
        return 0
    raise Leave(128 + number)


def _no_such_process(shell: JobContext, pid: int) -> int:
    if shell.dialect == "bash":
        shell.fault(f"({pid}) - No such process", "kill")
    elif shell.dialect == "dash":
        shell.fault("No such process\n", "kill")
    else:
        shell.complain(f"sh: can't kill pid {pid}: No such process")
    return 1


def _matching_processes(shell: JobContext, wanted: list[str], whole_line: bool, exactly: bool) -> list[tuple[int, str]]:
    """Return the processes whose names equal, or match as a pattern, one of the words. Raises PatternError."""
    found = []
    for pid, command in table(shell):
        program = command.split()[0].rpartition("/")[2].rstrip(":") if command else ""
        shown = command if whole_line else program
        if any(word == program if exactly else regex(word).search(shown) for word in wanted):
            found.append((pid, command))
    return found


def pgrep(shell: JobContext, argv: Argv) -> int:
    """Run `pgrep`, `pkill`, `pidof` or `killall`."""
    name = argv[0].rpartition("/")[2]
    signals = [word for word in argv[1:] if re.fullmatch(r"-(\d+|[A-Z][A-Z0-9]+)", word)]
    options = parse(shell, [word for word in argv if word not in signals], "flaxnvos:u:P:qcwiz", {})
    wanted = options.words or [""] * ("u" in options or "P" in options)
    try:
        found = _matching_processes(shell, wanted, "f" in options, name in ("pidof", "killall") or "x" in options)
    except PatternError as error:
        shell.complain(f"{name}: regex error: {posix_error(str(error))}")
        return 2
    found = [row for row in found if row[1] != " ".join(argv)]  # The command never matches itself.
    if "P" in options:
        tasks = tasks_of(shell)
        parents = {pid: tasks[pid].parent if pid in tasks else parent(shell, pid) for pid, _ in found}
        found = [row for row in found if str(parents[row[0]]) == options.get("P")]
    if "u" in options:
        found = [row for row in found if options.get("u") in (user_of(shell, *row), str(uid_of(shell, *row)))]
    if name in ("pgrep", "pkill") and options.values.keys() & {"o", "n"}:
        found = sorted(found)[:1] if "o" in options else sorted(found)[-1:]
    if name in ("pgrep", "pidof"):
        if name == "pidof" and found:
            shell.write(" ".join(str(pid) for pid, _ in reversed(found)) + "\n")
        elif name == "pgrep" and "c" in options:
            shell.write(f"{len(found)}\n")
        elif name == "pgrep":
            for pid, command in found:
                told = command if "a" in options else name_of(command) if "l" in options else ""
                shell.write(f"{pid} {told}".rstrip() + "\n")
        return 0 if found else 1
    if not found:
        if name == "killall":
            shell.complain(f"killall: {wanted[0] if wanted else ''}: no process killed")
        return 1
    return kill(shell, ["kill", *signals, *(str(pid) for pid, _ in found)])


def kill_everybody(shell: JobContext, argv: Argv) -> int:
    """Run `killall5`, which sends SIGTERM to all processes except PID 1 and the caller."""
    others = [str(pid) for pid, _ in table(shell) if pid not in (1, shell.pid)]
    shell.emit("signal", (EVERYBODY, 15))  # This also reaches processes that the process table does not list.
    return kill(shell, ["kill", *others]) if others else 0


# -- commands that run others -----------------------------------------------------------------------------------------


def timeout(shell: JobContext, argv: Argv) -> int:
    """Run `timeout`, with -s and -k. After a timeout, the exit code is 124 (GNU) or 143 (BusyBox)."""
    options = parse(
        shell,
        argv,
        "s:k:v" + "t:" * bool(re.search(r"busybox:1\.2\d|alpine:3\.\d\b", shell.image)),  # busybox had -t until 1.29
        {"signal": "s", "kill-after": "k", "preserve-status": "p", "foreground": "v", "verbose": "v"},
        until_word=True,
    )
    words = options.words
    if not words:
        if shell.gnu:
            shell.complain("Try 'timeout --help' for more information.")
        else:
            usage(shell, "timeout", "", "")
        return 125 if shell.gnu else 1
    limit = options.get("t") or (words.pop(0) if words else "")
    try:
        end = shell.now + interval(limit)
    except ValueError:
        if shell.gnu:
            usage(shell, "timeout", f"invalid time interval '{limit}'", "")
        else:
            shell.complain(f"timeout: invalid number '{limit}'")
        return 125 if shell.gnu else 1
    shell.armed = {}
    held, shell.limit, before = shell.limit, min(shell.limit, end), len(shell.effects)
    try:
        return shell.start("timeout", words) if words else 125
    except Horizon:
        if shell.now <= end or end > held:
            raise
    except Blocked:
        if end > held:
            shell.now = end
            raise Horizon from None
    finally:
        shell.limit = held
    shell.now = end
    shell.effects.extend(
        [(end, "quit", value, None) for _, kind, value, _ in shell.effects[before:] if kind == "serve"]
    )
    if taken := sum(value for _, kind, value, _ in shell.effects[before:] if kind == "memory"):
        shell.effects.append((end, "memory", -taken, None))
    killed = options.get("s").upper().removeprefix("SIG") in ("KILL", "9")
    code = 137 if killed else shell.last_words(shell.armed, SIGNALS["TERM"])
    if shell.scripted and shell.dialect == "ash" and code > 128:
        shell.complain("Killed" if killed else "Terminated")
    return 124 if shell.gnu and "p" not in options and not killed else code


_VALUED = ("-n", "-c", "-p", "-u", "-g", "--reuid", "--regid")


def with_words(shell: JobContext, argv: Argv) -> int:
    """Run a wrapper that only starts another command, such as `nohup`, `nice`, `setsid`, `time` or `ionice`."""
    words = list(argv[1:])
    while words and words[0].startswith("-"):
        option = words.pop(0)
        if option in _VALUED and words and re.fullmatch(r"-?\d+|\w+", words[0]):
            words.pop(0)
    if not words:
        return 0
    start = shell.now
    tool = argv[0].rpartition("/")[2]
    if who := re.search(r"--reuid[= ](\S+)", " ".join(argv[: -len(words)])):
        return as_user(shell, tool, who[1], words, False)
    status = shell.command(words) if tool == "time" else shell.start(tool, words)
    if argv[0].endswith("time"):
        seconds = (shell.now - start) / SECOND
        shell.complain(f"real\t{int(seconds // 60)}m {seconds % 60:.2f}s\nuser\t0m 0.00s\nsys\t0m 0.00s")
    return status


def applet(shell: JobContext, argv: Argv) -> int:
    """Run `busybox COMMAND ...` or `busybox --list`."""
    if len(argv) > 1 and not argv[1].startswith("-"):
        if shell.installed(argv[1]) is not None:
            return shell.start("busybox", argv[1:])
        from k8slab.programs.runtime.packages import PACKAGES, anywhere

        if argv[1] in PACKAGES["busybox"].split() and (brought := anywhere(argv[1])) is not None:
            return shell.perform(argv[1], brought, argv[1:])
        shell.complain(f"{argv[1]}: applet not found")
        return 127
    names = sorted(set(shell.commands or ()) - {"busybox", "apk"})
    if argv[1:2] == ["--list"]:
        shell.write("".join(name + "\n" for name in names))
        return 0
    shell.write("BusyBox v1.37.0 (2024-09-26 21:31:42 UTC) multi-call binary.\n")
    shell.write("\nUsage: busybox [function [arguments]...]\n   or: busybox --list\n\nCurrently defined functions:\n")
    shell.write(textwrap.fill(", ".join(names), 78, initial_indent="\t", subsequent_indent="\t") + "\n")
    return 0


def change_root(shell: JobContext, argv: Argv) -> int:
    """Run `chroot`."""
    options = parse(shell, argv, "u:g:s", {"userspec": "u", "groups": "g", "skip-chdir": "s"}, until_word=True)
    words = options.words
    if words and (shell.identity.uid or not shell.identity.capabilities & identity.SYS_CHROOT):
        verb = "cannot" if shell.gnu else "can't"
        shell.complain(f"chroot: {verb} change root directory to '{words[0]}': Operation not permitted")
        return 125 if shell.gnu else 1
    if words and (root := shell.path(words[0]).rstrip("/")):
        return elsewhere(shell, root, words[1:] or ["sh"])
    if "u" in options:
        return as_user(shell, "chroot", options.get("u").partition(":")[0], words[1:] or ["sh"], False)
    return shell.command(words[1:] or ["sh"])


def elsewhere(shell: JobContext, root: str, words: Argv) -> int:
    """Run a command with another root directory, for `chroot`. In a node debugging Pod, `/host` is the node's root."""
    from k8slab.programs.runtime.filesystem import FileSystem
    from k8slab.programs.runtime.packages import commands_of, packages_of

    inside = {path[len(root) :]: text for path, text in shell.files.plain().items() if path.startswith(root + "/")}
    if not inside:
        shell.complain(f"chroot: can't execute '{words[0]}': No such file or directory")
        return 127
    held = shell.files, shell.commands, shell.cwd, shell.vars.get("HOSTNAME", ""), shell.root
    commands = commands_of(packages_of("machine")) if "/var/lib/kubelet/" in inside else shell.commands
    begun = len(shell.effects)
    shell.files = FileSystem(inside, (), commands, held[0].virtual, held[0].begun)
    shell.commands, shell.cwd, shell.root = commands, "/", shell.root + root
    shell.vars["HOSTNAME"] = inside.get("/etc/hostname", held[3]).strip()
    try:
        return shell.command(words)
    finally:
        shell.files, shell.commands, shell.cwd = held[:3]
        shell.vars["HOSTNAME"], shell.root = held[3:]
        for _, kind, path, text in shell.effects[begun:]:
            if kind == "file":
                shell.files.put(path.removeprefix(shell.root), whole(text))


_AGE = re.compile(r"\b(\d+[dhms])+\b|\b(About )?(an?|\d+) (second|minute|hour|day)s?\b|\s+")
"""Ages and whitespace, which are ignored when comparing screens because they change as time passes."""


def _redraw(shell: JobContext, node: Any, pause: int, title: str) -> None:
    """Show a command's output on the alternate screen, and run it again after each pause until Ctrl-C."""
    shell.write(ALTERNATE)
    turn = shell.loop()
    try:
        while True:
            turn(None)
            shell.tick()
            lines = shell.printed(node).expandtabs().splitlines()
            rows, columns = shell.window
            if title:
                clock = f" {shell.vars.get('HOSTNAME', '')}: {rfc3339(shell.wall + shell.now)[11:19]}"
                left = f"Every {pause / SECOND:.1f}s: {title}"
                lines[:0] = [left.ljust(columns - len(clock)) + clock * (len(left + clock) <= columns), ""]
            shell.write(CLEAR + "\n".join(line[:columns] for line in lines[:rows]))
            shell.sleep(pause)
    except Interrupted:
        shell.write(NORMAL)
        raise


def watch(shell: JobContext, argv: Argv) -> int:
    """Run `watch`, which repeats a command at an interval."""
    options = parse(shell, argv, "n:td", {"interval": "n"}, until_word=True)
    pause, begun, before, quiet = duration(options.get("n", "2")), shell.now, "", 0
    words = tuple((("text", word, True),) for word in ("sh", "-c", " ".join(options.words)))
    node = ("cmd", (), words, (("2", ">&", (("text", "1", False),)),), 1)
    if shell.has_screen:
        _redraw(shell, node, max(pause, SECOND // 10), "" if "t" in options else " ".join(options.words))
    while True:
        shell.tick()
        screen = shell.printed(node)
        changed = _AGE.sub("", screen) != _AGE.sub("", before)
        # Unchanged screens are skipped, because a terminal would show only the last one.
        if changed or shell.glance == FOREVER:
            shell.write(f"Every {pause / SECOND:.1f}s: {' '.join(options.words)}\n\n{screen}\n")
        before, quiet = screen, shell.now if changed else quiet
        shell.sleep(pause)
        shell.watched(min(quiet + 2 * shell.glance, begun + 12 * shell.glance))
