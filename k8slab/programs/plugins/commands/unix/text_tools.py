"""Commands that cut and sort lines: cut, tr, sort, uniq, fold, shuf, column, expand."""

from __future__ import annotations

import re
from functools import cmp_to_key
from itertools import pairwise
from typing import TYPE_CHECKING, Any

from k8slab.programs.runtime.escapes import unescape
from k8slab.programs.runtime.globs import CLASSES
from k8slab.programs.runtime.input_files import CANNOT_OPEN, PLAIN, inputs, lines_of, split_lines, text_of
from k8slab.programs.runtime.options import Options, parse, usage

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext, TerminalContext

Argv = list[str]
MANY = 1_000_000
"""The largest range that `shuf -i` shuffles as a whole."""
_CUT = {
    "delimiter": "d",
    "fields": "f",
    "characters": "c",
    "bytes": "b",
    "only-delimited": "s",
    "complement": "n",
    "output-delimiter": "O",
}


def cut(shell: TerminalContext, argv: Argv) -> int:
    """Run `cut`, with -d, -f, -c, -b and -s."""
    options = parse(shell, argv, "d:f:c:b:snO:", _CUT)
    listed = options.get("f") or options.get("c") or options.get("b")
    ranges = _ranges(listed)
    if not ranges:
        none = "you must specify a list of bytes, characters, or fields"
        if shell.gnu:
            return usage(shell, "cut", none, "")
        shell.complain("cut: expected a list of bytes, characters, or fields")
        return 1
    separator = options.get("d", "\t")
    status = 0
    for _, lines in inputs(shell, "cut", options.words):
        status = status or int(lines is None)
        for line in lines or ():
            text = line.rstrip("\n")
            shell.budget.spend(2 + len(ranges) * (text.count(separator) if "f" in options else len(text)) // 2)
            if "f" not in options:
                shell.write("".join(_picked(list(text), ranges, "n" in options)) + "\n")
            elif separator in text:
                parts = _picked(text.split(separator), ranges, "n" in options)
                shell.write(options.get("O", separator).join(parts) + "\n")
            elif "s" not in options:
                shell.write(text + "\n")
    return status


def _ranges(text: str) -> list[tuple[int, int]]:
    found = []
    for part in re.split(r"[, ]+", text):
        hit = re.fullmatch(r"(\d*)(-?)(\d*)", part)
        if not hit or not part.strip("-"):
            return []
        first = int(hit[1] or 1)
        found.append((first, int(hit[3] or 1 << 30) if hit[2] else first))
    return found


def _picked(parts: list[str], ranges: list[tuple[int, int]], others: bool) -> list[str]:
    return [
        part for number, part in enumerate(parts, 1) if any(first <= number <= last for first, last in ranges) != others
    ]


def translate(shell: TerminalContext, argv: Argv) -> int:
    """Run `tr`, with -d, -s and -c."""
    options = parse(shell, argv, "dscCt", {"delete": "d", "squeeze-repeats": "s", "complement": "c"})
    if not options.words:
        return usage(shell, "tr", "missing operand", "[-cds] STRING1 [STRING2]")
    if len(options.words) == 1 and not options.values.keys() & {"d", "s"} and shell.gnu:
        why = f"missing operand after '{options.words[0]}'\nTwo strings must be given when translating."
        return usage(shell, "tr", why, "")
    if len(options.words) > 1 and "d" in options and "s" not in options and shell.gnu:
        why = (
            f"extra operand '{options.words[1]}'\nOnly one string may be given when deleting without squeezing repeats."
        )
        return usage(shell, "tr", why, "")
    first = _set(options.words[0])
    second = _set(options.words[1]) if len(options.words) > 1 else ""
    inverse = bool(options.values.keys() & {"c", "C"})
    table, squeezed = _table(first, second, inverse, "d" in options), second or first

    def change(text: str) -> str:
        shell.budget.spend(len(text) // (16 if inverse or "s" in options or not text.isascii() else 512))
        if inverse:
            other = "" if "d" in options else second[-1:] if second else None
            changed = text if other is None else "".join(c if c in first else other for c in text)
        else:
            changed = text.translate(table)
        if "s" not in options:
            return changed
        if inverse and not second:
            return re.sub(r"(.)\1+", lambda hit: hit[1] if hit[1] not in first else hit[0], changed, flags=re.S)
        return re.sub(f"([{re.escape(squeezed)}])\\1+", r"\1", changed) if squeezed else changed

    if shell.input.endless or "s" in options:
        shell.write(change(shell.slurp()))
        return 0
    for line in lines_of(shell, None):
        shell.write(change(line))
    return 0


def _set(text: str) -> str:
    """Expand a `tr` set such as `a-z`, `[:upper:]` or `\\n` into its characters."""
    text = re.sub(r"\[:(\w+):\]", lambda hit: _class(hit[1]), text)
    text = unescape(text)[0]
    found, at = [], 0
    while at < len(text):
        if at + 2 < len(text) and text[at + 1] == "-" and text[at] <= text[at + 2]:
            found.append("".join(map(chr, range(ord(text[at]), ord(text[at + 2]) + 1))))
            at += 3
        else:
            found.append(text[at])
            at += 1
    return "".join(found)


def _class(name: str) -> str:
    inner = CLASSES.get(name, "")
    wanted = re.compile(f"[{inner}]") if inner else None
    found = "".join(chr(code) for code in range(128) if wanted is not None and wanted.match(chr(code)))
    return found.replace("\\", "\\\\").replace("-", "\\-") if name in ("punct", "print", "graph") else found


def _table(first: str, second: str, inverse: bool, delete: bool) -> dict[int, Any]:
    if inverse:
        return {}
    if delete:
        return dict.fromkeys(map(ord, first))
    if not second:
        return {}
    padded = second + second[-1] * max(0, len(first) - len(second))
    return {ord(old): new for old, new in zip(reversed(first), reversed(padded[: len(first)]), strict=True)}


# -- sort and uniq ----------------------------------------------------------------------------------------------------

_SORT = {
    "reverse": "r", "numeric-sort": "n", "unique": "u", "key": "k", "field-separator": "t", "human-numeric-sort": "h",
    "version-sort": "V", "ignore-case": "f", "output": "o", "random-sort": "R",
}  # fmt: skip


def sort(shell: Context, argv: Argv) -> int:
    """Run `sort`, with -n, -r, -u, -k, -t, -h, -V, -f, -b and -o."""
    keys = []
    left: Argv = [argv[0]]
    words = list(argv[1:])
    while words:
        word = words.pop(0)
        # A key's value may follow other letters, as in -rk2, or be the next word.
        found = re.fullmatch(r"--key=(?P<key>.+)|-(?P<letters>[nruhVfbgMs]*)k(?P<value>.*)", word)
        if found is None:
            left.append(word)
            continue
        keys.append(found["key"] or found["value"] or (words.pop(0) if words else "1"))
        left += [f"-{found['letters']}"] if found["letters"] else []
    options = parse(shell, left, "nruk:t:hVfbo:sgMcCdiRzS:T:m", _SORT)
    end = "\0" if "z" in options else "\n"
    lines: list[str] = []
    for name in options.words or ["-"]:
        text = text_of(shell, "sort", name, PLAIN, "{tool}: cannot read: {name}: {reason}")
        if text is None:
            return 2
        lines.extend(text.removesuffix(end).split(end) if text else ())
    flags = "".join(letter for letter in "nrhVfbgM" if letter in options)
    compare = _comparison(keys, flags, options.get("t"))

    def both(a: str, b: str) -> int:
        shell.budget.spend(2 + 3 * len(keys))
        return compare(a, b) or _last_resort(a, b, options)

    if keys or flags.strip("r"):
        ordered = sorted(lines, key=cmp_to_key(both))
    else:
        shell.budget.spend(len(lines))
        ordered = sorted(lines, reverse=bool(flags))
    if options.values.keys() & {"c", "C"}:
        return _checked(shell, options.words, lines, compare, "C" in options)
    if "u" in options:
        ordered = [line for index, line in enumerate(ordered) if not index or compare(ordered[index - 1], line)]
    text = "".join(line + end for line in ordered)
    if "o" in options:
        shell.save(options.get("o"), text, False)
    else:
        shell.write(text)
    return 0


def _checked(shell: Context, names: Argv, lines: list[str], compare: Any, quiet: bool) -> int:
    """Report the first line that is out of order, for `sort -c`."""
    for number, (one, other) in enumerate(pairwise(lines), 2):
        if compare(one, other) > 0 and quiet:
            return 1
        if compare(one, other) > 0:
            gnu = f"sort: {names[0] if names else '-'}:{number}: disorder: {other}"
            shell.complain(gnu if shell.gnu else f"Check line {number - 1}")
            return 1
    return 0


def _last_resort(a: str, b: str, options: Options) -> int:
    if "s" in options or "u" in options:
        return 0
    return ((a > b) - (a < b)) * (-1 if "r" in options else 1)


def _comparison(keys: Argv, flags: str, separator: str) -> Any:
    parsed = [_key(key, flags, separator) for key in keys] or [(lambda line: line, flags)]

    def compare(a: str, b: str) -> int:
        for part, letters in parsed:
            one, other = _sort_value(part(a), letters), _sort_value(part(b), letters)
            if one != other:
                return (-1 if one < other else 1) * (-1 if "r" in letters else 1)
        return 0

    return compare


def _key(text: str, flags: str, separator: str) -> tuple[Any, str]:
    found = re.fullmatch(r"(\d+)(?:\.(\d+))?([a-zA-Z]*)(?:,(\d+)(?:\.(\d+))?([a-zA-Z]*))?", text)
    if not found:
        return (lambda line: line), flags
    first, start, last = int(found[1]) - 1, int(found[2] or 1) - 1, int(found[4] or 0)

    def part(line: str) -> str:
        pieces = line.split(separator) if separator else re.findall(r"\s*\S+", line)
        chosen = pieces[first : last or None]
        return (separator or "").join(chosen)[start:]

    return part, (found[3] + (found[6] or "")) or flags


_MONTHS = "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC"


def _sort_value(text: str, letters: str) -> Any:
    if "n" in letters or "g" in letters:
        found = re.match(r"\s*(-?\d*\.?\d+(?:e[-+]?\d+)?)", text)
        return float(found[1]) if found else 0.0
    if "h" in letters:
        found = re.match(r"\s*(-?\d*\.?\d+)([KMGTPE]?)", text, re.I)
        return (
            float(found[1]) * 1024 ** "KMGTPE".find(found[2].upper() or "?")
            if found and found[2]
            else float(found[1]) / 1024
            if found
            else 0.0
        )
    if "M" in letters:
        return _MONTHS.find(text.strip()[:3].upper()) if text.strip()[:3] else -1
    if "V" in letters:
        return [(0, int(piece), "") if piece.isdigit() else (1, 0, piece) for piece in re.findall(r"\d+|\D+", text)]
    text = text.lstrip() if "b" in letters else text
    return text.lower() if "f" in letters else text


def unique(shell: Context, argv: Argv) -> int:
    """Run `uniq`, with -c, -d, -u, -i and -f."""
    long = {"count": "c", "repeated": "d", "unique": "u", "ignore-case": "i", "all-repeated": "D"}
    options = parse(shell, argv, "cduiDf:s:w:", long)
    text = text_of(shell, "uniq", options.words[0] if options.words else "-", CANNOT_OPEN)
    if text is None:
        return 1
    shell.budget.spend(2 * text.count("\n"))
    groups: list[tuple[str, str, int]] = []
    for line in split_lines(text):
        line = line.removesuffix("\n")
        key = line.lower() if "i" in options else line
        key = re.sub(rf"^(\s*\S+){{0,{options.number('f', 0)}}}", "", key) if "f" in options else key
        key = key[options.number("s", 0) :][: options.number("w", len(key))]
        if groups and groups[-1][1] == key:
            groups[-1] = (*groups[-1][:2], groups[-1][2] + 1)
        else:
            groups.append((line, key, 1))
    found = ""
    for line, _, count in groups:
        if (options.values.keys() & {"d", "D"} and count < 2) or ("u" in options and count > 1):
            continue
        found += (f"{count:>7} " if "c" in options else "") + f"{line}\n" * (count if "D" in options else 1)
    if len(options.words) > 1:
        shell.save(options.words[1], found, False)
    else:
        shell.write(found)
    return 0


# -- others -----------------------------------------------------------------------------------------------------------


def fold(shell: TerminalContext, argv: Argv) -> int:
    """Run `fold`, with -w."""
    options = parse(shell, argv, "w:sb", {"width": "w", "spaces": "s"})
    width = max(1, options.number("w", 80))
    for _, lines in inputs(shell, "fold", options.words):
        for line in lines or ():
            text = line.removesuffix("\n")
            at = 0
            while len(text) - at > width:
                end = (text.rfind(" ", at, at + width) + 1 if "s" in options else 0) or at + width
                shell.write(text[at:end] + "\n")
                at = end
            shell.write(text[at:] + line[len(line.removesuffix("\n")) :])
    return 0


def shuffle(shell: JobContext, argv: Argv) -> int:
    """Run `shuf`, with -n, -i and -e."""
    options = parse(shell, argv, "n:i:e", {"head-count": "n", "input-range": "i", "echo": "e"})
    if "i" in options:
        low, _, high = options.get("i").partition("-")
        numbers = range(int(low), int(high) + 1)
        if numbers[MANY:] and 0 <= options.number("n", -1) <= MANY // 2:
            return _drawn(shell, numbers, options.number("n", 0))
        shell.budget.spend(max(0, numbers.stop - numbers.start))
        lines = [str(number) for number in numbers]
    elif "e" in options:
        lines = options.words
    else:
        lines = (text_of(shell, "shuf", options.words[0] if options.words else "-") or "").splitlines()
    shell.budget.spend(3 * len(lines))
    order = sorted(range(len(lines)), key=lambda index: shell.chance(f"shuf{shell.steps}/{index}"))
    shell.write("".join(lines[index] + "\n" for index in order[: options.number("n", len(lines))]))
    return 0


def _drawn(shell: JobContext, numbers: range, count: int) -> int:
    """Print `count` distinct random numbers from a range that is too large to shuffle."""
    found: dict[int, None] = {}
    draws = 0
    while len(found) < count:
        shell.budget.spend(3)
        draws += 1
        place = int.from_bytes(shell.chance(f"shuf{shell.steps}/{draws}")) % (numbers.stop - numbers.start)
        found[numbers[place]] = None
    shell.write("".join(f"{number}\n" for number in found))
    return 0


def expand_tabs(shell: JobContext, argv: Argv) -> int:
    """Run `expand`, which converts tabs to spaces."""
    options = parse(shell, argv, "t:i", {"tabs": "t"})
    for _, lines in inputs(shell, "expand", options.words):
        for line in lines or ():
            shell.expect_text(line.count("\t") * options.number("t", 8))
            shell.write(line.expandtabs(options.number("t", 8)))
    return 0


def columnate(shell: Context, argv: Argv) -> int:
    """Run `column -t`."""
    options = parse(shell, argv, "ts:")
    rows = [
        line.split(options.get("s") or None)
        for line in (text_of(shell, "column", (options.words or ["-"])[0]) or "").splitlines()
    ]
    widths = [max(len(row[i]) for row in rows if i < len(row)) for i in range(max(map(len, rows), default=0))]
    for row in rows:
        shell.write("  ".join(cell.ljust(widths[i]) for i, cell in enumerate(row)).rstrip() + "\n")
    return 0
