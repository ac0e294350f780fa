"""`journalctl`: the logs of a node's services."""

from __future__ import annotations

import json
import operator
import re
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.machine import units
from k8slab.programs.machine.journal_format import KLOG, journal_line
from k8slab.programs.plugins.commands.unix.date import read_date
from k8slab.programs.plugins.commands.unix.filters import follow_lines
from k8slab.programs.plugins.commands.unix.system_info import booted
from k8slab.programs.plugins.nodetools.netfilter import conntrack
from k8slab.programs.plugins.nodetools.systemd.status import moment
from k8slab.programs.plugins.nodetools.systemd.systemctl import service_of
from k8slab.programs.runtime.options import Options, parse
from k8slab.programs.runtime.outcome import FOREVER

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, TerminalContext

Argv = list[str]


def journalctl(shell: TerminalContext, argv: Argv) -> int:
    """Run `journalctl -u UNIT`, with -n, -r, -g, -p, -o, --since and --until. -f shows ten lines and then follows."""
    names, rest = _names(argv[1:])
    options = parse(shell, [argv[0], *rest], "n:rg:p:o:S:U:fexbkaqlD:huvLF:", JOURNAL)
    for letter, said in UPKEEP.items():
        if letter in options:
            shell.write(said.format(begun=moment(booted(shell)), now=moment(shell.wall + shell.now)))
            return 0
    log = _kernel(shell) if "k" in options else _services(shell, names)
    try:
        log = _of_boot(log, " ".join(argv), booted(shell)) if "b" in options else log
        log = _wanted(log, options, shell.wall + shell.now)
    except ValueError as error:
        shell.complain(str(error))
        return 1
    lines = _lines(shell, log, options)
    shell.write("".join(reversed(lines) if "r" in options else lines) or "-- No entries --\n")
    if "f" in options and "k" not in options and (shell.is_live or (shell.glance < FOREVER and not shell.background)):
        now = shell.wall + shell.now
        follow_lines(shell, lambda: _lines(shell, _wanted(_services(shell, names), options, now, False), options))
    return 0


def _lines(shell: Context, log: list[Line], options: Options) -> list[str]:
    """Format journal entries for output."""
    return [_entry(each, shell.vars.get("HOSTNAME", ""), options.get("o")) + "\n" for each in log]


JOURNAL = {
    "lines": "n", "reverse": "r", "grep": "g", "priority": "p", "output": "o", "since": "S", "until": "U",
    "follow": "f", "no-pager": "q", "pager-end": "e", "boot": "b", "dmesg": "k", "all": "a", "quiet": "q", "utc": "q",
    "catalog": "x", "full": "l", "no-full": "l", "no-hostname": "q", "no-tail": "q", "system": "q", "merge": "q",
    "case-sensitive": "q", "output-fields": "F", "disk-usage": "u", "list-boots": "L", "vacuum-time": "v",
    "vacuum-size": "v", "vacuum-files": "v", "rotate": "h", "flush": "h", "sync": "h",
}  # fmt: skip
UPKEEP = {
    "u": "Archived and active journals take up 16.0M in the file system.\n",
    "L": "IDX BOOT ID                          FIRST ENTRY                 LAST ENTRY\n"
    "  0 6f1c2a90d3b84e57a1c0d2e3f4a5b6c7 {begun} {now}\n",
    "v": "Vacuuming done, freed 0B of archived journals from /var/log/journal.\n", "h": "",
}  # fmt: skip
"""The output of the journal maintenance options, by their letters in `JOURNAL`."""
PRIORITIES = ("emerg", "alert", "crit", "err", "warning", "notice", "info", "debug")
URGENT = {"Failed with result": 4, "Failed": 3, "Main process exited": 5}
NAMING = ("-u", "--unit", "-t", "--identifier", "_SYSTEMD_UNIT", "_COMM", "SYSLOG_IDENTIFIER")


def _names(argv: Argv) -> tuple[list[str], Argv]:
    """Split the arguments into the requested units and the rest. The number after `-b` is dropped."""
    names: list[str] = []
    rest: Argv = []
    left = list(argv)
    while left:
        word = left.pop(0)
        name, equals, value = word.partition("=")
        letters = re.fullmatch(r"-([a-zA-Z]*)([ut])(.*)", word)
        if name in NAMING:
            names.append(value if equals else left.pop(0) if left else "")
        elif word.startswith("/usr/bin/"):
            names.append(word.removeprefix("/usr/bin/"))
        elif letters and not re.search("[ngpoSUD]", letters[1]):
            names.append(letters[3] or (left.pop(0) if left else ""))
            rest += [f"-{letters[1]}"] if letters[1] else []
        elif re.fullmatch(r"-\w*b|--boot", word) and left and re.fullmatch(r"[-+]?\d+", left[0]):
            rest.append(word)
            left.pop(0)
        else:
            rest.append(word)
    return [units.plain(each) for each in names], rest


