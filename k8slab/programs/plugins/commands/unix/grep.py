"""`grep`, `egrep` and `fgrep`."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Callable, Iterator
from fnmatch import fnmatchcase
from itertools import pairwise
from typing import TYPE_CHECKING

from k8slab.base.patterns import PatternError
from k8slab.programs.runtime.globs import Pattern, posix_error, regex, without_digits
from k8slab.programs.runtime.input_files import PLAIN, lines_of, text_of
from k8slab.programs.runtime.numbers_text import encoded_length
from k8slab.programs.runtime.options import Options, is_musl, parse, usage

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import TerminalContext

Argv = list[str]
_LONG = {
    "label": "5", "no-group-separator": "4",
    "extended-regexp": "E", "fixed-strings": "F", "perl-regexp": "P", "regexp": "e", "file": "f", "ignore-case": "i",
    "invert-match": "v", "word-regexp": "w", "line-regexp": "x", "count": "c", "files-with-matches": "l", "quiet": "q",
    "files-without-match": "L", "max-count": "m", "only-matching": "o", "silent": "q", "no-messages": "s",
    "line-number": "n", "with-filename": "H", "no-filename": "h", "recursive": "r", "after-context": "A",
    "before-context": "B", "context": "C", "color": "u", "colour": "u", "include": "6", "exclude": "7",
    "exclude-dir": "8", "line-buffered": "u", "text": "a", "byte-offset": "b", "binary-files": "9",
}  # fmt: skip


def grep(shell: TerminalContext, argv: Argv) -> int:
    """Run `grep`, `egrep` or `fgrep`."""
    name = argv[0].rpartition("/")[2]
    patterns = [word for flag, word in pairwise(argv[1:]) if flag in ("-e", "--regexp")]
    letters = "bEFPGe:f:ivwxclLqsm:onHhrRA:B:C:IZuaz5:6:7:8:9:" if shell.gnu else "aIEFe:f:ivwxclLqsm:onHhrRA:B:C:z"
    if shell.gnu:  # `-3` is short for `-C 3`
        argv = [
            argv[0],
            *(re.sub(r"^-(?=\d+$)", "-C", word) if last not in ("-e", "--") else word for last, word in pairwise(argv)),
        ]
    options = parse(shell, argv, letters, _LONG if shell.gnu else {})
    words = list(options.words)
    patterns = patterns or ([options.get("e")] if "e" in options else [])
    if "f" in options:
        patterns += (text_of(shell, name, options.get("f")) or "").splitlines()
    if not patterns:
        if not words:
            if not shell.gnu:
                return usage(shell, "grep", "", "")
            shell.complain("Usage: grep [OPTION]... PATTERNS [FILE]...\nTry 'grep --help' for more information.")
            return 2
        patterns = [words.pop(0)]
    patterns = [each for pattern in patterns for each in pattern.split("\n")]
    if not is_musl(shell) and not options.values.keys() & {"P", "F"} and name != "fgrep":
        patterns = list(map(without_digits, patterns))
    try:
        finder = _Finder(patterns, options, name)
    except PatternError as error:
        why = posix_error(str(error))
        shell.complain(f"{name}: {why}" if shell.gnu else f"{name}: bad regex '{patterns[0]}': {why}")
        return 2
    search = _Search(shell, options, finder)
    search.wanted = {
        kind: [word.partition("=")[2] for word in argv[1:] if word.startswith(f"--{kind}=")]
        for kind in ("include", "exclude", "exclude-dir")
    }
    return search.run(words)


class _Finder:
    """A matcher for grep's patterns."""

    def __init__(self, patterns: Argv, options: Options, name: str) -> None:
        case, fixed = "i" in options, "F" in options or name == "fgrep"
        extended = bool(options.values.keys() & {"E", "P"}) or name == "egrep"
        self.fixed = patterns if fixed and not options.values.keys() & set("iwxo") else None
        if fixed:
            patterns = ["".join("\\" + c if c in r"\.[]*^$" else c for c in pattern) for pattern in patterns]
            extended = False
        if "w" in options or "x" in options:
            group = ("(", ")") if extended else (r"\(", r"\)")
            edges = ("^", "$") if "x" in options else (r"\b", r"\b")
            patterns = [edges[0] + group[0] + pattern + group[1] + edges[1] for pattern in patterns]
        if "P" in options:
            self.compiled = [Pattern(pattern.replace(r"\K", "(?P<kept>)"), case, False) for pattern in patterns]
        else:
            self.compiled = [regex(pattern, extended, case) for pattern in patterns]

    def search(self, line: str, at: int = 0) -> tuple[int, int] | None:
        """Return the span of the first match at or after `at`, or None."""
        if self.fixed is not None:
            return (0, 0) if any(pattern in line for pattern in self.fixed) else None
        hits = [(hit, pattern) for pattern in self.compiled if (hit := pattern.search(line, at))]
        # With -P, the text before `\K` is not part of the match.
        return min(((hit.start(pattern.names.get("kept", 0)), hit.end()) for hit, pattern in hits), default=None)


