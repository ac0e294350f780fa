"""`strace`: a command's system calls, reconstructed from what it read, wrote and changed.

The start-up calls of the loader and the C library are abbreviated. Memory addresses and times are made up.
"""

from __future__ import annotations

import json
import re
import shlex
from collections import Counter
from signal import Signals
from typing import TYPE_CHECKING, NamedTuple

from k8slab.programs.runtime import queries
from k8slab.programs.runtime.filesystem import MARK
from k8slab.programs.runtime.options import Options, parse
from k8slab.programs.runtime.path_lookup import found_in_path

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
COLUMN = 40
"""The column in which return values start."""
SHOWN = 32
"""The default maximum number of characters shown for a string."""
COST = {"execve": 310, "mmap": 9, "openat": 12, "clone": 90}
"""The duration of system calls in microseconds. Other calls take USUAL."""
USUAL = 6
LIBRARY = "/lib/x86_64-linux-gnu/libc.so.6"
ABSENT = "-1 ENOENT (No such file or directory)"
SETS = {"file": "execve access openat unlink mkdir", "process": "execve kill exit_group", "signal": "kill"}
"""The groups of system calls that -e accepts."""
WAITS = (
    (r"^sleep (\d+)$", "clock_nanosleep(CLOCK_REALTIME, 0, {tv_sec=%s, tv_nsec=0}, "),
    (r"-?(?:ba|da|a)?sh\b", "wait4(-1, "),
    (r"nginx: master", "rt_sigsuspend([], 8"),
    (r"kube|etcd|containerd|coredns|kindnetd", "futex(0x55d0c8a3b1c8, FUTEX_WAIT_PRIVATE, 0, NULL"),
    (r"", "epoll_wait(4, "),
)
"""The system call in which a process blocks, by a pattern for its command line."""


class Call(NamedTuple):
    """A system call with its arguments and return value."""

    name: str
    given: str
    result: str = "0"

    def __str__(self) -> str:
        return f"{f'{self.name}({self.given})':<{COLUMN - 1}} = {self.result}"


def strace(shell: JobContext, argv: Argv) -> int:
    """Run `strace COMMAND` or `strace -p PID`, with -c, -f, -e and -o."""
    options = parse(shell, argv, "cCfFe:p:o:s:u:wqtTyvrikVS:", {"attach": "p", "trace": "e", "summary-only": "c",
                    "follow-forks": "f", "output": "o", "string-limit": "s"}, until_word=True)  # fmt: skip
    if "V" in options:
        shell.write("strace -- version 6.1\n")
        return 0
    if "p" in options:
        return _attached(shell, options.get("p"), "c" in options)
    if not options.words:
        shell.complain("strace: must have PROG [ARGS] or -p PID\nTry 'strace -h' for more information.")
        return 1
    place = found_in_path(shell, options.words[0])
    if not place:
        shell.complain(f"strace: Can't stat '{options.words[0]}': No such file or directory")
        return 1
    return _followed(shell, options, _loaded(place, options.words))


def _followed(shell: JobContext, options: Options, started: list[Call]) -> int:
    """Run the command, and print its system calls."""
    before = len(shell.effects)
    chosen = _chosen(options.get("e"))
    at_once = not options.values.keys() & {"c", "o"}
    if at_once:  # The start-up calls are printed first, so that they appear even if the command is interrupted.
        shell.write(_lines(started, chosen), 2)
    text = shell.printed(shell.parsed(shlex.join(options.words)))
    status = shell.status
    shell.write(text)
    calls = [*_read(shell, options.words), *_changed(shell, before)]
    limit = options.number("s", SHOWN)
    calls += [
        Call("write", f"1, {_quoted(line, limit)}, {len(line)}", str(len(line))) for line in text.splitlines(True)
    ]
    calls.append(Call("exit_group", str(status), "?"))
    if "c" in options:
        told = _table([call for call in (*started, *calls[:-1]) if not chosen or call.name in chosen])
    else:
        told = f"{_lines(calls if at_once else [*started, *calls], chosen)}+++ exited with {status} +++\n"
    if "o" in options:
        shell.store(shell.path(options.get("o")), told)
    else:
        shell.write(told, 2)
    return status


def _chosen(expression: str) -> list[str]:
    """Return the system calls that -e selects, or an empty list if it selects none."""
    text = expression.removeprefix("trace=").replace("%", "")
    return re.findall(r"\w+", SETS.get(text, text))


def _lines(calls: list[Call], chosen: list[str]) -> str:
    return "".join(f"{call}\n" for call in calls if not chosen or call.name in chosen)


def _quoted(text: str, limit: int) -> str:
    return json.dumps(text[:limit], ensure_ascii=False) + "..." * (len(text) > limit)


