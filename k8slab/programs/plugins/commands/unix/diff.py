"""`diff` and `cmp`."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from functools import partial
from itertools import pairwise
from typing import TYPE_CHECKING, NamedTuple

from k8slab.programs.plugins.commands.unix.myers_diff import Change, changes
from k8slab.programs.runtime.date_format import strftime
from k8slab.programs.runtime.input_files import text_of
from k8slab.programs.runtime.options import Options, parse, usage

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
LONG = {
    "brief": "q", "unified": "u", "recursive": "r", "color": "a", "side-by-side": "y", "context": "c", "width": "W",
    "report-identical-files": "s", "new-file": "N", "ignore-case": "i", "ignore-all-space": "w", "text": "a",
    "ignore-space-change": "b", "ignore-blank-lines": "B", "suppress-common-lines": "1", "exclude": "x",
    "label": "L",
}  # fmt: skip
UNENDED = "\\ No newline at end of file\n"
TAB = 8


class Sides(NamedTuple):
    """The names and lines of the two files being compared."""

    one: str
    other: str
    a: list[str]
    b: list[str]
    labels: list[str]


def diff(shell: Context, argv: Argv) -> int:
    """Run `diff`, with -u, -c, -y, -q, -s, -r, -N and the ignore options -i, -w, -b and -B."""
    options = parse(shell, _counted(argv), "uqrNsbwBaiU:C:cyW:tdT1x:pL:S:", LONG)
    if len(options.words) < 2:
        last = options.words[-1] if options.words else "diff"
        shell.complain(f"diff: missing operand after '{last}'\ndiff: Try 'diff --help' for more information.")
        return 2
    one, other = options.words[:2]
    options.values["L"] = "\n".join(word for flag, word in pairwise(argv) if flag in ("-L", "--label"))
    missing = [given for given in (one, other) if given != "-" and not shell.files.exists(shell.path(given))]
    if missing and "N" not in options:
        shell.complain("\n".join(f"diff: {given}: No such file or directory" for given in missing))
        return 2
    folders = [shell.files.is_directory(shell.path(given)) for given in (one, other)]
    if all(folders):
        return _folders(shell, options, one, other)
    if folders[0] and other != "-":
        one = f"{one.rstrip('/')}/{other.rpartition('/')[2]}"
    elif folders[1] and one != "-":
        other = f"{other.rstrip('/')}/{one.rpartition('/')[2]}"
    return _files(shell, options, one, other)


def _counted(argv: Argv) -> Argv:
    """Rewrite `-5`, `-u5` and `--unified=5` as `-U5`."""
    return [re.sub(r"^(?:-u?(\d+)|--unified=(\d+))$", lambda hit: f"-U{hit[1] or hit[2]}", word) for word in argv]


def _folders(shell: Context, options: Options, one: str, other: str) -> int:
    """Compare two directories entry by entry."""
    status = 0
    own, others = (set(shell.files.names(shell.path(each))) for each in (one, other))
    given = "".join(f"-{letter} " for letter in "urNqs" if letter in options)
    for name in sorted(own | others):
        a, b = f"{one.rstrip('/')}/{name}", f"{other.rstrip('/')}/{name}"
        if (name not in own or name not in others) and "N" not in options:
            shell.write(f"Only in {one.rstrip('/') if name in own else other.rstrip('/')}: {name}\n")
            status = 1
        elif shell.files.is_directory(shell.path(a)) and shell.files.is_directory(shell.path(b)):
            if "r" in options:
                status = max(status, _folders(shell, options, a, b))
            else:
                shell.write(f"Common subdirectories: {a} and {b}\n")
        else:
            title = "" if "q" in options else f"diff {given}{a} {b}\n"
            status = max(status, _files(shell, options, a, b, title))
    return status


def _files(shell: Context, options: Options, one: str, other: str, title: str = "") -> int:
    texts = []
    for given in (one, other):
        absent = "N" in options and given != "-" and not shell.files.exists(shell.path(given))
        texts.append("" if absent else text_of(shell, "diff", given))
    first, second = texts
    if first is None or second is None:
        return 2
    sides = Sides(one, other, first.splitlines(True), second.splitlines(True), options.get("L").splitlines())
    context = options.number("U", options.number("C", 3)) if _hunks(shell, options) else 0
    same = partial(_key, options)
    found = changes(list(map(same, sides.a)), list(map(same, sides.b)), context, shell.budget)
    if "B" in options:
        found = [each for each in found if "".join(sides.a[each.i1 : each.i2] + sides.b[each.j1 : each.j2]).strip()]
    if not found:
        shell.write(f"Files {one} and {other} are identical\n" if "s" in options else "")
        if "y" in options:
            _beside(shell, options, sides, found)
        return 0
    if "q" in options or "\0" in first[:1000] + second[:1000]:
        shell.write(f"{'Files' if 'q' in options else 'Binary files'} {one} and {other} differ\n")
        return 1 if "q" in options else 2
    shell.write(title)
    if "y" in options:
        _beside(shell, options, sides, found)
    elif _hunks(shell, options):
        shell.write(
            "".join(
                _unified(shell, sides, found, context)
                if _is_unified(shell, options)
                else _context(shell, sides, found, context)
            )
        )
    else:
        shell.write("".join(_normal(sides, found)))
    return 1


def _hunks(shell: Context, options: Options) -> bool:
    return _is_unified(shell, options) or bool(options.values.keys() & {"c", "C"})


def _is_unified(shell: Context, options: Options) -> bool:
    return bool(options.values.keys() & {"u", "U"}) or not shell.gnu


def _key(options: Options, line: str) -> str:
    """Return a line's comparison key, normalized according to -i, -w and -b."""
    line = line.lower() if "i" in options else line
    if "w" in options:
        return re.sub(r"\s+", "", line)
    return re.sub(r"\s+", " ", line).rstrip() if "b" in options else line


