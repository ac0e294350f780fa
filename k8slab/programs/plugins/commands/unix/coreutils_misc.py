"""Rarely used commands: `pr`, `shred`, `tsort`, `pathchk` and `dnsdomainname`."""

from __future__ import annotations

from graphlib import CycleError, TopologicalSorter
from typing import TYPE_CHECKING

from k8slab.programs.runtime.date_format import strftime
from k8slab.programs.runtime.input_files import text_of
from k8slab.programs.runtime.options import parse, usage

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
PAGE, MARGIN = 66, 5


def pages(shell: JobContext, argv: Argv) -> int:
    """Run `pr`, which paginates text. -t omits the header, -h sets it, and -m prints files side by side."""
    options = parse(shell, argv, "tmn:h:l:w:0:d", {"header": "h", "length": "l", "omit-header": "t", "merge": "m"})
    names, width = options.words or ["-"], options.number("w", 72)
    shell.expect_text(max(width, options.number("l", PAGE)))
    texts = [text_of(shell, "pr", name) for name in names]
    if any(text is None for text in texts):
        return 1
    columns = [str(text).splitlines() for text in texts]
    if "m" in options:
        wide = width // len(columns)
        rows = max(map(len, columns))
        lines = [
            "".join(f"{(column[row] if row < len(column) else '')[: wide - 1]:<{wide}}" for column in columns).rstrip()
            for row in range(rows)
        ]
        parts = [("", lines)]
    else:
        parts = list(zip(names, columns, strict=True))
    for name, lines in parts:
        if "t" in options:
            shell.write("".join(line + "\n" for line in lines))
            continue
        room = options.number("l", PAGE) - 2 * MARGIN
        for number, at in enumerate(range(0, len(lines), room), 1):
            stamp, title, page = strftime("%F %R", shell.wall + shell.now), options.get("h") or name, f"Page {number}"
            left = width - len(stamp) - len(title) - len(page)
            head = f"{stamp}{' ' * (left // 2)}{title}{' ' * (left - left // 2)}{page}"
            shown = [*lines[at : at + room], *[""] * (room - len(lines[at : at + room]))]
            shell.write("".join(line + "\n" for line in ("", "", head, "", "", *shown, *[""] * MARGIN)))
    return 0


def shred(shell: Context, argv: Argv) -> int:
    """Run `shred`, which overwrites files. With -u, it also removes them."""
    options = parse(shell, argv, "uzvfn:s:x", {"remove": "u", "zero": "z", "verbose": "v", "iterations": "n"})
    if not options.words:
        return usage(shell, "shred", "missing file operand", "FILE...")
    status = 0
    for name in options.words:
        path = shell.path(name)
        if path not in shell.files:
            shell.complain(f"shred: {name}: failed to open for writing: No such file or directory")
            status = 1
        elif "u" in options:
            shell.store(path, None)
        else:
            size = len(shell.files[path].encode("utf-8", "surrogateescape"))
            noise = shell.chance(path) * (size // 32 + 1)
            text = "\0" * size if "z" in options else noise[:size].decode("utf-8", "surrogateescape")
            shell.store(path, text)
    return status


def order(shell: Context, argv: Argv) -> int:
    """Run `tsort`, which sorts pairs of words topologically."""
    words = (text_of(shell, "tsort", (argv[1:] or ["-"])[0]) or "").split()
    if len(words) % 2:
        shell.complain("tsort: -: input contains an odd number of tokens")
        return 1
    after: dict[str, list[str]] = {}
    for one, other in zip(words[::2], words[1::2], strict=True):
        after.setdefault(one, [])
        if one != other:
            after.setdefault(other, []).append(one)
    try:
        shell.write("".join(word + "\n" for word in TopologicalSorter(after).static_order()))
    except CycleError as cycle:
        shell.complain("tsort: -: input contains a loop:\n" + "\n".join(f"tsort: {word}" for word in cycle.args[1][1:]))
        return 1
    return 0


def domain(shell: JobContext, argv: Argv) -> int:
    """Run `dnsdomainname`, which prints the DNS domain of a Pod that has a subdomain."""
    return shell.perform("hostname", shell.installed("hostname"), ["hostname", "-d"])
