"""Commands that merge the lines of several files: `paste`, `comm` and `join`."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING

from k8slab.programs.runtime.escapes import unescape
from k8slab.programs.runtime.input_files import text_of
from k8slab.programs.runtime.options import Options, parse, usage

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]


def paste(shell: Context, argv: Argv) -> int:
    """Run `paste`, with -d and -s. Each `-` reads the next line of standard input."""
    options = parse(shell, argv, "d:sz", {"delimiters": "d", "serial": "s"})
    separators = unescape(options.get("d", "\t"))[0] or [""]
    names = options.words or ["-"]
    texts = [text_of(shell, "paste", name) if name != "-" else "" for name in names]
    if None in texts:
        return 1
    own = iter(shell.slurp().splitlines() if "-" in names else ())
    lines = [own if name == "-" else iter((text or "").splitlines()) for name, text in zip(names, texts, strict=True)]
    if "s" in options:
        rows = [list(each) for each in lines]
    else:
        rows = []
        while set(row := [next(each, None) for each in lines]) != {None}:
            rows.append([cell or "" for cell in row])
    for row in rows:
        cells = [cell + separators[at % len(separators)] for at, cell in enumerate(row[:-1])]
        shell.write("".join([*cells, *row[-1:]]) + "\n")
    return 0


def common(shell: Context, argv: Argv) -> int:
    """Run `comm`, which lists the lines that are unique to each of two sorted files, and those common to both."""
    options = parse(shell, argv, "123z", {"output-delimiter": "z", "nocheck-order": "z", "check-order": "z"})
    if len(options.words) < 2:
        return usage(shell, "comm", "missing operand", "[-123] FILE1 FILE2")
    texts = [text_of(shell, "comm", name) for name in options.words[:2]]
    if texts[0] is None or texts[1] is None:
        return 1
    one, other = (text.splitlines() for text in texts if text is not None)
    status, at = 0, [0, 0]
    unsorted = {number for number, lines in ((1, one), (2, other)) if lines != sorted(lines)}
    while at[0] < len(one) or at[1] < len(other):
        a = one[at[0]] if at[0] < len(one) else None
        b = other[at[1]] if at[1] < len(other) else None
        column = 3 if a == b else 1 if b is None or (a is not None and a < b) else 2
        line = b if column == 2 else a
        at = [at[0] + (column != 2), at[1] + (column != 1)]
        if str(column) not in options:
            shell.write("\t" * sum(str(number) not in options for number in range(1, column)) + f"{line}\n")
    if shell.gnu and one != other:
        for number in sorted(unsorted):
            shell.complain(f"comm: file {number} is not in sorted order")
            status = 1
        if status:
            shell.complain("comm: input is not in sorted order")
    return status


def join(shell: Context, argv: Argv) -> int:
    """Run `join`, which joins two sorted files on a field. It supports -1, -2, -j, -t, -a, -v, -o, -e and -i."""
    rows_of = [(word, argv[at + 1]) for at, word in enumerate(argv[:-1]) if word in ("-a", "-v")]
    rows_of += [(word[:2], word[2:]) for word in argv if word[:2] in ("-a", "-v") and len(word) > 2]
    options = parse(shell, argv, "1:2:j:t:a:v:o:e:i", {"ignore-case": "i", "header": "i"})
    if len(options.words) < 2:
        return usage(shell, "join", "missing operand", "")
    texts = [text_of(shell, "join", name) for name in options.words[:2]]
    if None in texts:
        return 1
    separator = options.get("t") or None
    fields = [int(options.get(letter) or options.get("j") or 1) - 1 for letter in "12"]
    files = []
    for text, field in zip(texts, fields, strict=True):
        rows = [line.split(separator) for line in (text or "").splitlines()]
        files.append([(row[field] if field < len(row) else "", row) for row in rows])
    return _joined(shell, options, files, fields, [int(number) for _, number in rows_of])


def _joined(
    shell: Context, options: Options, files: list[list[tuple[str, Argv]]], fields: list[int], alone: list[int]
) -> int:
    one, other = ([(key, [row for _, row in rows]) for key, rows in groupby(file, _key_of)] for file in files)
    blank, separator = options.get("e"), options.get("t", " ")
    form = options.get("o").replace(" ", ",").split(",") if "o" in options else []

    def show(key: str, a: Argv | None, b: Argv | None) -> None:
        if form:
            cells = []
            for each in form:
                number, _, field = each.partition(".")
                row = a if number == "1" else b
                cells.append(key if number == "0" else (row or [])[int(field) - 1 : int(field)] or blank)
            shell.write(separator.join(cell if isinstance(cell, str) else cell[0] for cell in cells) + "\n")
            return
        rest = [
            cell for row, field in ((a, fields[0]), (b, fields[1])) if row for at, cell in enumerate(row) if at != field
        ]
        shell.write(separator.join([key, *rest]) + "\n")

    at = [0, 0]
    while at[0] < len(one) or at[1] < len(other):
        first = one[at[0]] if at[0] < len(one) else None
        second = other[at[1]] if at[1] < len(other) else None
        if first and second and first[0] == second[0]:
            for a in first[1] if "v" not in options else ():
                for b in second[1]:
                    show(first[0], a, b)
            at = [at[0] + 1, at[1] + 1]
        elif second is None or (first and first[0] < second[0]):
            for a in first[1] if first and 1 in alone else ():
                show(first[0] if first else "", a, None)
            at[0] += 1
        else:
            for b in second[1] if 2 in alone else ():
                show(second[0], None, b)
            at[1] += 1
    return 0


def _key_of(pair: tuple[str, Argv]) -> str:
    return pair[0]
