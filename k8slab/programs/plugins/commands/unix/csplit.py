"""`csplit`: splits a file at matching lines. Follows csplit.c of GNU coreutils."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, NamedTuple

from k8slab.base.patterns import PatternError
from k8slab.programs.runtime.globs import Pattern, regex
from k8slab.programs.runtime.input_files import split_lines, text_of
from k8slab.programs.runtime.options import parse, usage

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

LONG = {
    "suffix-format": "b", "prefix": "f", "keep-files": "k", "suppress-matched": "m", "digits": "n", "quiet": "s",
    "silent": "s", "elide-empty-files": "z",
}  # fmt: skip
_PATTERN = re.compile(r"([/%])(.*)\1([-+]?\d+)?|(\d+)", re.S)


class Fault(Exception):
    """A fatal error, with csplit's message."""


class Cut(NamedTuple):
    """A pattern argument of csplit, which says where to split.

    Attributes:
        text: the argument as it was given.
        line: a line number, or 0.
        pattern: the regular expression that a line must match.
        offset: the offset in lines from the match.
        skips: whether the lines before the match are discarded.
        times: the number of repetitions, or None for as many as possible.
    """

    text: str
    line: int
    pattern: Pattern | None
    offset: int
    skips: bool
    times: int | None = 0


def csplit(shell: Context, argv: list[str]) -> int:
    """Run `csplit`, with -f, -b, -n, -k, -s, -z and --suppress-matched."""
    options = parse(shell, argv, "b:f:kmn:sqz", LONG)
    if len(options.words) < 2:
        after = f" after '{options.words[0]}'" if options.words else ""
        return usage(shell, "csplit", f"missing operand{after}", "")
    name, *words = options.words
    quiet = "s" in options or "q" in options
    form = options.get("b") or f"%0{options.number('n', 2)}d"
    pieces: list[str] = []
    try:
        cuts = cuts_of(shell, words)
        text = text_of(shell, "csplit", name, gnu="csplit: cannot open '{name}' for reading: {reason}")
        if text is None:
            return 1
        fault = Splitter(list(split_lines(text)), pieces, "m" in options).run(cuts)
    except Fault as wrong:
        shell.complain(f"csplit: {wrong}")
        return 1
    pieces = [piece for piece in pieces if piece or "z" not in options]
    for number, piece in enumerate(pieces):
        if fault and number == len(pieces) - 1:
            shell.complain(f"csplit: {fault}")
        if not quiet:
            shell.write(f"{len(piece.encode('utf-8', 'surrogateescape'))}\n")
        if not fault or "k" in options:
            shell.save((options.get("f") or "xx") + form % number, piece, False)
    return int(bool(fault))


def cuts_of(shell: Context, words: list[str]) -> list[Cut]:
    """Read the patterns of a command line. Raises Fault."""
    found: list[Cut] = []
    last = 0
    for word in words:
        if (repeated := re.fullmatch(r"\{(\d+|\*)\}", word)) and found:
            found[-1] = found[-1]._replace(times=None if repeated[1] == "*" else int(repeated[1]))
            continue
        read = _PATTERN.fullmatch(word)
        if read is None:
            raise Fault(f"'{word}': invalid pattern")
        if read[4] is None:
            found.append(Cut(word, 0, _compiled(word, read[2]), int(read[3] or 0), read[1] == "%"))
            continue
        line = int(read[4])
        if not line:
            raise Fault(f"{word}: line number must be greater than zero")
        if line < last:
            raise Fault(f"line number '{word}' is smaller than preceding line number, {last}")
        if line == last:
            shell.complain(f"csplit: warning: line number '{word}' is the same as preceding line number")
        last = line
        found.append(Cut(word, line, None, 0, False))
    return found


def _compiled(word: str, text: str) -> Pattern:
    try:
        return regex(text, False)
    except PatternError as error:
        raise Fault(f"'{word}': invalid regular expression: {error}") from None


class Splitter:
    """A splitter that divides lines into pieces.

    Args:
        lines: the input lines, with their line endings.
        pieces: the list to which the pieces are appended.
        suppresses: whether the matching lines are omitted.
    """

    def __init__(self, lines: list[str], pieces: list[str], suppresses: bool) -> None:
        self.lines, self.pieces, self.suppresses = lines, pieces, suppresses
        self.at = self.seen = 0

    def run(self, cuts: list[Cut]) -> str:
        """Split the lines, and return an error message or ""."""
        for cut in cuts:
            turn = 0
            while cut.times is None or turn <= cut.times:
                end = self._end(cut, turn)
                if end is None:
                    if cut.times is None:
                        break
                    self._piece(len(self.lines))
                    what = "line number out of range" if cut.line else "match not found"
                    return f"'{cut.text}': {what}" + (f" on repetition {turn}" if turn else "")
                self._piece(end, cut.skips)
                self.at += self.suppresses
                turn += 1
        self._piece(len(self.lines))
        return ""

    def _end(self, cut: Cut, turn: int) -> int | None:
        """Return the index of the line that starts the next piece, or None if there is none."""
        if cut.pattern is None:
            end = cut.line * (turn + 1) - 1
            return end if end < len(self.lines) else None
        for index in range(self.seen, len(self.lines)):
            if cut.pattern.search(self.lines[index].removesuffix("\n")):
                self.seen = index + 1
                end = index + cut.offset
                return end if self.at <= end <= len(self.lines) else None
        return None

    def _piece(self, end: int, skips: bool = False) -> None:
        if not skips:
            self.pieces.append("".join(self.lines[self.at : end]))
        self.at = max(self.at, end)
        self.seen = max(self.seen, self.at)