Line = tuple[int, str, str, int]
"""A journal entry: its time, message, service and PID."""


def _services(shell: Context, names: list[str]) -> list[Line]:
    """Return the entries of the named services, or of all services if none is named."""
    log: list[Line] = []
    for name in names or ["kubelet", "containerd", *units.names(shell)]:
        found = service_of(shell, name)
        if found is None:
            continue
        own = found["log"]
        if not own and found["state"] == "active":
            own = [(found["since"], f"Started {name}.service - {found['about']}.")]
        log += [(at, text, name, found["pid"]) for at, text in own]
    return sorted(log, key=operator.itemgetter(0))


def _kernel(shell: Context) -> list[Line]:
    """Return the kernel's messages since the node booted."""
    return [(at, text, "kernel", 0) for at, text in conntrack.said(shell)]


def _of_boot(log: list[Line], line: str, begun: int) -> list[Line]:
    """Return the entries of this boot, or with `-b -1` earlier ones. Raises ValueError if there are no earlier ones."""
    is_earlier = bool(re.search(r"(-\w*b|--boot)[= ]?-[1-9]", line))
    found = [each for each in log if (each[0] < begun - SECOND) == is_earlier]
    if is_earlier and not found:
        raise ValueError("Data from the specified boot (-1) is not available: No such boot ID in journal")
    return found


def _wanted(log: list[Line], options: Options, now: int, is_cut: bool = True) -> list[Line]:
    """Filter entries by the options. With `is_cut`, also apply the line limit. Raises ValueError."""
    for option, keeps in (("S", operator.ge), ("U", operator.le)):
        if option in options:
            limit = moment_of(options.get(option), now)
            if limit is None:
                raise ValueError(f"Failed to parse timestamp: {options.get(option)}")
            log = [each for each in log if keeps(each[0], limit)]
    for pid in (word.removeprefix("_PID=") for word in options.words if word.startswith("_PID=")):
        log = [each for each in log if str(each[3]) == pid]
    if "g" in options:
        log = [each for each in log if re.search(options.get("g"), each[1], re.I)]
    if "p" in options:
        named = [*PRIORITIES, *"01234567"]
        if not set(options.get("p").split("..")) <= set(named):
            raise ValueError(f"Unknown log level {options.get('p')}")
        levels = [named.index(each) % len(PRIORITIES) for each in options.get("p").split("..")]
        least = min(levels) if len(levels) > 1 else 0
        log = [each for each in log if least <= _priority(each[1]) <= max(levels)]
    most = options.number("n", 10) if is_cut and options.get("n") != "all" else len(log)
    return log[max(0, len(log) - most) :] if "n" in options or ("f" in options and "S" not in options) else log


def _priority(text: str) -> int:
    """Return a message's priority.

    All output of a service is `info`, even its errors; only systemd's own messages rank higher.
    """
    if text.startswith("Failed to start "):
        return PRIORITIES.index("err")
    said = text.partition(".service: ")[2] if not KLOG.match(text) else ""
    return next((level for start, level in URGENT.items() if said.startswith(start)), PRIORITIES.index("info"))


def moment_of(text: str, now: int) -> int | None:
    """Parse a time for `--since`: `10 min ago`, `-1h`, `today`, `2026-01-01 10:00:00`.

    Returns None if it is invalid.
    """
    text = text.strip("\"' ")
    found = re.fullmatch(r"-?(\d+) ?(s|sec|seconds?|m|min|minutes?|h|hr|hours?|d|days?)( ago)?", text)
    if found:
        return now - int(found[1]) * {"s": 1, "m": 60, "h": 3600, "d": 86400}[found[2][0]] * SECOND
    midnight = now - now % (86400 * SECOND)
    named = {"today": midnight, "yesterday": midnight - 86400 * SECOND, "now": now}
    if text in named:
        return named[text]
    return read_date(f"{rfc3339(now)[:10]} {text}" if re.fullmatch(r"\d\d?:\d\d(:\d\d)?", text) else text, now)


def _entry(each: tuple[int, str, str, int], host: str, form: str) -> str:
    at, text, name, pid = each
    if form == "cat":
        return text
    line = journal_line(at, text, host, name, pid)
    if form in ("short-iso", "short-precise", "short-iso-precise"):
        return f"{rfc3339(at)[:19]}+0000{line[15:]}" if "iso" in form else f"{line[:15]}.000000{line[15:]}"
    if form.startswith("json"):
        fields = {"_SYSTEMD_UNIT": f"{name}.service", "_PID": str(pid), "_HOSTNAME": host, "MESSAGE": text}
        fields |= {"__REALTIME_TIMESTAMP": str(at), "PRIORITY": str(_priority(text)), "SYSLOG_IDENTIFIER": name}
        if form == "json-pretty":
            return json.dumps(fields, indent="\t", separators=(",", " : "))
        return json.dumps(fields, separators=(",", ":"))
    return line
