"""`patch`: applies the output of `diff` to files."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING, NamedTuple

from k8slab.programs.runtime.options import Options, parse

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
_LONG = {"strip": "p", "reverse": "R", "input": "i", "output": "o", "backup": "b", "forward": "N", "dry-run": "1",
         "directory": "d", "quiet": "s", "silent": "s", "force": "f", "unified": "u", "verbose": "v"}  # fmt: skip
_UNIFIED = re.compile(r"@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))? @@")
_NORMAL = re.compile(r"(\d+)(?:,(\d+))?([acd])(\d+)(?:,(\d+))?$")
FUZZ = 2


class Hunk(NamedTuple):
    """A hunk: one block of changed lines with its context.

    Attributes:
        at, to: the zero-based start lines in the old and the new file.
        lines: the lines, each prefixed with `-`, `+` or a space.
    """

    at: int
    to: int
    lines: list[str]

    @property
    def old(self) -> list[str]:
        """The lines before the hunk is applied."""
        return [line[1:] for line in self.lines if line[0] != "+"]

    @property
    def new(self) -> list[str]:
        """The lines after the hunk is applied."""
        return [line[1:] for line in self.lines if line[0] != "-"]

    @property
    def around(self) -> tuple[int, int]:
        """The numbers of leading and trailing context lines."""
        marks = "".join(line[0] for line in self.lines)
        return len(marks) - len(marks.lstrip(" ")), len(marks) - len(marks.rstrip(" "))

    def turned(self) -> Hunk:
        """Return the reversed hunk."""
        marks = {"-": "+", "+": "-"}
        return Hunk(self.to, self.at, [marks.get(line[0], " ") + line[1:] for line in self.lines])


def patch(shell: Context, argv: Argv) -> int:
    """Run `patch`, with -p, -R, -i, -o, -b, -N, -d and --dry-run."""
    options = parse(shell, argv, "p:Ri:o:bNd:sfuvtE", _LONG)
    if "d" in options:
        shell.cwd = shell.path(options.get("d"))
    given = options.get("i") or (options.words[1] if len(options.words) > 1 else "")
    if given and shell.path(given) not in shell.files:
        shell.complain(f"patch: **** Can't open patch file {given} : No such file or directory")
        return 2
    text = shell.files[shell.path(given)] if given else shell.slurp()
    status, found = 0, False
    for names, hunks in _files(text):
        found = found or bool(hunks)
        name = options.words[0] if options.words else _named(shell, names, options)
        if not hunks:
            continue
        if not name and not hunks[0].old:
            name = _made(names, options)
        if not name:
            shell.write("can't find file to patch at input line 3\n")
            return 1
        status = max(status, _apply(shell, options, name, hunks))
    if not found and text:
        shell.complain("patch: **** Only garbage was found in the patch input.")
        return 2
    return status


def _files(text: str) -> Iterator[tuple[list[str], list[Hunk]]]:
    """Yield the names in the header, and the hunks, of each file in a patch."""
    names: list[str] = []
    hunks: list[Hunk] = []
    lines = text.splitlines(True)
    at = 0
    while at < len(lines):
        line = lines[at]
        if line.startswith("--- ") and lines[at + 1 : at + 2] and lines[at + 1].startswith("+++ "):
            if hunks:
                yield names, hunks
            names, hunks = [re.split(r"\t|\s+\d{4}-", each[4:].rstrip("\n"))[0] for each in lines[at : at + 2]], []
            at += 2
            continue
        at += 1
        if found := _UNIFIED.match(line):
            counts = [int(found[2] or 1), int(found[4] or 1)]
            hunk, at = _unified(lines, at, (int(found[1]) - (counts[0] > 0), int(found[3]) - (counts[1] > 0)), counts)
            hunks.append(hunk)
        elif found := _NORMAL.match(line):
            hunk, at = _normal(lines, at, found)
            hunks.append(hunk)
    yield names, hunks


def _unified(lines: list[str], at: int, places: tuple[int, int], left: list[int]) -> tuple[Hunk, int]:
    """Parse a unified diff hunk. `left` has its line counts in the old and the new file."""
    found: list[str] = []
    while at < len(lines) and (left[0] > 0 or left[1] > 0 or lines[at].startswith("\\")):
        line = lines[at] if lines[at] != "\n" else " \n"
        at += 1
        if line[0] == "\\":  # This is the marker "No newline at end of file".
            found[-1] = found[-1].rstrip("\n")
            continue
        found.append(line)
        left[0] -= line[0] != "+"
        left[1] -= line[0] != "-"
    return Hunk(*places, found), at


def _normal(lines: list[str], at: int, found: re.Match[str]) -> tuple[Hunk, int]:
    """Parse a hunk in `diff`'s default format."""
    part: list[str] = []
    while at < len(lines) and lines[at][0] in "<>-\\":
        if lines[at][0] in "<>":
            part.append(("-" if lines[at][0] == "<" else "+") + lines[at][2:])
        at += 1
    return Hunk(int(found[1]) - (found[3] != "a"), int(found[4]) - (found[3] != "d"), part), at