def _ended(mark: str, line: str) -> str:
    return mark + line if line.endswith("\n") else f"{mark}{line}\n{UNENDED}"


def _range(start: int, end: int) -> str:
    return str(end) if end - start <= 1 else f"{start + 1},{end}"


def _normal(sides: Sides, found: list[Change]) -> Iterator[str]:
    for i1, i2, j1, j2 in found:
        letter = "c" if i1 < i2 and j1 < j2 else "d" if i1 < i2 else "a"
        yield f"{_range(i1, i2)}{letter}{_range(j1, j2)}\n"
        yield from (_ended("< ", line) for line in sides.a[i1:i2])
        yield "---\n" * (letter == "c")
        yield from (_ended("> ", line) for line in sides.b[j1:j2])


def _grouped(found: list[Change], context: int) -> Iterator[list[Change]]:
    """Yield the changes grouped into hunks."""
    group: list[Change] = []
    for change in found:
        if group and change.i1 - group[-1].i2 > 2 * context:
            yield group
            group = []
        group.append(change)
    yield group


def _titles(shell: Context, sides: Sides, marks: tuple[str, str]) -> str:
    stamp = strftime("\t%Y-%m-%d %H:%M:%S.000000000 +0000", shell.wall + shell.now) if shell.gnu else ""
    names = [*sides.labels, *(sides.one + stamp, sides.other + stamp)[len(sides.labels) :]]
    return f"{marks[0]} {names[0]}\n{marks[1]} {names[1]}\n"


def _unified(shell: Context, sides: Sides, found: list[Change], context: int) -> Iterator[str]:
    def span(start: int, end: int) -> str:
        return f"{start + 1 if end > start else start}" + (f",{end - start}" if end - start != 1 else "")

    yield _titles(shell, sides, ("---", "+++"))
    for group in _grouped(found, context):
        i, j = max(0, group[0].i1 - context), max(0, group[0].j1 - context)
        i_end, j_end = min(len(sides.a), group[-1].i2 + context), min(len(sides.b), group[-1].j2 + context)
        yield f"@@ -{span(i, i_end)} +{span(j, j_end)} @@\n"
        for i1, i2, j1, j2 in group:
            yield from (_ended(" ", line) for line in sides.a[i:i1])
            yield from (_ended("-", line) for line in sides.a[i1:i2])
            yield from (_ended("+", line) for line in sides.b[j1:j2])
            i = i2
        yield from (_ended(" ", line) for line in sides.a[i:i_end])


def _context(shell: Context, sides: Sides, found: list[Change], context: int) -> Iterator[str]:
    yield _titles(shell, sides, ("***", "---"))
    for group in _grouped(found, context):
        yield "***************\n"
        starts = max(0, group[0].i1 - context), max(0, group[0].j1 - context)
        ends = min(len(sides.a), group[-1].i2 + context), min(len(sides.b), group[-1].j2 + context)
        yield f"*** {_range(starts[0], ends[0])} ****\n"
        if any(each.i1 < each.i2 for each in group):
            yield from _marked(sides.a, [(i1, i2, j1 < j2) for i1, i2, j1, j2 in group], starts[0], ends[0], "-")
        yield f"--- {_range(starts[1], ends[1])} ----\n"
        if any(each.j1 < each.j2 for each in group):
            yield from _marked(sides.b, [(j1, j2, i1 < i2) for i1, i2, j1, j2 in group], starts[1], ends[1], "+")