def _loaded(place: str, words: Argv) -> list[Call]:
    """Return the system calls of a program's start-up."""
    return [
        Call("execve", f'"{place}", {json.dumps(words)}, 0x7ffd4c1b2f40 /* 12 vars */'),
        Call("brk", "NULL", "0x55a1d2c4e000"),
        Call("access", '"/etc/ld.so.preload", R_OK', ABSENT),
        Call("openat", 'AT_FDCWD, "/etc/ld.so.cache", O_RDONLY|O_CLOEXEC', "3"),
        Call("close", "3"),
        Call("openat", f'AT_FDCWD, "{LIBRARY}", O_RDONLY|O_CLOEXEC', "3"),
        Call("mmap", "NULL, 2170256, PROT_READ, MAP_PRIVATE|MAP_DENYWRITE, 3, 0", "0x7f3a5c000000"),
        Call("close", "3"),
    ]


def _read(shell: Context, words: Argv) -> list[Call]:
    """Return the calls that read the paths in a command's arguments. `ls` defaults to the working directory."""
    given = [word for word in words[1:] if not word.startswith("-")]
    if words[0].rpartition("/")[2] == "ls" and not given:
        given = ["."]
    calls = []
    if found := re.match(WAITS[0][0], " ".join(words)):
        calls.append(Call("clock_nanosleep", f"CLOCK_REALTIME, 0, {{tv_sec={found[1]}, tv_nsec=0}}, 0x7ffd4c1b2e10"))
    for word in given:
        path = shell.path(word)
        if shell.files.is_directory(path):
            count = len(shell.files.names(path))
            flags = "O_RDONLY|O_NONBLOCK|O_CLOEXEC|O_DIRECTORY"
            calls += [Call("openat", f'AT_FDCWD, "{word}", {flags}', "3")]
            calls += [Call("getdents64", f"3, 0x55a1d2c53a40 /* {count + 2} entries */, 32768", str(24 * (count + 2)))]
            calls += [Call("getdents64", "3, 0x55a1d2c53a40 /* 0 entries */, 32768"), Call("close", "3")]
        elif path in shell.files:
            text = shell.files[path]
            calls += [Call("openat", f'AT_FDCWD, "{word}", O_RDONLY', "3")]
            calls += [
                Call("read", f"3, {_quoted(text, SHOWN)}, 131072", str(min(len(text), 131072))),
                Call("close", "3"),
            ]
        elif "/" in word and " " not in word:
            calls += [Call("openat", f'AT_FDCWD, "{word}", O_RDONLY', ABSENT)]
    return calls


def _changed(shell: JobContext, before: int) -> list[Call]:
    """Return the calls for a command's changes to files and the signals that it sent."""
    calls = []
    for _, kind, subject, value in shell.effects[before:]:
        if kind == "signal":
            calls.append(Call("kill", f"{subject[0]}, {Signals(subject[1]).name}"))
        elif kind == "file" and subject[-1:] != MARK:
            if value is None:
                calls.append(Call("unlink", f'"{subject}"'))
            elif subject.endswith("/"):
                calls.append(Call("mkdir", f'"{subject.rstrip("/")}", 0777'))
            else:
                calls.append(Call("openat", f'AT_FDCWD, "{subject}", O_WRONLY|O_CREAT|O_TRUNC, 0666', "3"))
    return [call for at, call in enumerate(calls) if call != calls[at - 1] or not at]


def _table(calls: list[Call]) -> str:
    """Format the summary of -c: the count and time of each system call, slowest first."""
    count, errors = Counter(call.name for call in calls), Counter(c.name for c in calls if c.result.startswith("-1"))
    spent = {name: number * COST.get(name, USUAL) for name, number in count.items()}
    whole, rule = sum(spent.values()) or 1, "------ ----------- ----------- --------- --------- ----------------\n"
    rows = "% time     seconds  usecs/call     calls    errors syscall\n" + rule
    for name in sorted(spent, key=lambda name: -spent[name]):
        rows += _row(100 * spent[name] / whole, spent[name], count[name], errors[name], name)
    return rows + rule + _row(100, sum(spent.values()), len(calls), sum(errors.values()), "total")


def _row(share: float, spent: int, count: int, errors: int, name: str) -> str:
    each = spent // count if count else 0
    return f"{share:6.2f} {spent / 1e6:11.6f} {each:11} {count:9} {errors or '':>9} {name}\n"


def _attached(shell: Context, number: str, counts: bool) -> int:
    """Run `-p PID`: print the call in which the process is blocked, and exit without waiting for Ctrl-C."""
    line = next((line for pid, line in shell.ask(queries.Processes()) if str(pid) == number), None)
    if line is None:
        shell.complain(f"strace: attach: ptrace(PTRACE_SEIZE, {number}): No such process")
        return 1
    form, found = next((form, hit) for pattern, form in WAITS if (hit := re.search(pattern, line)))
    call = form % found.groups()
    shell.complain(f"strace: Process {number} attached")
    if not counts:
        shell.write(call, 2)
    shell.complain(f"strace: Process {number} detached" + "\n <detached ...>" * (not counts))
    if counts:
        shell.write(_table([Call(call.partition("(")[0], "")]), 2)
    return 0