def _named(shell: Context, names: list[str], options: Options) -> str:
    """Return the first of a patch's file names that exists, or ""."""
    return next((name for name in _stripped(names, options) if shell.path(name) in shell.files), "")


def _made(names: list[str], options: Options) -> str:
    """Return the name of the file that a patch creates."""
    return next(reversed(_stripped(names, options)), "")


def _stripped(names: list[str], options: Options) -> list[str]:
    """Strip the leading directories that -p requests from file names, or all directories without -p."""
    skipped = options.number("p", -1)
    shown = [name.rpartition("/")[2] if skipped < 0 else "/".join(name.split("/")[skipped:]) for name in names]
    return [name for name, whole in zip(shown, names, strict=True) if name and whole != "/dev/null"]


def _apply(shell: Context, options: Options, name: str, hunks: list[Hunk]) -> int:
    path = shell.path(name)
    text = shell.files.get(path, "")
    hunks = [each.turned() for each in hunks] if "R" in options else hunks
    lines = text.splitlines(True)
    tries = "1" in options
    shown = f"{options.get('o')} (read from {name})" if "o" in options else name
    shell.write(f"{'checking' if tries else 'patching'} file {shown}\n" * ("s" not in options))
    if hunks[0].old and _place(lines, hunks[0], 0)[0] < 0 <= _place(lines, hunks[0].turned(), 0)[0]:
        word = "Unreversed" if "R" in options else "Reversed (or previously applied)"
        asks = "  Skipping patch.\n" if "N" in options else "  Assume -R? [n] \nApply anyway? [n] \nSkipping patch.\n"
        shell.write(f"{word} patch detected!{asks}")
        return _rejected(shell, name, hunks, f"{_many(hunks, hunks)} ignored", tries)
    failed = _change(shell, lines, hunks)
    if not tries:
        if "b" in options or (failed and len(failed) < len(hunks)):
            shell.store(path + ".orig", text)
        if options.get("o") == "-":
            shell.write("".join(lines))
        elif len(failed) < len(hunks):
            shell.store(shell.path(options.get("o") or name), "".join(lines))
    return _rejected(shell, name, failed, f"{_many(failed, hunks)} FAILED", tries) if failed else 0


def _change(shell: Context, lines: list[str], hunks: list[Hunk]) -> list[Hunk]:
    """Apply hunks to the lines in place, and return the hunks that failed."""
    shift, grown, failed = 0, 0, []
    for number, hunk in enumerate(hunks, 1):
        at, fuzz = _place(lines, hunk, hunk.at + grown + shift)
        if at < 0:
            failed.append(Hunk(hunk.at + grown, hunk.to, hunk.lines))
            shell.write(f"Hunk #{number} FAILED at {hunk.at + grown + 1}.\n")
            continue
        shift = at - hunk.at - grown
        if shift or fuzz:
            how = f" with fuzz {fuzz}" * bool(fuzz)
            how += f" (offset {shift} line{'s' * (abs(shift) != 1)})" * bool(shift)
            shell.write(f"Hunk #{number} succeeded at {at + 1}{how}.\n")
        old, new = hunk.old, hunk.new
        head, tail = (min(fuzz, each) for each in hunk.around)
        lines[at + head : at + len(old) - tail] = new[head : len(new) - tail]
        grown += len(new) - len(old)
    return failed


def _place(lines: list[str], hunk: Hunk, start: int) -> tuple[int, int]:
    """Find the nearest match for a hunk's old lines. Return its position (-1 for none) and the fuzz needed.

    A hunk with less leading than trailing context must match at the start of the file. With less trailing context, it
    must match at the end.
    """
    old, (before, after) = hunk.old, hunk.around
    if not old:
        return min(max(start, 0), len(lines)), 0
    for fuzz in range(min(FUZZ, max(before, after)) + 1):
        head, tail = min(fuzz, before), min(fuzz, after)
        wanted = old[head : len(old) - tail]
        places = range(len(lines) - len(wanted) + 1)
        if before < after and not fuzz:
            places = places[:1]
        elif after < before and not fuzz:
            places = places[-1:]
        for at in sorted(places, key=lambda place: abs(place - start - head)):
            if lines[at : at + len(wanted)] == wanted:
                return at - head, fuzz
    return -1, 0


def _many(some: list[Hunk], hunks: list[Hunk]) -> str:
    return f"{len(some)} out of {len(hunks)} hunk{'s' * (len(hunks) != 1)}"


def _rejected(shell: Context, name: str, failed: list[Hunk], said: str, tries: bool) -> int:
    """Report the failed hunks, and save them to a .rej file unless this is a dry run."""
    shell.write(said + f" -- saving rejects to file {name}.rej" * (not tries) + "\n")
    if not tries:
        text = f"--- {name}\n+++ {name}\n"
        for each in failed:
            text += f"@@ -{each.at + 1},{len(each.old)} +{each.to + 1},{len(each.new)} @@\n" + "".join(each.lines)
        shell.store(shell.path(name + ".rej"), text)
    return 1
