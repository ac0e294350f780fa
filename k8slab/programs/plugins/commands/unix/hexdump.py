"""Byte dump commands: `od`, `xxd` and `hexdump`."""

from __future__ import annotations

import re
from itertools import pairwise
from typing import TYPE_CHECKING

from k8slab.programs.runtime.escapes import unescape
from k8slab.programs.runtime.input_files import text_of
from k8slab.programs.runtime.options import Options, parse

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext, TerminalContext

Argv = list[str]
ROW = 16
NAMED = {0: "\\0", 7: "\\a", 8: "\\b", 9: "\\t", 10: "\\n", 11: "\\v", 12: "\\f", 13: "\\r"}
ASCII = (
    "nul soh stx etx eot enq ack bel bs ht nl vt ff cr so si dle dc1 dc2 dc3 dc4 nak syn etb can em sub esc fs gs rs "
    "us sp"
).split()


def _data(shell: TerminalContext, tool: str, names: Argv, skip: int, count: int | None) -> bytes | None:
    """Return the bytes of the files or of standard input, or None if nothing is readable."""
    parts = []
    for given in names or ["-"]:
        path = shell.path(given)
        if path in ("/dev/urandom", "/dev/random", "/dev/zero"):
            text: str | None = shell.device(path, skip + (ROW if count is None else count))
        elif given == "-" and shell.input.endless:
            text = shell.input.rest()
        else:
            text = text_of(shell, tool, given)
        if text is not None:
            shell.budget.spend(min(len(text), len(text) if count is None else count) // 2)
            parts.append(text.encode("utf-8", "surrogateescape"))
    if not parts:
        return None
    return b"".join(parts)[skip : None if count is None else skip + count]


def _shown(row: bytes) -> str:
    return "".join(chr(byte) if 32 <= byte < 127 else "." for byte in row)


def _size(text: str) -> int:
    """Parse a byte count such as `16`, `0x10` or `1k`."""
    units = {"b": 512, "k": 1024, "m": 1 << 20}
    found = re.fullmatch(r"(0x[0-9a-fA-F]+|\d+)([bkmKM]?)B?", text)
    return int(found[1], 16 if found[1][:2] == "0x" else 10) * units.get(found[2].lower(), 1) if found else 0


def _limit(options: Options, letter: str) -> int | None:
    return _size(options.get(letter)) if letter in options else None


# -- xxd --------------------------------------------------------------------------------------------------------------


def xxd(shell: JobContext, argv: Argv) -> int:
    """Run `xxd`, with -p, -r, -l, -s, -c, -g, -u, -b and -i."""
    letters = [re.sub(r"^-(ps|plain|postscript)$", "-p", word) for word in argv]
    options = parse(shell, letters, "pl:c:s:ug:rbiae", {})
    skip = _size(options.get("s").lstrip("+"))
    data = _data(shell, "xxd", options.words[:1], 0 if "r" in options else skip, _limit(options, "l"))
    if data is None:
        return 2
    if "r" in options:
        shell.write(_reversed(data.decode("latin-1"), "p" in options).decode("utf-8", "surrogateescape"))
        return 0
    form = "X" if "u" in options else "x"
    if "i" in options:
        return _included(shell, options, data)
    columns = options.number("c", 30 if "p" in options else 6 if "b" in options else ROW)
    shell.expect_text(9 * columns)
    if "p" in options:
        columns = columns or len(data) or 1
        rows = ("".join(f"{byte:02{form}}" for byte in data[at : at + columns]) for at in range(0, len(data), columns))
        shell.write("".join(row + "\n" for row in rows))
        return 0
    group = options.number("g", 1 if "b" in options else 2) or columns
    digits, form = (8, "08b") if "b" in options else (2, f"02{form}")
    width = columns * digits + (columns - 1) // group
    for at in range(0, len(data), columns):
        row = data[at : at + columns]
        cells = " ".join("".join(f"{byte:{form}}" for byte in row[i : i + group]) for i in range(0, len(row), group))
        shell.write(f"{skip + at:08x}: {cells:<{width}}  {_shown(row)}\n")
    return 0


def _reversed(text: str, plain: bool) -> bytes:
    """Convert a hex dump back to bytes, for `xxd -r`."""
    if plain:
        digits = re.sub(r"[^0-9a-fA-F]", "", text)
        return bytes.fromhex(digits[: len(digits) // 2 * 2])
    found = bytearray()
    for line in text.splitlines():
        place, colon, rest = line.partition(":")
        if colon:
            at = int(place, 16)
            digits = re.sub(r"\s", "", re.split(r" {2}", rest.strip(), maxsplit=1)[0])
            found.extend(bytes(max(0, at - len(found))))
            found[at:] = bytes.fromhex(digits[: len(digits) // 2 * 2])
    return bytes(found)


def _included(shell: Context, options: Options, data: bytes) -> int:
    cells = [f"0x{byte:02x}" for byte in data]
    lines = ",\n".join("  " + ", ".join(cells[at : at + 12]) for at in range(0, len(cells), 12))
    if not options.words:
        shell.write(lines + "\n")
        return 0
    name = re.sub(r"\W", "_", options.words[0])
    shell.write(f"unsigned char {name}[] = {{\n{lines}\n}};\nunsigned int {name}_len = {len(data)};\n")
    return 0


# -- hexdump ----------------------------------------------------------------------------------------------------------


def hexdump(shell: TerminalContext, argv: Argv) -> int:
    """Run `hexdump` or `hd`, with -C, -c, -d, -x, -n, -s, -v and -e."""
    options = parse(shell, argv, "Cvn:s:bcdoxe:", {"canonical": "C", "length": "n", "skip": "s", "no-squeezing": "v"})
    name = argv[0].rpartition("/")[2]
    skip = _size(options.get("s"))
    data = _data(shell, name, options.words, skip, _limit(options, "n"))
    if data is None:
        return 1
    if "e" in options:
        shell.write(_formatted(options.get("e"), data))
        return 0
    canonical = "C" in options or name == "hd"
    last: bytes | None = None
    starred = False
    for at in range(0, len(data), ROW):
        row = data[at : at + ROW]
        if row == last and "v" not in options:
            shell.write("" if starred else "*\n")
            starred = True
            continue
        last, starred = row, False
        shell.write(_canonical(skip + at, row) if canonical else f"{skip + at:07x}{_words(options, row)}\n")
    if data:
        shell.write(f"{skip + len(data):0{8 if canonical else 7}x}\n")
    return 0


def _canonical(at: int, row: bytes) -> str:
    halves = "  ".join(" ".join(f"{byte:02x}" for byte in half) for half in (row[:8], row[8:]))
    return f"{at:08x}  {halves:<48}  |{_shown(row)}|\n"


def _words(options: Options, row: bytes) -> str:
    if "c" in options or "b" in options:
        cells = [f" {byte:03o}" if "b" in options else f"{_letter(byte):>4}" for byte in row]
        return f"{''.join(cells):<64}"
    words = [int.from_bytes(row[at : at + 2], "little") for at in range(0, len(row), 2)]
    forms = {"d": "   {:05d}", "o": "  {:06o}", "x": "    {:04x}"}
    form = next((forms[letter] for letter in forms if letter in options), " {:04x}")
    return f"{''.join(map(form.format, words)):<{8 * len(form.format(0))}}"


def _letter(byte: int) -> str:
    return NAMED.get(byte) or (chr(byte) if 32 <= byte < 127 else f"{byte:03o}")


def _formatted(form: str, data: bytes) -> str:
    r"""Apply the format units of `-e`, such as `16/1 "%02x " "\n"`, until the data ends."""
    units = re.findall(r'(?:(\d+)?/(\d+)?|(\d+))?\s*"((?:[^"\\]|\\.)*)"', form)
    found: list[str] = []
    at = 0
    while at < len(data) and units:
        before = at
        for times, size, alone, text in units:
            for left in reversed(range(int(times or alone or 1))):
                # The last of several repetitions omits its trailing spaces.
                shown = text if left or int(times or alone or 1) < 2 else text.rstrip()
                at = _unit(found, unescape(shown)[0], data, at, int(size or 0))
        if at == before:
            break
    return "".join(found)


def _unit(found: list[str], text: str, data: bytes, at: int, size: int) -> int:
    """Apply one format unit and return the new offset. Conversions past the end of the data are blank."""

    def one(hit: re.Match[str]) -> str:
        nonlocal at
        kind = hit[2]
        if kind == "_a":
            return f"{at:{hit[1].lstrip('-') or ''}{'x' if hit[3] == 'x' else 'd'}}"
        width = size or (1 if kind in ("_p", "_c", "c", "_u") else 4)
        part, at = data[at : at + width], at + width
        if not part:
            plain = "%" + re.sub(r"[0.]", "", hit[1]) + "s"
            blank = re.sub(r"^0", "", hit[1]).partition(".")[0]
            return plain.replace(hit[1], blank) % "" if blank else ""
        if kind in ("_p", "_c", "c", "_u"):
            return _shown(part) if kind == "_p" else _letter(part[0]) if kind == "_c" else chr(part[0])
        if kind == "s":
            return part.decode("latin-1")
        return f"%{hit[1]}{kind.replace('u', 'd').replace('i', 'd')}" % int.from_bytes(part, "little")

    found.append(re.sub(r"%([-+ #0-9.]*)(_a|_p|_c|_u|[diouxXcs])([dox]?(?<=_a.))?", one, text))
    return at


# -- od ---------------------------------------------------------------------------------------------------------------


def od(shell: TerminalContext, argv: Argv) -> int:
    """Run `od`, with -A, -t, -N, -j, -v, -w and the traditional format options."""
    long = {"address-radix": "A", "format": "t", "read-bytes": "N", "skip-bytes": "j", "width": "w"}
    widths = [re.sub(r"^-w$", "-w32", word) for word in argv]
    options = parse(shell, widths, "A:t:N:cxvbdosw:j:aiDOX", long)
    skip = _size(options.get("j"))
    data = _data(shell, "od", options.words, skip, _limit(options, "N"))
    if data is None:
        return 1
    old = {"c": "c", "x": "x2", "b": "o1", "d": "u2", "o": "o2", "s": "d2", "a": "a", "i": "d4", "X": "x4"}
    given = [(word[2:] or after) for word, after in pairwise([*widths, ""]) if word[:2] == "-t"]
    forms = (
        re.findall(r"[acdoux][1248CSIL]?z?", "".join(given) or options.get("t"))
        or [old[each] for each in old if each in options]
        or ["o2"]
    )
    row_size = options.number("w", ROW)
    radix = {"n": "", "d": "07d", "x": "06x"}.get(options.get("A"), "07o")
    last: bytes | None = None
    starred = False
    wide = max(_cell_width(form) for form in forms)
    for at in range(0, len(data), row_size):
        row = data[at : at + row_size]
        if row == last and "v" not in options and len(row) == row_size:
            shell.write("" if starred else "*\n")
            starred = True
            continue
        last, starred = row, False
        for index, form in enumerate(forms):
            place = f"{skip + at:{radix}}" if radix else ""
            shell.write((" " * len(place) if index else place) + _cells(form, row, wide, row_size) + "\n")
    if radix:
        shell.write(f"{skip + len(data):{radix}}\n")
    return 0


def _form(form: str) -> tuple[str, int]:
    kind, size = form[0], form[1:].rstrip("z")
    return kind, {"C": 1, "S": 2, "I": 4, "L": 8}.get(size) or int(size or (1 if kind in "ac" else 4))


def _cell_width(form: str) -> float:
    """Return the number of output columns per byte for a format."""
    kind, size = _form(form)
    digits = {"x": 2 * size, "o": -(-8 * size // 3), "a": 3, "c": 3}.get(kind) or len(str(256**size - 1)) + (
        kind == "d" and size > 1
    ) + (kind == "d" and size == 1)
    return (digits + 1) / size


def _cells(form: str, row: bytes, wide: float, row_size: int = ROW) -> str:
    kind, size = _form(form)
    width = round(wide * size)
    cells = []
    for at in range(0, len(row), size):
        value = int.from_bytes(row[at : at + size], "little", signed=kind == "d")
        if kind == "c":
            cells.append(_letter(value))
        elif kind == "a":
            cells.append("del" if value & 127 == 127 else ASCII[value & 127] if value & 127 <= 32 else chr(value & 127))
        else:
            cells.append(
                f"{value:0{2 * size if kind == 'x' else -(-8 * size // 3)}{kind}}" if kind in "xo" else str(value)
            )
    text = "".join(f"{cell:>{width}}" for cell in cells)
    return f"{text:<{round(wide * row_size)}}  >{_shown(row)}<" if form.endswith("z") else text