class _Search:
    """One run of `grep` over its files.

    Attributes:
        wanted: patterns of `--include`, `--exclude` and `--exclude-dir`.
    """

    wanted: dict[str, Argv] = {}

    def __init__(self, shell: TerminalContext, options: Options, finder: _Finder) -> None:
        self.shell, self.options, self.finder = shell, options, finder
        self.found = self.trouble = self.is_binary = False
        self.asks = shell.gnu and not options.values.keys() & {"a", "z", "9"}
        """GNU grep does not print lines from binary files unless an option such as -a asks for it."""
        self.end = "\0" if "z" in options else "\n"
        around = options.number("C", 0)
        self.before, self.after = options.number("B", around), options.number("A", around)

    def run(self, names: Argv) -> int:
        """Search the files, and return the exit code."""
        options, recursive = self.options, bool(self.options.values.keys() & {"r", "R"})
        files = self._below(names or ["."]) if recursive else names
        if recursive and not names and self.shell.gnu:
            files = [name.removeprefix("./") for name in files]
        several = (len(files) > 1 or recursive or "H" in options) and "h" not in options
        for name in files or ["-"]:
            if self.shell.files.is_directory(self.shell.path(name)) and name != "-":
                if self.shell.gnu:
                    self.shell.complain(f"grep: {name}: Is a directory")
                    self.trouble = True
                continue
            text = None if name == "-" else self._text(name)
            if text is None and name != "-":
                self.trouble = True
                continue
            shown = self.options.get("5", "(standard input)") if name == "-" else name
            lines = lines_of(self.shell, text)
            if "z" in options:
                lines = iter("".join(lines).removesuffix("\0").split("\0"))
            if self._one(lines, shown, several) and "q" in options:
                return 0
        return 0 if self.found and (not self.trouble or "q" in options) else 2 if self.trouble else 1

    def _text(self, name: str) -> str | None:
        if "s" in self.options and self.shell.path(name) not in self.shell.files:
            return None
        return text_of(self.shell, "grep", name, PLAIN, PLAIN)

    def _below(self, names: Argv) -> Argv:
        files = self.shell.files
        found = []
        for name in names:
            root = self.shell.path(name)
            for path in files.walk(root):
                if path != root and self.shell.gnu and files.stat(path).is_link and "R" not in self.options:
                    continue
                if not files.is_directory(path) and not path.startswith(("/proc/", "/sys/")) and self._chosen(path):
                    found.append(name.rstrip("/") + path[len(root.rstrip("/")) :] if path != root else name)
        return found

    def _chosen(self, path: str) -> bool:
        """Return whether a recursive search includes a file."""
        *folders, name = path.split("/")
        included, excluded, apart = (self.wanted.get(kind, []) for kind in ("include", "exclude", "exclude-dir"))
        return (
            (not included or any(fnmatchcase(name, each) for each in included))
            and not any(fnmatchcase(name, each) for each in excluded)
            and not any(fnmatchcase(folder, each.rstrip("/")) for each in apart for folder in folders)
        )

    def _one(self, lines: Iterator[str], name: str, several: bool) -> bool:
        options, write = self.options, self._silent if "q" in self.options else self.shell.write
        prefix = f"{name}:" if several else ""
        count, last, held = 0, 0, deque[tuple[int, str]](maxlen=self.before or 1)
        following, most = 0, options.number("m", 1 << 62)
        offset = 0
        self.is_binary = False
        for number, whole in enumerate(lines, 1):
            line, place = whole.removesuffix(self.end), offset
            self.is_binary = self.is_binary or (self.asks and "\0" in whole)
            offset += encoded_length(whole) if "b" in options else 0
            self.shell.budget.spend(3 * len(self.finder.compiled))
            hit = self.finder.search(line)
            if count >= most:  # the context after the last match is still shown, but BusyBox stops at the next match
                if not following or (not self.shell.gnu and (hit is not None) != ("v" in options)):
                    break
                self._context(write, number, line, name if several else "")
                following -= 1
                continue
            if (hit is not None) == ("v" in options):
                if following and not options.values.keys() & set("clLoq"):
                    self._context(write, number, line, name if several else "")
                    following, last = following - 1, number
                elif self.before:
                    held.append((number, line))
                continue
            count += 1
            self.found = True
            if options.values.keys() & set("lLq"):
                break
            if self.is_binary and "c" not in options:
                write(f"grep: {name}: binary file matches\n")
                break
            if "c" not in options:
                if (self.before or self.after) and last and (held[0][0] if self.before and held else number) > last + 1:
                    write("--\n" * ("4" not in options))
                for at, text in held if self.before else ():
                    self._context(write, at, text, name if several else "")
                held.clear()
                self._show(
                    write,
                    line,
                    hit,
                    prefix + (f"{number}:" if "n" in options else "") + (f"{place}:" if "b" in options else ""),
                )
                following, last = self.after, number
            if count >= most and not following:
                break
        if "c" in options:
            write(f"{prefix}{count}\n")
        elif ("l" in options and count) or ("L" in options and not count):
            write(name + ("\0" if "Z" in options else "\n"))
        return bool(count)

    def _context(self, write: Callable[[str], None], number: int, line: str, name: str) -> None:
        write((f"{name}-" if name else "") + (f"{number}-" if "n" in self.options else "") + line + "\n")

    def _show(self, write: Callable[[str], None], line: str, hit: tuple[int, int] | None, prefix: str) -> None:
        if "o" not in self.options:
            write(f"{prefix}{line}{self.end}")
            return
        while hit is not None and hit[0] < len(line):
            if hit[1] > hit[0]:
                write(f"{prefix}{line[hit[0] : hit[1]]}{self.end}")
            self.shell.budget.spend(4 + len(line) // 256)
            hit = self.finder.search(line, max(hit[1], hit[0] + 1))

    def _silent(self, text: str) -> None:
        """Discard the output, for `-q`."""