def _marked(lines: list[str], parts: list[tuple[int, int, bool]], at: int, end: int, mark: str) -> Iterator[str]:
    for first, last, both in parts:
        yield from (_ended("  ", line) for line in lines[at:first])
        yield from (_ended("! " if both else f"{mark} ", line) for line in lines[first:last])
        at = last
    yield from (_ended("  ", line) for line in lines[at:end])


# -- side by side -----------------------------------------------------------------------------------------------------


def _beside(shell: Context, options: Options, sides: Sides, found: list[Change]) -> None:
    width = options.number("W", 130)
    shell.budget.spend(max(width, 0) * (len(sides.a) + len(sides.b)) // 16)
    second = (width + TAB + 3) // (2 * TAB) * TAB
    half = max(0, min(second - 3, width - second))
    show: Callable[[str, str, str], None] = partial(_pair, shell, half, second)
    i = 0
    for i1, i2, j1, j2 in [*found, Change(len(sides.a), len(sides.a), 0, 0)]:
        for line in sides.a[i:i1] if "1" not in options else ():
            show(line, " ", line)
        both = min(i2 - i1, j2 - j1)
        for at in range(both):
            show(sides.a[i1 + at], "|", sides.b[j1 + at])
        for line in sides.a[i1 + both : i2]:
            show(line, "<", "")
        for line in sides.b[j1 + both : j2]:
            show("", ">", line)
        i = i2


def _pair(shell: Context, half: int, second: int, left: str, mark: str, right: str) -> None:
    text = left.rstrip("\n").expandtabs()[:half]
    if mark != " ":
        text = _filled(text, (half + second - 1) // 2) + mark
    if right.strip("\n"):
        text = _filled(text, second) + right.rstrip("\n").expandtabs()[:half]
    shell.write(text + "\n")


def _filled(text: str, end: int) -> str:
    """Pad a string to a column, with tabs where they fit."""
    at = len(text.expandtabs())
    while TAB - at % TAB <= end - at:
        text += "\t"
        at += TAB - at % TAB
    return text + " " * (end - at)


# -- bytes ------------------------------------------------------------------------------------------------------------


def compare_bytes(shell: Context, argv: Argv) -> int:
    """Run `cmp`, with -s, -l and -n."""
    options = parse(shell, argv, "slbn:i:", {"silent": "s", "quiet": "s", "verbose": "l", "bytes": "n"})
    if not options.words:
        if shell.gnu:
            shell.complain("cmp: missing operand after 'cmp'\ncmp: Try 'cmp --help' for more information.")
            return 2
        return usage(shell, "cmp", "", "[-ls] [-n NUM] FILE1 [FILE2 [SKIP1 [SKIP2]]]")
    one, other = (*options.words, "-")[:2]
    if "s" in options and not all(each == "-" or shell.files.exists(shell.path(each)) for each in (one, other)):
        return 2
    texts = [text_of(shell, "cmp", given) for given in (one, other)]
    if texts[0] is None or texts[1] is None:
        return 2
    a, b = (
        text.encode("utf-8", "surrogateescape")[: options.number("n", 1 << 40)] for text in texts if text is not None
    )
    if a == b:
        return 0
    places = [at for at, pair in enumerate(zip(a, b, strict=False)) if pair[0] != pair[1]]
    if "s" in options:
        return 1
    if "l" in options:
        width = len(str(min(len(a), len(b))))
        shell.write("".join(f"{at + 1:>{width}} {a[at]:>3o} {b[at]:>3o}\n" for at in places))
    elif places:
        shell.write(f"{one} {other} differ: char {places[0] + 1}, line {a[: places[0]].count(10) + 1}\n")
    if len(a) != len(b) and (not places or "l" in options):
        short, data = (one, a) if len(a) < len(b) else (other, b)
        lines = data.count(10)
        where = f", line {lines}" if data.endswith(b"\n") else f", in line {lines + 1}"
        where = "" if "l" in options else where
        gnu = f"cmp: EOF on {short} after byte {len(data)}{where}" if data else f"cmp: EOF on {short} which is empty"
        shell.complain(gnu if shell.gnu else f"cmp: EOF on {short}")
    return 1
